"""For pytest: kazoo's own tests meet the server at KAZOO_SERVER, and start no cluster."""
import os
import signal

import kazoo.testing.harness
import pytest

PATIENCE_S = 60
PATIENCE_AFTER_FAILURE_S = 5


class Server:
    address = os.environ["KAZOO_SERVER"]
    running = True


kazoo.testing.harness.get_global_cluster = lambda: [Server()]


@pytest.fixture(autouse=True)
def fail_if_hung():
    """Makes a test fail at the line at which it hangs.

    KazooLockTests.test_lock waits for the moment between two holders of a lock. If its thread does not run in that
    moment, it waits for ever, with any server. The timer repeats, as tearDown then waits for the holders.
    """
    signal.signal(signal.SIGALRM, lambda *_: pytest.fail("The test hangs here."))
    signal.setitimer(signal.ITIMER_REAL, PATIENCE_S, PATIENCE_AFTER_FAILURE_S)
    yield
    signal.setitimer(signal.ITIMER_REAL, 0)
