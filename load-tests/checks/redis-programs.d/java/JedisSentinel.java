import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

/// Jedis in Sentinel mode: every acknowledged write must be readable, whichever node is the master.
final class JedisSentinel {
    private final RedisSentinelClient db = RedisSentinelClient.builder()
            .masterName("mymaster")
            .sentinels(Stream.of(System.getenv("SENTINELS").split(","))
                    .map(port -> new HostAndPort("127.0.0.1", Integer.parseInt(port)))
                    .collect(Collectors.toSet()))
            .build();
    private final Set<String> acknowledged = new HashSet<>();

    void main() throws Exception {
        Evidence.noteVersion("Jedis", RedisSentinelClient.class);
        Evidence.run(_ -> check(), List.of(this::takeTurn));
    }

    private void check() {
        Evidence.expect("all writes are there", true, db.smembers("jedis").containsAll(acknowledged));
    }

    private void takeTurn(int turn) {
        db.sadd("jedis", "" + turn);
        acknowledged.add("" + turn);
        Evidence.expect("the write", true, db.sismember("jedis", "" + turn));
        Evidence.noteDone(turn);
    }
}
