package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.RespClient;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a command that keeps its leader busy for longer than any timeout between nodes.
@Full
final class LongCommandIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String SETTINGS = """
        murmur.namespaces.raft { protocol = raft }
        murmur.commands { time-max = 6 s, script-steps-max = 2147483647 }
        """;

    /// A script that never ends. Each iteration takes far longer than a Lua instruction.
    private static final String ENDLESS =
            "redis.call('set', KEYS[1], 'lost') while true do redis.call('zadd', 'raft:z', math.random(),"
                    + " math.random(9999)) end";

    @Test
    void leaderStaysAndItsClientGetsTheReply(@TempDir Path folder) throws Exception {
        try (MurmurFleet fleet = new MurmurFleet(Tools.MURMUR, folder, MurmurFleet.SHORT_LIVED, SETTINGS)) {
            for (int node = 0; node < fleet.size(); node++) {
                fleet.start(node);
            }
            for (int node = 0; node < fleet.size(); node++) {
                awaitWrite(fleet, node);
            }
            // At least one of these two nodes is not the leader.
            try (RespClient one = new RespClient(fleet.address(0), (int) LIMIT.toMillis());
                    RespClient other = new RespClient(fleet.address(1), (int) LIMIT.toMillis())) {
                one.send("EVAL", ENDLESS, "1", "raft:k");
                assertOutOfTime(one);
                other.send("EVAL", ENDLESS, "1", "raft:k");
                assertOutOfTime(other);
                assertEquals("kept", one.call("GET", "raft:k"));
            }
        }
    }

    private static void assertOutOfTime(RespClient client) {
        String refusal = String.valueOf(
                assertThrows(RespClient.RefusedException.class, client::receive).getMessage());
        assertTrue(refusal.contains("murmur.commands.time-max"), refusal);
    }

    private static void awaitWrite(MurmurFleet fleet, int node) {
        await("node " + node + " takes a write", LIMIT, () -> {
            try (RespClient client = new RespClient(fleet.address(node), (int) LIMIT.toMillis())) {
                return "OK".equals(client.call("SET", "raft:k", "kept"));
            } catch (IOException notYet) {
                return false;
            }
        });
    }
}
