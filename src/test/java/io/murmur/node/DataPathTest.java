package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests client operations on their way through coordinators, lanes, readers and frames. Three nodes run in one
/// process with real data directories. Their frames are passed directly from actor to actor.
@Execution(ExecutionMode.CONCURRENT)
final class DataPathTest {

    private static final int IN_FLIGHT_MAX = 4;

    @TempDir
    private Path folder;

    @AutoClose
    private ThreeNodes trio;

    private long operations;

    @BeforeEach
    void start() throws Exception {
        trio = new ThreeNodes(folder);
    }

    private Outcome put(int node, String key, @Nullable String value) {
        return trio.ask(node, operation(node, key, value));
    }

    private ClientOperation.Put operation(int node, String key, @Nullable String value) {
        return new ClientOperation.Put(
                Key.of(key),
                Mutation.of(value == null ? null : Value.of(value), Lifetime.PLAIN),
                null,
                new OperationId(node + 1, ++operations),
                AttemptCount.FIRST,
                0);
    }

    private @Nullable String get(int node, String key) {
        var read = assertInstanceOf(Outcome.Read.class, trio.ask(node, new ClientOperation.Get(Key.of(key), 0)));
        var visible = read.object().visible(ConflictRule.SIBLINGS, 0);
        return visible.isEmpty() ? null : String.valueOf(visible.getFirst().value());
    }

    @Test
    void readsWritesThroughEveryNode() {
        for (int i = 0; i < 30; i++) {
            assertInstanceOf(Outcome.Written.class, put(i % 3, "k" + i, "v" + i));
        }
        for (int i = 0; i < 30; i++) {
            assertEquals("v" + i, get((i + 1) % 3, "k" + i));
        }
        assertInstanceOf(Outcome.Written.class, put(0, "k1", null));
        assertEquals(null, get(2, "k1"));
    }

    @Test
    void keepsAcknowledgedWritesAfterRestart() throws Exception {
        put(0, "a", "1");
        put(1, "b", "2");
        trio.restart();
        assertEquals("1", get(2, "a"));
        assertEquals("2", get(0, "b"));
        put(0, "a", "3");
        assertEquals("3", get(1, "a"));
    }

    /// The crash may have lost events whose counters came from the old lease. A lane therefore abandons that lease
    /// before it serves requests.
    @Test
    void lanesAbandonOldLeaseBeforeServing() throws Exception {
        put(0, "a", "1");
        var written = assertInstanceOf(Outcome.Written.class, trio.restartAfterACrash(0, operation(0, "a", "2")));
        assertTrue(
                written.past().context().counterOf(trio.actorOf(0)) > ReplicaLimits.DEFAULT.leaseSize(), "" + written);
        assertEquals("2", get(1, "a"));
    }

    /// Every lane and reader gets a request that has timed out, and must not execute it.
    @Test
    void dropsExpiredRequests() {
        for (int partition = 0; partition < ThreeNodes.PARTITIONS; partition++) {
            Routing routing = new Routing(partition << 4, partition, 1);
            Key key = Key.of("late");
            trio.deliverTooLate(0, new ReplicaRequest.Recall(routing, key, new OperationId(9, partition)));
            trio.deliverTooLate(0, new ReplicaRequest.Read(routing, key, 0));
        }
        for (int i = 0; i < 30; i++) {
            put(0, "k" + i, "v");
            assertEquals("v", get(0, "k" + i));
        }
        assertEquals(2 * ThreeNodes.PARTITIONS, trio.expired(0));
    }

    @Test
    void isolatedNodeRefusesWrites() {
        trio.isolate(0);
        var failed = assertInstanceOf(Outcome.Failed.class, put(0, "a", "1"));
        assertEquals(Failure.TOO_FEW_OWNERS, failed.failure());
        assertInstanceOf(Outcome.Written.class, put(1, "a", "2"));
        assertEquals("2", get(2, "a"));
    }

    /// The node forwards its clients' writes to the other replicas. The writes fail only when no replica has disk
    /// space.
    @Test
    void nodeWithFullDiskForwardsWrites() {
        put(0, "a", "1");
        trio.fillDisk(0);
        var written = assertInstanceOf(Outcome.Written.class, put(0, "a", "2"));
        assertEquals(1, written.past().context().counterOf(trio.actorOf(0)), "it names no write of its own");
        assertEquals("2", get(0, "a"));
        trio.fillDisk(1);
        trio.fillDisk(2);
        var refused = trio.askBriefly(0, operation(0, "a", "3"));
        assertEquals(
                Failure.DISK_FULL,
                assertInstanceOf(Outcome.Failed.class, refused).failure());
        assertEquals("2", get(0, "a"));
        trio.makeRoom(2);
        trio.makeRoom(1);
        assertInstanceOf(Outcome.Written.class, put(0, "a", "4"));
        assertEquals("4", get(2, "a"));
    }

    @Test
    void hidesCorruptObjectAndRestoresIt() throws Exception {
        put(0, "a", "1");
        put(0, "b", "1");
        trio.corrupt(0, Key.of("a"));
        for (int node = 0; node < 3; node++) {
            assertEquals("1", get(node, "a"));
            assertInstanceOf(Outcome.Written.class, put(node, "a", "1"));
        }
        await(
                "it is restored, and all replicas show it",
                Duration.ofSeconds(15),
                () -> trio.askBriefly(1, new ClientOperation.Get(Key.of("a"), 3)) instanceof Outcome.Read);
        assertTrue(trio.damaged(0) > 0, "it is counted");
        assertEquals(0, trio.damaged(1) + trio.damaged(2));
        assertInstanceOf(Outcome.Written.class, put(0, "b", "2"));
        assertEquals("2", get(0, "b"));
    }

    @Test
    void replicatesValuesLargerThanFrame() {
        String large = "x".repeat(900_000);
        assertInstanceOf(Outcome.Written.class, put(0, "large", large));
        assertEquals(large, get(1, "large"));
    }

    @Test
    void countsAndListsDurableKeys() {
        put(0, "a", "1");
        put(1, "b", "1");
        put(2, "b", null);
        long counted = 0;
        for (int partition = 0; partition < ThreeNodes.PARTITIONS; partition++) {
            int asked = partition;
            var count = assertInstanceOf(Outcome.Counted.class, trio.ask(2, new ClientOperation.Count(asked)));
            var page = assertInstanceOf(Outcome.Listed.class, trio.ask(2, new ClientOperation.List(asked, 0, 10, 0)));
            counted += count.number();
            assertTrue(page.last());
            assertEquals(count.number(), page.keys().size());
            assertTrue(page.keys().isEmpty() || page.keys().equals(List.of(Key.of("a"))));
        }
        assertEquals(1, counted);
    }

    private ClientOperation.Put numbered(int number) {
        return operation(0, "key" + number, "v");
    }

    @Test
    void letsWritesAboveInFlightLimitWait() throws Exception {
        ReplicationLimits usual = ReplicationLimits.DEFAULT;
        var limits = new ReplicationLimits(
                IN_FLIGHT_MAX,
                usual.tickMillis(),
                usual.resendMillis(),
                usual.hedgeMillis(),
                usual.inlineObjectBytesMax(),
                usual.gapNoticeAttemptsMax(),
                usual.deltaSavingBytesMin(),
                usual.readBytesMax());
        trio.close();
        trio = new ThreeNodes(folder.resolve("limited"), limits);
        trio.mute(0);
        List<CompletableFuture<Outcome>> waiting = IntStream.range(0, 10 * IN_FLIGHT_MAX)
                .mapToObj(number -> trio.submit(0, numbered(number)))
                .toList();

        waiting.forEach(answer -> assertFalse(answer.isDone(), "all wait for the other replicas"));

        trio.reconnect();
        for (CompletableFuture<Outcome> answer : waiting) {
            assertInstanceOf(Outcome.Written.class, answer.join());
        }
        var late = assertInstanceOf(
                Outcome.Read.class, trio.ask(1, new ClientOperation.Get(Key.of("key" + IN_FLIGHT_MAX), 3)));
        assertTrue(late.object().isAlive());
    }
}
