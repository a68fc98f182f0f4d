import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.redisson.Redisson;
import org.redisson.api.BatchResult;
import org.redisson.api.RAtomicLong;
import org.redisson.api.RBatch;
import org.redisson.api.RBucket;
import org.redisson.api.RMap;
import org.redisson.api.RScoredSortedSet;
import org.redisson.api.RedissonClient;
import org.redisson.api.options.KeysScanOptions;
import org.redisson.client.RedisException;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

/// Tests Redisson for load-tests/run clients. Arguments: a key prefix, and the addresses of nodes.
///
/// Its locks, semaphores, rate limiters and `expire` are Lua scripts, which need a raft namespace. This program avoids
/// them by using `set` with a duration, and `getAndExpire`.
final class Story {

    private static final int KEYS = 300;

    private static void passed(String step) {
        System.out.println("passed " + step);
    }

    private static void expect(Object expected, Object was) {
        if (!expected.equals(was)) {
            throw new AssertionError("expected " + expected + " but was " + was);
        }
    }

    public static void main(String[] arguments) throws Exception {
        String prefix = arguments[0];
        Config config = new Config().setCodec(StringCodec.INSTANCE);
        var cluster = config.useClusterServers()
                .setScanInterval(500)
                .setTimeout(1_000)
                .setRetryAttempts(20)
                .setMasterConnectionMinimumIdleSize(1);
        for (int i = 1; i < arguments.length; i++) {
            cluster.addNodeAddress("redis://" + arguments[i]);
        }
        RedissonClient db = Redisson.create(config);
        System.out.println("client redisson " + Redisson.class.getPackage().getImplementationVersion());
        expect(false, db.getBucket(prefix + "nosuch").isExists());
        passed("connect");

        List<String> keys = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            keys.add(prefix + "key:" + i);
        }
        for (String key : keys) {
            db.getBucket(key).set("value of " + key);
        }
        for (String key : keys) {
            expect("value of " + key, db.getBucket(key).get());
        }
        passed("keys");

        RBatch batch = db.createBatch();
        keys.forEach(key -> batch.getBucket(key).getAsync());
        BatchResult<?> answers = batch.execute();
        expect(keys.stream().map(key -> "value of " + key).toList(), answers.getResponses());
        passed("pipeline");

        db.getBuckets().set(Map.of(prefix + "a", "1", prefix + "b", "2"));
        expect(
                Map.of(prefix + "a", "1", prefix + "b", "2"),
                db.getBuckets().get(prefix + "a", prefix + "b", prefix + "c"));
        expect(2L, db.getKeys().delete(prefix + "a", prefix + "b", prefix + "c"));
        passed("several");

        db.getBucket(prefix + "brief").set("v", Duration.ofMillis(200));
        db.getBucket(keys.getFirst()).getAndExpire(Duration.ofSeconds(100));
        expect(true, db.getBucket(keys.getFirst()).remainTimeToLive() >= 98_000);
        while (db.getBucket(prefix + "brief").isExists()) {
            Thread.onSpinWait();
        }
        passed("expiry");

        RAtomicLong counter = db.getAtomicLong(prefix + "n");
        expect(
                List.of(1L, 11L, 10L),
                List.of(counter.incrementAndGet(), counter.addAndGet(10), counter.decrementAndGet()));
        passed("counters");

        RMap<String, String> hash = db.getMap(prefix + "hash");
        expect(true, hash.fastPut("x", "1"));
        expect(Map.of("x", "1"), hash.readAllMap());
        expect(true, db.getSet(prefix + "set").add("x"));
        expect(Set.of("x"), db.getSet(prefix + "set").readAll());
        RScoredSortedSet<String> scores = db.getScoredSortedSet(prefix + "scores");
        scores.add(2, "x");
        scores.add(1.5, "y");
        expect(List.of("y", "x"), List.copyOf(scores.readAll()));
        passed("collections");

        Set<String> found = new TreeSet<>();
        db.getKeys()
                .getKeys(KeysScanOptions.defaults().pattern(prefix + "key:*").chunkSize(100))
                .forEach(found::add);
        expect(new TreeSet<>(keys), found);
        passed("scan");

        try {
            db.getList(prefix + "list").fastSet(0, "x");
            throw new AssertionError("LSET was accepted");
        } catch (RedisException refusal) {
            expect(true, refusal.getMessage().contains("protocol = raft"));
        }
        expect("value of " + keys.get(1), db.getBucket(keys.get(1)).get());
        passed("refusal");

        RBucket<String> session = db.getBucket(prefix + "session");
        session.set("user=ada", Duration.ofMinutes(30));
        session.set(session.get() + ";cart=full", Duration.ofMinutes(30));
        expect("user=ada;cart=full", session.get());
        expect(true, session.remainTimeToLive() > 1_700_000);
        expect(true, session.delete());
        passed("session");

        int let = 0;
        for (int i = 0; i < 5; i++) {
            RAtomicLong calls = db.getAtomicLong(prefix + "limit");
            long call = calls.incrementAndGet();
            if (call == 1) {
                db.getBucket(prefix + "limit").getAndExpire(Duration.ofMinutes(1));
            }
            let += call <= 3 ? 1 : 0;
        }
        expect(3, let);
        passed("limiter");

        for (int i = 0; i < 20; i++) {
            db.getBucket(prefix + "cache:" + i).set("v");
        }
        expect(20L, db.getKeys().deleteByPattern(prefix + "cache:*"));
        expect(false, db.getBucket(prefix + "cache:7").isExists());
        passed("cache");

        // A node is killed and restarted during this loop.
        int turn = 0;
        while (!patiently(() -> db.getBucket(prefix + "end").isExists())) {
            String key = keys.get(turn % KEYS);
            String value = Integer.toString(turn++);
            patiently(() -> {
                db.getBucket(key).set(value);
                return true;
            });
            expect(value, patiently(() -> db.getBucket(key).get()));
            System.out.println("turn");
        }
        passed("outage");
        db.shutdown();
    }

    /// Retries commands that were in flight on a lost connection. The library leaves that to the program.
    private static <T> T patiently(Callable<T> command) throws Exception {
        while (true) {
            try {
                return command.call();
            } catch (RedisException lost) {
                System.err.println(lost.getMessage());
            }
        }
    }
}
