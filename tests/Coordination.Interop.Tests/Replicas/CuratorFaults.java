import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.StandardLockInternalsDriver;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;

/**
 * Three Curator clients work on the servers of the argument. The program prints "ready", and works until a line
 * arrives. Then it prints its counts, and "done" or the promises that were broken.
 */
public final class CuratorFaults {
    private static final int PATIENCE_SECONDS = 100;
    private static final int SESSION_MS = 40_000;
    private static final int BURST = 10;

    private static final Queue<Object> faults = new ConcurrentLinkedQueue<>();
    private static final Set<String> created = ConcurrentHashMap.newKeySet();
    private static final AtomicInteger holders = new AtomicInteger();
    private static final AtomicInteger answers = new AtomicInteger();
    private static final AtomicInteger moves = new AtomicInteger();
    private static final CountDownLatch over = new CountDownLatch(1);

    private final CuratorFramework client;
    private final String own;
    private final CuratorCache cache;
    private final Semaphore changes = new Semaphore(0);
    private final List<Thread> threads = new ArrayList<>();
    private volatile int version; // The newest version of its own znode that an answer has shown.

    private interface Step {
        void run() throws Exception;
    }

    /**
     * Curator's protected create returns null if it loses its connection twice, also on Apache ZooKeeper. Its search
     * for the znode after the first loss marks the retry loop of the create as complete (ThreadLocalRetryLoop). The
     * second attempt may have created the znode, which then blocks the lock for all.
     */
    private static final class RepeatingDriver extends StandardLockInternalsDriver {
        @Override
        public String createsTheLock(CuratorFramework client, String path, byte[] data) throws Exception {
            String own = null;
            while (own == null) {
                own = super.createsTheLock(client, path, data);
                if (own == null) {
                    own = findOwn(client, ZKPaths.getPathAndNode(path).getPath());
                }
            }
            return own;
        }

        private static String findOwn(CuratorFramework client, String lock) throws Exception {
            long session = client.getZookeeperClient().getZooKeeper().getSessionId();
            for (String name : client.getChildren().forPath(lock)) {
                Stat stat = client.checkExists().forPath(lock + "/" + name);
                if (stat != null && stat.getEphemeralOwner() == session) {
                    return lock + "/" + name;
                }
            }
            return null;
        }
    }

    public static void main(String[] args) throws Exception {
        List<CuratorFaults> all = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            all.add(new CuratorFaults(args[0], i));
        }
        System.out.println("ready");
        new BufferedReader(new InputStreamReader(System.in)).readLine();
        over.countDown();
        for (CuratorFaults one : all) {
            for (Thread thread : one.threads) {
                thread.join();
            }
        }
        for (CuratorFaults one : all) {
            one.check();
        }
        System.out.printf("%d grants, %d answers, %d reconnections%n", created.size(), answers.get(), moves.get());
        require(!created.isEmpty() && answers.get() > 0 && moves.get() > 0, "Nothing was tried.");
        System.out.println(faults.isEmpty() ? "done" : faults.toString().replace('\n', ' '));
        System.exit(0);
    }

    private CuratorFaults(String servers, int number) throws Exception {
        own = "/curator/members/" + number;
        client = CuratorFrameworkFactory.newClient(servers, SESSION_MS, SESSION_MS, new RetryForever(100));
        client.getUnhandledErrorListenable().addListener((message, error) -> faults.add(message + ": " + error));
        client.getConnectionStateListenable().addListener((ignored, state) -> {
            require(state != ConnectionState.LOST, "A session was lost.");
            moves.addAndGet(state == ConnectionState.RECONNECTED ? 1 : 0);
        });
        client.start();
        client.create().idempotent().creatingParentsIfNeeded().withMode(CreateMode.EPHEMERAL).forPath(own);
        cache = CuratorCache.build(client, "/curator/members");
        cache.listenable().addListener((type, before, after) -> changes.release());
        cache.start();
        InterProcessMutex lock = new InterProcessMutex(client, "/curator/lock", new RepeatingDriver());
        repeat(() -> createUnder(lock));
        repeat(this::setAndGet);
    }

    private static void require(boolean holds, String fault) {
        if (!holds) {
            faults.add(fault);
        }
    }

    private void repeat(Step step) {
        Thread thread = new Thread(() -> {
            try {
                do {
                    step.run();
                } while (!over.await(20, TimeUnit.MILLISECONDS));
            } catch (Exception error) {
                faults.add(error + " at " + Arrays.toString(error.getStackTrace()));
            }
        });
        threads.add(thread);
        thread.start();
    }

    private void createUnder(InterProcessMutex lock) throws Exception {
        if (!lock.acquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("The lock was not granted.");
        }
        require(holders.incrementAndGet() == 1, "The lock has two holders.");
        String path = client.create().creatingParentsIfNeeded().withMode(CreateMode.PERSISTENT_SEQUENTIAL)
            .forPath("/curator/names/n");
        require(created.add(path), path + " was created twice.");
        holders.decrementAndGet();
        lock.release();
    }

    /** Pipelines writes and reads. A read sees all answered writes of its session, also at another server. */
    private void setAndGet() throws Exception {
        ZooKeeper raw = client.getZookeeperClient().getZooKeeper();
        CountDownLatch left = new CountDownLatch(2 * BURST);
        for (int i = 0; i < BURST; i++) {
            raw.setData(own, new byte[1], -1, (code, path, context, stat) -> see(code, stat, 1, left), null);
            raw.getData(own, false, (code, path, context, data, stat) -> see(code, stat, 0, left), null);
        }
        require(left.await(PATIENCE_SECONDS, TimeUnit.SECONDS), "A request has no outcome.");
    }

    private void see(int code, Stat stat, int leastStep, CountDownLatch left) {
        if (code == 0) {
            require(stat.getVersion() >= version + leastStep, own + ": " + stat.getVersion() + " after " + version);
            version = stat.getVersion();
            answers.incrementAndGet();
        } else {
            require(code == -4, own + ": the code " + code + " is not that of a lost connection.");
        }
        left.countDown();
    }

    private void check() throws Exception {
        Stat stat = client.setData().forPath(own);
        require(stat.getEphemeralOwner() == client.getZookeeperClient().getZooKeeper().getSessionId(), "No owner.");
        Set<String> names = Set.copyOf(client.getChildren().forPath("/curator/names"));
        require(created.stream().allMatch(path -> names.contains(ZKPaths.getNodeFromPath(path))), "A name was lost.");
        Properties config = new Properties();
        config.load(new ByteArrayInputStream(client.getConfig().forEnsemble()));
        require(new QuorumMaj(config).getVotingMembers().size() == 3, "The members are " + config);
        for (String member : client.getChildren().forPath("/curator/members")) {
            String path = "/curator/members/" + member;
            int newest = client.checkExists().forPath(path).getVersion();
            while (cache.get(path).map(data -> data.getStat().getVersion()).orElse(-1) < newest) {
                if (!changes.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                    faults.add("A cache has missed a change of " + path);
                    return;
                }
            }
        }
    }
}
