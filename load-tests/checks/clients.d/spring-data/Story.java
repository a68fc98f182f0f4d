import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.cache.BatchStrategies;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.data.redis.RedisSessionRepository;

/// Tests Spring Data Redis and Spring Session for load-tests/run clients. Arguments: a key prefix, and
/// the addresses of nodes.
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

    private static LettuceConnectionFactory connect(List<String> addresses) {
        var refresh = ClusterTopologyRefreshOptions.builder()
                .enablePeriodicRefresh(Duration.ofMillis(500))
                .build();
        var client = LettuceClientConfiguration.builder()
                .clientOptions(ClusterClientOptions.builder()
                        .topologyRefreshOptions(refresh)
                        .build())
                .commandTimeout(Duration.ofSeconds(1))
                .build();
        var factory = new LettuceConnectionFactory(new RedisClusterConfiguration(addresses), client);
        factory.afterPropertiesSet();
        factory.start();
        return factory;
    }

    public static void main(String[] arguments) throws Exception {
        String prefix = arguments[0];
        LettuceConnectionFactory factory = connect(List.of(arguments).subList(1, arguments.length));
        StringRedisTemplate db = new StringRedisTemplate(factory);
        System.out.println(
                "client spring-data-redis " + RedisTemplate.class.getPackage().getImplementationVersion());
        expect(false, db.hasKey(prefix + "nosuch"));
        passed("connect");

        List<String> keys = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            keys.add(prefix + "key:" + i);
        }
        for (String key : keys) {
            db.opsForValue().set(key, "value of " + key);
        }
        List<String> values = keys.stream().map(key -> "value of " + key).toList();
        for (int i = 0; i < KEYS; i++) {
            expect(values.get(i), db.opsForValue().get(keys.get(i)));
        }
        passed("keys");

        List<Object> answers = db.executePipelined((RedisCallback<Object>) connection -> {
            keys.forEach(key -> connection.stringCommands().get(key.getBytes()));
            return null;
        });
        expect(values, answers);
        passed("pipeline");

        List<String> several = List.of(prefix + "a", prefix + "b", prefix + "c");
        db.opsForValue().multiSet(Map.of(several.get(0), "1", several.get(1), "2"));
        List<String> read = db.opsForValue().multiGet(several);
        expect("[1, 2, null]", read.toString());
        expect(2L, db.delete(several));
        passed("several");

        db.opsForValue().set(prefix + "brief", "v", Duration.ofMillis(200));
        expect(true, db.expire(keys.getFirst(), Duration.ofSeconds(100)));
        expect(true, db.getExpire(keys.getFirst()) >= 98);
        while (db.hasKey(prefix + "brief")) {
            Thread.onSpinWait();
        }
        passed("expiry");

        String n = prefix + "n";
        expect(
                List.of(1L, 11L, 10L),
                List.of(
                        db.opsForValue().increment(n),
                        db.opsForValue().increment(n, 10),
                        db.opsForValue().decrement(n)));
        passed("counters");

        db.opsForHash().putAll(prefix + "hash", Map.of("x", "1", "y", "2"));
        expect(Map.of("x", "1", "y", "2"), new HashMap<>(db.opsForHash().entries(prefix + "hash")));
        expect(2L, db.opsForSet().add(prefix + "set", "x", "y"));
        expect(Set.of("x", "y"), db.opsForSet().members(prefix + "set"));
        db.opsForZSet().add(prefix + "scores", "x", 2);
        db.opsForZSet().add(prefix + "scores", "y", 1.5);
        expect(List.of("y", "x"), List.copyOf(db.opsForZSet().range(prefix + "scores", 0, -1)));
        passed("collections");

        Set<String> found = new TreeSet<>();
        try (var connection = factory.getClusterConnection()) {
            for (var node : connection.clusterGetNodes()) {
                try (var cursor = connection.scan(
                        node,
                        ScanOptions.scanOptions()
                                .match(prefix + "key:*")
                                .count(100)
                                .build())) {
                    cursor.forEachRemaining(key -> found.add(new String(key)));
                }
            }
        }
        expect(new TreeSet<>(keys), found);
        passed("scan");

        try {
            db.opsForList().set(prefix + "list", 0, "x");
            throw new AssertionError("LSET was accepted");
        } catch (DataAccessException refusal) {
            expect(
                    true,
                    refusal.toString().contains("protocol = raft")
                            || String.valueOf(refusal.getCause()).contains("protocol = raft"));
        }
        expect(values.get(1), db.opsForValue().get(keys.get(1)));
        passed("refusal");

        tellSession(sessions(prefix, factory));
        passed("session");

        int let = 0;
        for (int i = 0; i < 5; i++) {
            long call = db.opsForValue().increment(prefix + "limit");
            if (call == 1) {
                db.expire(prefix + "limit", Duration.ofMinutes(1));
            }
            let += call <= 3 ? 1 : 0;
        }
        expect(3, let);
        passed("limiter");

        var writer = RedisCacheWriter.create(
                factory,
                settings -> settings.batchStrategy(BatchStrategies.scan(100)).immediateWrites());
        var cache = RedisCacheManager.builder(writer).build().getCache(prefix + "cache");
        for (int i = 0; i < 20; i++) {
            cache.put("page " + i, "v");
        }
        expect("v", cache.get("page 7").get());
        cache.clear();
        expect(true, cache.get("page 7") == null);
        passed("cache");

        // A node is killed and restarted during this loop.
        int turn = 0;
        while (!patiently(() -> db.hasKey(prefix + "end"))) {
            String key = keys.get(turn % KEYS);
            String value = Integer.toString(turn++);
            patiently(() -> {
                db.opsForValue().set(key, value);
                return true;
            });
            expect(value, patiently(() -> db.opsForValue().get(key)));
            System.out.println("turn");
        }
        passed("outage");
        factory.destroy();
    }

    private static RedisSessionRepository sessions(String prefix, LettuceConnectionFactory factory) {
        RedisTemplate<String, Object> template = new RedisTemplate<>();
        template.setConnectionFactory(factory);
        template.setKeySerializer(RedisSerializer.string());
        template.setHashKeySerializer(RedisSerializer.string());
        template.afterPropertiesSet();
        RedisSessionRepository sessions = new RedisSessionRepository(template);
        sessions.setRedisKeyNamespace(prefix + "session");
        return sessions;
    }

    private static <S extends Session> void tellSession(SessionRepository<S> sessions) {
        S session = sessions.createSession();
        session.setAttribute("user", "ada");
        sessions.save(session);
        S again = sessions.findById(session.getId());
        expect("ada", again.getAttribute("user"));
        again.setAttribute("cart", "3 things");
        sessions.save(again);
        expect("3 things", sessions.findById(session.getId()).getAttribute("cart"));
        sessions.deleteById(session.getId());
        expect(true, sessions.findById(session.getId()) == null);
    }

    /// Retries commands that were in flight on a lost connection. The library leaves that to the program.
    private static <T> T patiently(Supplier<T> command) {
        while (true) {
            try {
                return command.get();
            } catch (DataAccessException lost) {
                System.err.println(lost.getMessage());
            }
        }
    }
}
