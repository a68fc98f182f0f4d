package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests passive namespaces with real actors, data directories and frames. Replicas fetch writes from the node that
/// accepted them.
final class PassivePathTest {

    private static final int KEYS = Tier.choose(30, 200);

    @AutoClose
    private ThreeNodes trio;

    private final Clients clients = new Clients();

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        trio = new ThreeNodes(folder);
    }

    /// Returns a test key. Every second key is in a numbered database.
    private static Key key(int number) {
        return Key.inDatabase(number % 2, ("passive:" + number).getBytes(StandardCharsets.UTF_8));
    }

    private void write(int node, int number) {
        clients.write(trio, node, key(number), Mutation.set(Value.of("v")));
    }

    private boolean allHoldTheSame() throws Exception {
        boolean same = true;
        for (int number = 0; same && number < KEYS; number++) {
            byte[] first = trio.rowOf(0, key(number));
            same = first != null
                    && Arrays.equals(first, trio.rowOf(1, key(number)))
                    && Arrays.equals(first, trio.rowOf(2, key(number)));
        }
        return same;
    }

    @Test
    void replicasFetchWritesOfEachNode() throws Exception {
        LongAdder lags = new LongAdder();
        trio.pulls(0).setLagListener(_ -> lags.increment());
        for (int number = 0; number < KEYS; number++) {
            write(number % 3, number);
        }
        await("all hold the same", this::allHoldTheSame);
        await("all have said so", () -> trio.pulls(0).behindSeconds() == 0);
        assertTrue(lags.sum() > 0);
        assertTrue(lags.sum() <= 2L * KEYS, "a pull may carry more than one write");
    }

    @Test
    void isolatedNodeAcceptsWritesThatAreFetchedLater() throws Exception {
        trio.isolate(2);
        for (int number = 0; number < KEYS; number++) {
            write(number % 3, number);
        }
        assertNull(trio.rowOf(0, key(2)));
        assertNull(trio.rowOf(2, key(0)));
        assertTrue(trio.pulls(2).behindSeconds() > 0);
        trio.reconnect();
        await("all hold the same", this::allHoldTheSame);
        await("nobody is behind", () -> trio.pulls(2).behindSeconds() == 0);
    }
}
