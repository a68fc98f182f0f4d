package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.RedisServerSettings.ArgumentLimit;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the default limits on the number of arguments of one command.
final class ManyArgumentsTest {

    /// Returns `words`, followed by `count` copies of `argument`.
    private static String[] repeating(String argument, int count, String... words) {
        return Stream.concat(Stream.of(words), Collections.nCopies(count, argument).stream())
                .toArray(String[]::new);
    }

    @Test
    void limitDependsOnHeapSize() {
        // These are the sizes that the JVM reports for heaps of 192 MiB and 768 MiB.
        assertEquals(new ArgumentLimit(262_144, 65_536), ArgumentLimit.defaultForHeap(194_641_920));
        assertEquals(new ArgumentLimit(1_048_576, 65_536), ArgumentLimit.defaultForHeap(778_502_144));
        assertEquals(new ArgumentLimit(1_048_576, 65_536), ArgumentLimit.defaultForHeap(1L << 40));
        assertEquals(ArgumentLimit.of(65_536), ArgumentLimit.defaultForHeap(1 << 20));
    }

    @Test
    void acceptsManyArgumentsForRaftKeysButNotLeaderlessKeys(@TempDir Path folder) throws IOException {
        try (RaftServer server = new RaftServer(folder);
                RawClient client = server.connect()) {
            assertEquals("1", client.ask(repeating("x", 250_000, "SADD", "raft:members")));
            assertEquals("1", client.ask(repeating("x", 70_000, "KV.ONCE", "id", "SADD", "raft:set")));

            String refusal = "-ERR a request of 65537 arguments is too large, at most 65536 are allowed outside"
                    + " namespaces with protocol = raft or paxos: send it in parts";
            assertEquals("OK", client.ask("SET", "plain", "stays"));
            assertEquals(refusal, client.ask(repeating("plain", 65_536, "DEL")));
            assertTrue(
                    client.ask(repeating("plain", 65_536, "KV.DELAYS", "DEL")).contains(refusal));
            assertEquals("1", client.ask("EXISTS", "plain"));
        }
    }
}
