package io.murmur.messaging.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.execution.MemoryReplica;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.testing.Full;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests client tracking on three nodes, with a simulated network and clock. Clients are connected to node 0.
final class TrackingTest {

    private static final int NODES = 3;
    private static final int BYTES_MAX = 64 << 10;
    private static final int BOUND_MILLIS = Tracking.STALE_MILLIS_MAX + Tracking.TICK_MILLIS;
    private static final String EVERYTHING = "*";

    private record Task(long millis, long order, Runnable action) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::millis).thenComparingLong(Task::order));

    private final Tracking[] nodes = new Tracking[NODES];
    private long millis;
    private long order;
    private long sent;
    private long boots;
    private boolean isSupported = true;
    private boolean needsReminders;
    private Safeguards safeguards = Safeguards.ALL;

    /// Supplies the delay of the next message. A negative delay drops the message.
    private LongSupplier delay = () -> 1;

    TrackingTest() {
        IntStream.range(0, NODES).forEach(this::restart);
    }

    private void restart(int node) {
        nodes[node] = new Tracking(
                BYTES_MAX,
                ++boots << 50,
                new Tracking.Host() {
                    @Override
                    public void send(NodeId to, byte[] message) {
                        sent++;
                        long after = delay.getAsLong();
                        if (after >= 0) {
                            schedule(() -> nodes[(int) to.bits() - 1].receive(new NodeId(node + 1), message), after);
                        }
                    }

                    @Override
                    public boolean isSupportedByAll() {
                        return isSupported;
                    }

                    @Override
                    public Now now() {
                        return new Now(millis * 1_000_000, millis);
                    }

                    @Override
                    public void schedule(Runnable task, long delayMillis) {
                        tasks.add(new Task(millis + delayMillis, order++, task));
                    }
                },
                safeguards);
        nodes[node].updateMembers(IntStream.range(0, NODES)
                .filter(other -> other != node)
                .mapToObj(other -> new NodeId(other + 1))
                .toList());
    }

    private void pass(long duration) {
        long end = millis + duration;
        while (!tasks.isEmpty() && tasks.element().millis() <= end) {
            Task task = tasks.remove();
            millis = task.millis();
            task.action().run();
        }
        millis = end;
    }

    private final class Connection {
        private final Invalidations queue = nodes[0].invalidations(() -> {});
        private final Reader reader;

        Connection(boolean skipsOwnWrites, String... prefixes) {
            CompletableFuture<?> prepared = nodes[0].prepare().toCompletableFuture();
            while (!prepared.isDone()) {
                pass(1);
            }
            var options = new TrackingOptions(
                    prefixes.length == 0 ? TrackingOptions.Mode.DEFAULT : TrackingOptions.Mode.BCAST,
                    0,
                    skipsOwnWrites,
                    Stream.of(prefixes).map(Value::of).toList());
            reader = nodes[0].start(null, options, new Reader.Outlet(queue, queue, _ -> true, needsReminders));
        }

        void read(String name) {
            read(name, () -> {});
        }

        void read(String name, Runnable meanwhile) {
            List<TrackedKey> watches = reader.beginRead(List.of(Value.of(name)));
            meanwhile.run();
            reader.endRead(watches);
        }

        List<String> take() {
            List<String> heard = new ArrayList<>();
            while (!queue.isEmpty()) {
                if (queue.take() instanceof Invalidations.Message.Keys(var names)) {
                    names.forEach(name -> heard.add(name.toString()));
                } else {
                    heard.add(EVERYTHING);
                }
            }
            return heard;
        }
    }

    @Test
    void sendsNothingAndSleepsWhileNoClientTracks() {
        nodes[1].changed(Key.of("a"), 0);
        assertEquals(0, sent);
        new Connection(false).reader.stop();
        pass(12_000);
        assertTrue(tasks.isEmpty());
        assertFalse(nodes[1].isActive());
    }

    @Test
    void neverResetsWhileAllMembersRespond() {
        Connection client = new Connection(false);
        client.read("a");
        client.read("b");
        pass(60_000);
        nodes[2].changed(Key.of("a"), 0);
        pass(1);
        assertEquals(List.of("a"), client.take());
        assertEquals(0, nodes[0].figures().resets());
    }

    @Test
    void resetsOnceASecondWhileCutOffAndOnceAfterwards() {
        Connection client = new Connection(false);
        client.read("a");
        delay = () -> -1;
        pass(BOUND_MILLIS);
        assertEquals(List.of(EVERYTHING, "a"), client.take());
        pass(10_000);
        assertEquals(11, nodes[0].figures().resets());
        delay = () -> 1;
        pass(500);
        client.take();
        pass(10_000);
        assertEquals(List.of(), client.take());
    }

    @Test
    void resetsWhileAMemberRunsAnOlderReleaseAndSendsItNothing() {
        isSupported = false;
        Connection client = new Connection(true);
        pass(3_000);
        assertEquals(3, nodes[0].figures().resets());
        assertEquals(0, sent);
        assertEquals(0, client.reader.writer());
    }

    @Test
    void resetsWhenAChangeIsLostOrItsSourceRestarts() {
        Connection client = new Connection(false);
        delay = () -> -1;
        nodes[1].changed(Key.of("a"), 0);
        delay = () -> 1;
        pass(300);
        assertEquals(List.of(EVERYTHING), client.take());
        restart(2);
        pass(300);
        assertEquals(List.of(EVERYTHING), client.take());
    }

    @Test
    void invalidatesLeastRecentlyReadKeyWhenTableIsFull() {
        Connection client = new Connection(false);
        for (int i = 0; i < 1_000; i++) {
            client.read("hot");
            client.read("key" + i);
        }
        List<String> evicted = client.take();
        assertEquals("key0", evicted.getFirst());
        assertFalse(evicted.contains("hot"));
        assertEquals(1_001, evicted.size() + nodes[0].figures().keys());
        assertTrue(nodes[0].figures().keys() < BYTES_MAX / 250);
    }

    @Test
    void collapsesInvalidationsForSlowClientIntoOneMessage() {
        Connection client = new Connection(false, "");
        for (int i = 0; i < 10_000; i++) {
            nodes[0].changed(Key.of("key" + i), 0);
        }
        List<String> heard = client.take();
        assertEquals(EVERYTHING, heard.getFirst());
        assertTrue(heard.size() < BYTES_MAX / 50);
    }

    @Test
    void keepsTrackingAKeyAfterSkippingAnOwnWrite() {
        Connection client = new Connection(true);
        client.read("a");
        nodes[0].changed(Key.of("a"), client.reader.writer());
        assertEquals(List.of(), client.take());
        nodes[0].changed(Key.of("a"), 0);
        assertEquals(List.of("a"), client.take());
    }

    @Test
    void invalidatesALeaderlessHashWhenAFieldExpires() {
        Connection client = new Connection(false, "k");
        StoredObject hash = MemoryReplica.objectAfter(millis, "HSET k a 1 b 2", "HPEXPIRE k 3000 FIELDS 1 b");
        LeaderlessChanges.onObjectRead(Key.of("k"), hash, nodes[0]);
        pass(2_900);
        assertEquals(List.of(), client.take());
        pass(100 + Tracking.TICK_MILLIS);
        assertEquals(List.of("k"), client.take());
    }

    /// The writer must read the hash again, because only a read schedules the invalidation for its expiry.
    @Test
    void doesNotSkipAnOwnWriteThatMakesAFieldExpire() {
        Connection client = new Connection(true, "k");
        for (String command : List.of("HSET k f v", "HSETEX k EX 60 FIELDS 1 f v")) {
            StoredObject hash = MemoryReplica.objectAfter(millis, command);
            client.reader.beginWrite(
                    LeaderlessChanges.writerOf(hash.siblings().getFirst().operation()));
            LeaderlessChanges.onRowStored(new RowChange(0, Key.of("k"), StoredObject.ABSENT, hash), nodes[0]);
            assertEquals(hash.hasFieldExpiry() ? List.of("k") : List.of(), client.take(), command);
        }
    }

    @Test
    void announcesTheExpiryOfAKeyThatWasReadAtAnotherNode() {
        Connection client = new Connection(false, "a");
        nodes[1].scheduleExpiry(Key.of("a"), millis + 9_000);
        nodes[1].scheduleExpiry(Key.of("a"), millis + 3_000);
        pass(2_900);
        assertEquals(List.of(), client.take());
        pass(100 + Tracking.TICK_MILLIS);
        assertEquals(List.of("a"), client.take());
    }

    @Test
    void repeatsAnInvalidationOnceForAClientThatNeedsIt() {
        Connection usual = new Connection(false);
        needsReminders = true;
        Connection late = new Connection(false);
        usual.read("a");
        late.read("a");
        nodes[0].changed(Key.of("a"), 0);
        assertEquals(List.of("a"), usual.take());
        assertEquals(List.of("a"), late.take());
        pass(Reminders.DELAY_MILLIS + Tracking.TICK_MILLIS);
        assertEquals(List.of(), usual.take());
        assertEquals(List.of("a"), late.take());
        pass(10_000);
        assertEquals(List.of(), late.take());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noCacheIsStaleForLongerThanTheBound(boolean storesLate) {
        assertTrue(longestStaleMillis(storesLate) <= BOUND_MILLIS);
    }

    @Full
    @ParameterizedTest
    @EnumSource(names = {"RESET_AFTER_GAP", "RESET_WHILE_SILENT", "INVALIDATE_AFTER_REPLY", "REPEAT_INVALIDATION"})
    void cacheExceedsStalenessBoundWithoutSafeguard(Safeguard rule) {
        safeguards = Safeguards.without(rule);
        IntStream.range(0, NODES).forEach(this::restart);
        assertTrue(longestStaleMillis(rule == Safeguard.REPEAT_INVALIDATION) > BOUND_MILLIS);
    }

    /// Returns the longest time for which a cache is stale. During the run, messages are lost, delayed and
    /// reordered, nodes restart, and keys change while they are read.
    ///
    /// @param storesLate whether the client handles an invalidation before it stores the reply that preceded it
    private long longestStaleMillis(boolean storesLate) {
        Random random = new Random(1);
        needsReminders = storesLate;
        Connection client = new Connection(false);
        Set<String> cached = new TreeSet<>();
        Map<String, Long> staleSince = new TreeMap<>();
        Runnable invalidate = () -> client.take().forEach(dropped -> {
            cached.remove(dropped);
            staleSince.remove(dropped);
        });
        long longest = 0;
        for (int step = 0; step < 200_000; step++) {
            injectFaults(random);
            String name = "key" + random.nextInt(50);
            if (random.nextInt(10) == 0) {
                nodes[random.nextInt(NODES)].changed(Key.of(name), 0);
                if (cached.contains(name)) {
                    staleSince.putIfAbsent(name, millis);
                }
            } else if (!cached.contains(name)) {
                boolean isOvertaken = random.nextInt(10) == 0;
                client.read(name, isOvertaken ? () -> nodes[0].changed(Key.of(name), 0) : () -> {});
                if (storesLate) {
                    invalidate.run();
                }
                cached.add(name);
                if (isOvertaken) {
                    staleSince.put(name, millis);
                }
            }
            pass(10);
            invalidate.run();
            for (long since : staleSince.values()) {
                longest = Math.max(longest, millis - since);
            }
        }
        return longest;
    }

    private void injectFaults(Random random) {
        if (random.nextInt(300) == 0) {
            int lostPercent = List.of(0, 0, 5, 100).get(random.nextInt(4));
            int delayMax = List.of(1, 1, 50, 4_000).get(random.nextInt(4));
            delay = () -> random.nextInt(100) < lostPercent ? -1 : random.nextInt(delayMax);
        }
        if (random.nextInt(2_000) == 0) {
            restart(1 + random.nextInt(NODES - 1));
        }
    }
}
