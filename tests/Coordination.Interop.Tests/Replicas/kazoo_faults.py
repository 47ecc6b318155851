"""Holds a session, an ephemeral znode and a watch while its replica fails. Argument: the servers. It answers each line
of its input with one line, which is the error if a check fails:

where       the server that it is connected to
busy, idle  waits, with or without reading, until the server has closed the connection, and checks all three: "moved"
close       ends the session, and checks that its znode is gone: "closed"
"""
import logging
import queue
import sys
import threading
import traceback

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import ConnectionLoss, NodeExistsError

PATIENCE = 120
SESSION_TIMEOUT = 40


class Drops(logging.Handler):
    """Kazoo tells only its log whether the server has closed a connection, or has been silent for too long."""

    reasons = []

    def emit(self, record):
        if record.getMessage().startswith(("Connection dropped", "Connection time-out")):
            self.reasons.append(record.getMessage())


def connect(**options):
    retry = {"max_tries": -1, "delay": 0.05, "max_delay": 0.5}
    made = KazooClient(
        sys.argv[1], SESSION_TIMEOUT, connection_retry=retry, command_retry=retry, **options)
    made.start(timeout=PATIENCE)
    return made


def create(path, **options):
    try:
        client.retry(client.create, path, **options)
    except NodeExistsError:
        pass  # The first attempt was done, and its answer was lost.


def where():
    client.retry(client.sync, "/")
    suspended.clear()
    Drops.reasons.clear()
    return "%s:%d" % client._connection._socket.getpeername()


def move(is_busy):
    while is_busy and not suspended.is_set():
        try:
            client.get("/mine")
        except ConnectionLoss:
            break
    assert suspended.wait(PATIENCE), "The connection stands."
    client.retry(client.sync, "/")
    assert "socket connection" in Drops.reasons[0], Drops.reasons
    assert KazooState.LOST not in states and client._session_id == session, states

    other = connect()
    other.retry(other.sync, "/")
    assert other.retry(other.get, "/mine")[1].ephemeralOwner == session
    value = b"%d" % len(states)
    other.retry(other.set, "/watched", value)
    while seen.get(timeout=PATIENCE) != value:
        pass
    other.stop()
    return "moved"


def close():
    client.stop()
    other = connect()
    other.retry(other.sync, "/")
    assert other.retry(other.exists, "/mine") is None
    other.stop()
    return "closed"


def on_state(state):
    states.append(state)
    if state == KazooState.SUSPENDED:
        suspended.set()


logging.getLogger("kazoo").addHandler(logging.NullHandler())
logger = logging.getLogger("holder")
logger.addHandler(Drops())
states, suspended, seen = [], threading.Event(), queue.Queue()
client = connect(logger=logger)
client.add_listener(on_state)
session = client._session_id
create("/mine", ephemeral=True)
create("/watched")
client.DataWatch("/watched", lambda data, stat: seen.put(data))
commands = {"where": where, "busy": lambda: move(True), "idle": lambda: move(False), "close": close}
for line in sys.stdin:
    try:
        print(commands[line.strip()]())
    except Exception:
        print(traceback.format_exc().replace("\n", " | "))
