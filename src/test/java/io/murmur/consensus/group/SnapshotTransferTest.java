package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupMessage.AskRows;
import io.murmur.consensus.group.message.GroupMessage.Page;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.snapshot.SnapshotReceiver;
import io.murmur.consensus.group.snapshot.SnapshotSender;
import io.murmur.consensus.group.state.ResultMemory;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests [SnapshotReceiver] and [SnapshotSender] together.
@Execution(ExecutionMode.CONCURRENT)
class SnapshotTransferTest {

    private static final long FETCH = 7;
    private static final int KEYS = 5_000;

    private final List<TestGroup> three = TestGroup.three(Safeguards.ALL);
    private final TestGroup step = three.getFirst();
    private final NodeId away = three.getLast().node;
    private final MemoryRows leaders = new MemoryRows(new TreeMap<>());
    private final MemoryRows held = new MemoryRows(new TreeMap<>());
    private final SnapshotSender supply = new SnapshotSender(step.raft, leaders, Safeguards.ALL);
    private SnapshotReceiver fetch = new SnapshotReceiver(1, FETCH, held, Safeguards.ALL, step);
    private long index;
    /// The number of the last page that the receiver accepted.
    private long taken;
    private int rowsSent;
    /// The leader's rows at the time it built the last page.
    private Map<Key, Row> atEnd = Map.of();
    private long numberOfEnd;

    @BeforeEach
    void lead() {
        step.lead(three.get(1));
    }

    private void write(int key) {
        Key name = Key.of("k" + key);
        leaders.put(name, new Row(Item.text(new byte[] {(byte) index}), ++index));
        supply.onKeyChanged(name);
    }

    private void delete(int key) {
        Key name = Key.of("k" + key);
        leaders.remove(name);
        supply.onKeyChanged(name);
    }

    /// Requests a page, which is delivered only if `arrives` is true.
    private void ask(long since, boolean arrives) {
        supply.ask(away, new AskRows(1, true, FETCH, since, taken), step);
        supply.sendPages(step.raft.commitIndex(), 0, new ResultMemory(), step);
        Page page = step.takePage();
        if (page != null && page.end() != null && page.number() != numberOfEnd) {
            numberOfEnd = page.number();
            atEnd = new TreeMap<>(leaders.rows());
        }
        if (page != null && arrives) {
            rowsSent += page.changes().size()
                    + (page.range() == null ? 0 : page.range().rows().size());
            fetch.apply(page, false, step);
            taken = page.number();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void followsChangesWhilePagesAreSent(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < KEYS; i++) {
            write(i);
        }
        held.rows().putAll(leaders.rows());
        long since = index;
        for (int i = 0; i < 100; i++) {
            write(random.nextInt(KEYS));
            delete(random.nextInt(KEYS));
        }
        for (int pages = 0; fetch.end() == null; pages++) {
            assertTrue(pages < 100, "it ends");
            ask(since, random.nextInt(4) != 0);
            for (int i = 0; fetch.end() == null && i < 20; i++) {
                write(random.nextInt(2 * KEYS));
                delete(random.nextInt(KEYS));
            }
        }
        assertTrue(atEnd.equals(held.rows()), "all rows as of the end");
        assertTrue(rowsSent < KEYS / 2, () -> "only what has changed: " + rowsSent);
    }

    @Test
    void endsWhileValueOfPageSizeKeepsChanging() {
        Key large = Key.of("a");
        Item value = Item.text(new byte[Rows.PAGE_BYTES]);
        for (int pages = 0; fetch.end() == null; pages++) {
            assertTrue(pages < 10, "it ends");
            leaders.put(large, new Row(value, ++index));
            supply.onKeyChanged(large);
            write(1);
            ask(0, true);
        }
        assertEquals(leaders.rows(), held.rows());
    }

    /// Clients would change every row between two pages, but write only while the leader lets them.
    @ParameterizedTest
    @ValueSource(ints = {6_000, 30_000})
    void endsWhileClientsWriteFasterThanPagesTravel(int keys) {
        IntStream.range(0, keys).forEach(this::write);
        int next = 0;
        for (int pages = 0; fetch.end() == null; pages++) {
            assertTrue(pages < 150, "it ends");
            for (int i = 0; i < keys && !supply.holdsWrite(step.nanos, step.now()); i++) {
                write(next++ % keys);
                supply.onWritten(1);
            }
            ask(0, true);
        }
        assertEquals(leaders.rows(), held.rows());
    }

    @Test
    void holdsWritesButNoReadsUntilTheNextPage() {
        beginCatchingUp();
        step.submit(5, 3, "SET", "held", "1");
        step.submit(6, 1, "GET", "held");
        commit();
        assertNull(step.answer(5, 3));
        assertEquals(Replies.NULL, step.answer(6, 1));

        askLeader();
        assertEquals(Replies.OK, step.answer(5, 3));
    }

    @Test
    void holdsNoWritesForAStalledReplica() {
        beginCatchingUp();
        step.submit(5, 3, "SET", "held", "1");
        step.nanos += TimeUnit.SECONDS.toNanos(1);
        step.submit(6, 1, "SET", "later", "1");
        commit();

        assertEquals(Replies.OK, step.answer(5, 3));
        assertEquals(Replies.OK, step.answer(6, 1));
    }

    /// Leaves the leader with more changes than fit into a page, and with no allowance for further writes.
    private void beginCatchingUp() {
        askLeader();
        setMany(1, 13_000);
        askLeader();
        setMany(2, 2_000);
    }

    private void setMany(int number, int keys) {
        Stream<String> pairs = IntStream.range(0, keys).boxed().flatMap(key -> Stream.of("k" + key, "v"));
        step.submit(5, number, Stream.concat(Stream.of("MSET"), pairs).toArray(String[]::new));
        commit();
        assertEquals(Replies.OK, step.answer(5, number));
    }

    private void commit() {
        step.endBatch();
        TestGroup.settle(step, three.get(1));
    }

    private void askLeader() {
        step.askForRows(away, new AskRows(step.raft.term(), true, FETCH, 0, taken));
        commit();
        taken = Objects.requireNonNull(step.takePage()).number();
    }

    /// The leader may have compacted the log entries after the snapshot before the receiver stored the rows.
    @Test
    void continuesWithChangesSinceLastPage() {
        write(1);
        write(2);
        while (fetch.end() == null) {
            ask(0, true);
        }
        fetch.onStored();
        write(1);
        delete(2);
        rowsSent = 0;
        while (fetch.end() == null) {
            ask(0, true);
        }
        assertEquals(leaders.rows(), held.rows());
        assertEquals(2, rowsSent);
    }

    /// The page may be dropped, and be resent after the log has advanced past it.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refusesPageBehindLogAfterNewRequest(boolean hasRule) {
        Safeguards safeguards = hasRule ? Safeguards.ALL : Safeguards.without(Safeguard.REFUSE_PAGE_BEHIND_LOG);
        fetch = new SnapshotReceiver(1, FETCH, held, safeguards, step);
        write(1);
        while (fetch.end() == null) {
            ask(0, true);
        }
        fetch.onStored();
        assertTrue(fetch.isConsistent());
        fetch.tick(step.node, true, 1, step);
        assertEquals(!hasRule, fetch.isConsistent());
    }
}
