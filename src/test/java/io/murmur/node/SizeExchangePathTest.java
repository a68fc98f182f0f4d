package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests that sizes and uses travel between three nodes in this process. Each key has only one replica, so two nodes
/// know of it only through messages.
@Full
@Execution(ExecutionMode.CONCURRENT)
final class SizeExchangePathTest {

    private static final List<String> KEYS = List.of("together:k", "spread:k", "paxos:k", "active:k", "passive:k");

    @AutoClose
    private final OperatedNodes nodes;

    SizeExchangePathTest(@TempDir Path folder) throws Exception {
        nodes = new OperatedNodes(folder);
        for (int node = 1; node <= 3; node++) {
            nodes.configure(node, 3, """
                murmur.cluster.replicas = 1
                murmur.databases.0 { size-max = 1 MiB, when-full = evict }
                """);
        }
    }

    private long idleSeconds(int node, String key) throws IOException {
        return Long.parseLong(nodes.ask(node, "OBJECT", "IDLETIME", key));
    }

    @Test
    void everyNodeKnowsTheSizeAndTheLastUse() throws Exception {
        nodes.start(1, 2, 3);
        nodes.awaitInTouch(1, 2, 3);
        for (String key : KEYS) {
            await("SET " + key, () -> nodes.ask(1, "SET", key, "v").equals("OK"));
            assertEquals("nil", nodes.ask(1, "OBJECT", "IDLETIME", key + "-missing"));
        }
        for (int node = 1; node <= 3; node++) {
            int reader = node;
            int observer = node % 3 + 1;
            await("all keys are counted", () -> countedKeys(reader) == KEYS.size());
            for (String key : KEYS) {
                await(key + " becomes idle", () -> idleSeconds(observer, key) >= 1);
                await("a read of " + key + " counts", () -> {
                    nodes.ask(reader, "GET", key);
                    return idleSeconds(observer, key) == 0;
                });
            }
        }
        assertEquals(List.of(), nodes.stops);
    }

    private long countedKeys(int node) {
        var sizes = nodes.node(node).view().sizes();
        return sizes == null
                ? 0
                : sizes.namespaces().stream().mapToLong(entry -> entry.keys()).sum();
    }
}
