package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.server.redis.fixture.TrackingClient;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests client-side caching on three nodes in this process, with every kind of namespace and a proxy between the
/// nodes.
@Execution(ExecutionMode.CONCURRENT)
@Full
final class TrackingPathTest {

    @AutoClose
    private final OperatedNodes nodes;

    private final TrackingChecks checks;

    TrackingPathTest(@TempDir Path folder) throws Exception {
        this.nodes = new OperatedNodes(folder).behindProxy();
        this.checks = new TrackingChecks(nodes);
    }

    @Test
    void invalidatesReadersAtEveryNode() throws Exception {
        nodes.form(3, CrossGroupChecks.NAMESPACES);
        checks.invalidatesOnWritesAndExpiry();
        invalidatesOnFlush();
        checks.keepsTheCacheOfLettuceCurrent();
        resetsDuringAPartition();
        invalidatesOnWritesUnderNewLeaders();
        assertEquals(List.of(), nodes.stops);
    }

    private void invalidatesOnFlush() throws Exception {
        try (TrackingClient reader = TrackingClient.on(nodes.connect(1), "")) {
            checks.write(2, "FLUSHALL");
            reader.await(TrackingClient.EVERYTHING);
        }
    }

    private void resetsDuringAPartition() throws Exception {
        try (TrackingClient alone = TrackingClient.on(nodes.connect(3), "");
                TrackingClient other = TrackingClient.on(nodes.connect(1), "")) {
            checks.write(3, "SET", "passive:cut", "old");
            await("n3 has the value", () -> alone.ask("GET passive:cut").equals("\"old\""));
            nodes.isolate(3, true);
            for (int round = 0; round < 2; round++) {
                alone.await(TrackingClient.EVERYTHING);
                other.await(TrackingClient.EVERYTHING);
            }
            checks.write(1, "SET", "passive:cut", "new");
            assertEquals("\"old\"", alone.ask("GET passive:cut"));
            nodes.isolate(3, false);
            TrackingChecks.readUntil(alone, "passive:cut", "\"new\"");
        }
        nodes.awaitInTouch(1, 2, 3);
    }

    /// Checks that writes are reported after a change of leader. Each node leads some group. In broadcast mode a
    /// reset lists no keys, so the key names must come from the new leaders.
    private void invalidatesOnWritesUnderNewLeaders() throws Exception {
        try (TrackingClient listener = TrackingClient.on(nodes.connect(2), "BCAST")) {
            nodes.stop(1);
            List<String> keys = TrackingChecks.PREFIXES.stream()
                    .flatMap(prefix ->
                            Stream.generate(() -> checks.newKey(prefix)).limit(4))
                    .toList();
            for (String key : keys) {
                checks.write(3, "SET", key, "1");
            }
            TrackingChecks.awaitAll(listener, keys);
        }
    }
}
