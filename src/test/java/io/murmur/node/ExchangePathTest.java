package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.testing.Tier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests anti-entropy exchanges with real actors, data directories and frames. A node must get the writes that it
/// missed, even if no client reads them.
@Execution(ExecutionMode.CONCURRENT)
final class ExchangePathTest {

    private static final int KEYS = Tier.choose(30, 200);

    @AutoClose
    private ThreeNodes trio;

    private final Clients clients = new Clients();

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        trio = new ThreeNodes(folder);
    }

    private static Key key(int number) {
        return Key.of("key" + number);
    }

    private void write(int node, int number, String value) {
        clients.write(trio, node, key(number), Mutation.set(Value.of(value)));
    }

    private boolean holdsAllOf(int node, int other) throws Exception {
        boolean same = true;
        for (int number = 0; same && number < KEYS; number++) {
            same = Arrays.equals(trio.rowOf(node, key(number)), trio.rowOf(other, key(number)));
        }
        return same;
    }

    @Test
    void fetchesMissedWritesWithoutReads() throws Exception {
        trio.isolate(2);
        for (int number = 0; number < KEYS; number++) {
            write(number % 2, number, "v" + number);
            write(number % 2, number, "again");
        }
        assertNull(trio.rowOf(2, key(7)));
        trio.reconnect();
        await("node 2 holds what the others do", () -> holdsAllOf(2, 0));
        assertArrayEquals(trio.rowOf(0, key(7)), trio.rowOf(1, key(7)));
        // Some keys are fetched twice, because node 2 may send requests to both other nodes before the first one has
        // replied.
        assertTrue(trio.exchanges(2).fetchedByClocks() >= KEYS);
        assertEquals(0, trio.exchanges(2).fetchedByTrees());
        assertEquals(
                List.of(Provenance.Source.SENT, Provenance.Source.WRITTEN, Provenance.Source.FETCHED),
                List.of(wayTo(0, key(7)), wayTo(1, key(7)), wayTo(2, key(7))));
    }

    private Provenance.Source wayTo(int node, Key key) {
        return trio.explain(0, key).shown().stream()
                .filter(shown -> shown.replica().equals(trio.nodeOf(node)))
                .map(shown -> Objects.requireNonNull(shown.arrival()).source())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void agreementAgesOnlyDuringNetworkPartition() throws Exception {
        write(0, 1, "v");
        await("all agree", () -> agreedWithin(1));
        trio.isolate(1);
        await("the age of the agreement grows", () -> !agreedWithin(1.5));
        trio.reconnect();
        await("all agree again", () -> agreedWithin(1));
    }

    private boolean agreedWithin(double seconds) {
        boolean agreed = true;
        for (int node = 0; node < 3; node++) {
            agreed &= trio.exchanges(node).agreementAgeSeconds() < seconds;
        }
        return agreed;
    }

    @Test
    void keepsMerkleTreesAfterRestart() throws Exception {
        for (int number = 0; number < KEYS; number++) {
            write(number % 3, number, "v" + number);
        }
        trio.restart();
        await("all agree", () -> agreedWithin(1));
        for (int node = 0; node < 3; node++) {
            assertEquals(0, trio.exchanges(node).fetchedByTrees());
        }
    }
}
