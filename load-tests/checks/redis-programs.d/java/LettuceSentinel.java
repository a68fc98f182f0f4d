import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Lettuce in Sentinel mode: every acknowledged write must be readable, whichever node is the master.
final class LettuceSentinel {
    private final RedisCommands<String, String> db = connect();
    private final Set<String> acknowledged = new HashSet<>();

    void main() throws Exception {
        Evidence.noteVersion("Lettuce", RedisClient.class);
        Evidence.run(_ -> check(), List.of(this::takeTurn));
    }

    private static RedisCommands<String, String> connect() {
        RedisURI.Builder address = RedisURI.builder().withSentinelMasterId("mymaster");
        for (String port : System.getenv("SENTINELS").split(",")) {
            address.withSentinel("127.0.0.1", Integer.parseInt(port));
        }
        return RedisClient.create(address.build()).connect().sync();
    }

    private void check() {
        Evidence.expect("the role", "master", connect().role().getFirst());
        Evidence.expect("all writes are there", true, db.smembers("lettuce").containsAll(acknowledged));
    }

    private void takeTurn(int turn) {
        db.sadd("lettuce", "" + turn);
        acknowledged.add("" + turn);
        Evidence.expect("the write", true, db.sismember("lettuce", "" + turn));
        Evidence.noteDone(turn);
    }
}
