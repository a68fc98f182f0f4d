package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the listing of keys in pages, with real actors, data directories and frames.
final class ScanPathTest {

    private static final int KEYS = Tier.choose(90, 300);

    @AutoClose
    private ThreeNodes trio;

    private long operations;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        trio = new ThreeNodes(folder);
    }

    private static Key key(int number) {
        return Key.of("k" + number);
    }

    private void write(int node, int number, @Nullable String value) {
        var put = new ClientOperation.Put(
                key(number),
                Mutation.of(value == null ? null : Value.of(value), Lifetime.PLAIN),
                null,
                new OperationId(node + 1, ++operations),
                AttemptCount.ONLY,
                value == null ? 0 : 2);
        assertInstanceOf(Outcome.Written.class, trio.ask(node, put));
    }

    /// Lists all pages of all partitions through one node.
    private List<Key> scan(int node, int limit) {
        List<Key> keys = new ArrayList<>();
        for (int partition = 0; partition < ThreeNodes.PARTITIONS; partition++) {
            long from = 0;
            Outcome.Listed page;
            do {
                page = assertInstanceOf(
                        Outcome.Listed.class, trio.ask(node, new ClientOperation.List(partition, from, limit, 0)));
                keys.addAll(page.keys());
                from = page.nextHash();
            } while (!page.last());
        }
        return keys;
    }

    private static Set<Key> keys(int from, int to) {
        Set<Key> keys = new TreeSet<>();
        for (int number = from; number < to; number++) {
            keys.add(key(number));
        }
        return keys;
    }

    private void assertShows(Set<Key> expected, int node, int limit) {
        List<Key> shown = scan(node, limit);
        assertEquals(expected, new TreeSet<>(shown));
        assertEquals(expected.size(), shown.size(), "each once");
    }

    @Test
    void listsCurrentKeysThroughNodeThatMissedWrites() throws Exception {
        for (int number = 0; number < KEYS; number++) {
            write(number % 3, number, "before");
        }
        trio.isolate(2);
        for (int number = 0; number < KEYS / 3; number++) {
            write(number % 2, number, null);
        }
        for (int number = KEYS; number < KEYS + KEYS / 3; number++) {
            write(number % 2, number, "meanwhile");
        }
        assertNull(trio.rowOf(2, key(KEYS)));
        assertShows(keys(KEYS / 3, KEYS + KEYS / 3), 0, 10);
        assertEquals(new Outcome.Failed(Failure.TOO_FEW_OWNERS), trio.ask(2, new ClientOperation.List(0, 0, 10, 0)));
        trio.reconnect();
        assertShows(keys(KEYS / 3, KEYS + KEYS / 3), 2, 7);
        assertShows(keys(KEYS / 3, KEYS + KEYS / 3), 2, 1000);
        assertShows(keys(KEYS / 3, KEYS + KEYS / 3), 1, 100);
    }

    /// If the first replica does not reply, the page is requested from the other replica. If neither replies, the
    /// page fails.
    @Test
    @Full
    void queriesOtherReplicaWhenFirstDoesNotReply() {
        for (int number = 0; number < 20; number++) {
            write(number % 3, number, "v");
        }
        trio.mute(1);
        assertShows(keys(0, 20), 0, 5);
        trio.mute(2);
        assertEquals(new Outcome.Failed(Failure.TRY_AGAIN), trio.askBriefly(0, new ClientOperation.List(0, 0, 10, 0)));
        trio.reconnect();
        assertShows(keys(0, 20), 0, 5);
    }

    /// Follows the steps of a flush. The key has expired on two replicas, while the third has renewed it.
    @Test
    void renewalDoesNotReviveAFlushedKey() {
        Key key = key(0);
        put(0, Mutation.of(Value.of("v"), Lifetime.PLAIN), null, 3);
        trio.isolate(2);
        put(2, new Mutation.Expire(Long.MAX_VALUE / 2), null, 1);
        put(0, new Mutation.Expire(1), null, 2);
        assertShows(Set.of(), 0, 10);

        var list = new ClientOperation.List(new Partitions(ThreeNodes.PARTITIONS).of(key), 0, 10, 0, 0, true);
        assertEquals(new Outcome.Listed(List.of(key), 0, true), trio.ask(0, list));
        var read = assertInstanceOf(Outcome.Read.class, trio.ask(0, new ClientOperation.Get(key, 0)));
        put(0, new Mutation.Delete(), read.object().past(), 2);

        trio.reconnect();
        var merged = assertInstanceOf(Outcome.Read.class, trio.ask(2, new ClientOperation.Get(key, 3)));
        assertFalse(merged.object().isAlive());
    }

    private void put(int node, Mutation mutation, @Nullable CausalPast past, int writeQuorum) {
        var id = new OperationId(node + 1, ++operations);
        var put = new ClientOperation.Put(key(0), mutation, past, id, AttemptCount.ONLY, writeQuorum);
        assertInstanceOf(Outcome.Written.class, trio.ask(node, put));
    }
}
