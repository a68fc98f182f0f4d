package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that exchanges between two nodes that differ in a known number of keys terminate and leave the nodes equal.
class ExchangeTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final ActorId WRITER = new ActorId(new NodeId(0xC), 7);
    private static final int KEYS = 4_000;
    private static final long MINUTES = 300_000;
    private static final Value VALUE = Value.of("v".repeat(100));

    private final Partitions partitions = new Partitions(16);
    private final TreeMap<Integer, Long> counters = new TreeMap<>();
    private ExchangeSettings settings = ExchangeSettings.DEFAULT;
    private ModelNode a = new ModelNode(A, B, partitions, settings);
    private ModelNode b = new ModelNode(B, A, partitions, settings);
    private TwoNodeExchange dialogue = new TwoNodeExchange(a, b);

    private void start(ExchangeSettings paced) {
        settings = paced;
        a = new ModelNode(A, B, partitions, settings);
        b = new ModelNode(B, A, partitions, settings);
        dialogue = new TwoNodeExchange(a, b);
    }

    private static Key key(int number) {
        return Key.of("user:" + number);
    }

    private long next(Key key) {
        return counters.merge(partitions.of(key), 1L, Long::sum);
    }

    private void writeBoth(int from, int to) {
        for (int number = from; number < to; number++) {
            long counter = next(key(number));
            a.write(WRITER, counter, key(number), VALUE);
            b.write(WRITER, counter, key(number), VALUE);
        }
    }

    private void writeTo(ModelNode node, int from, int to) {
        for (int number = from; number < to; number++) {
            node.write(WRITER, next(key(number)), key(number), VALUE);
        }
    }

    private boolean become(long millis) {
        return dialogue.runUntil(() -> a.holdsTheSameAs(b), millis);
    }

    private boolean agree(int partitionsWanted, long millis) {
        int before = a.notices().size();
        return dialogue.runUntil(
                () -> a.notices().subList(before, a.notices().size()).stream()
                        .anyMatch(notice -> notice instanceof ExchangeNotice.Agreed(_, var agreed)
                                && agreed.size() == partitionsWanted),
                millis);
    }

    @Test
    void equalNodesAgreeAndFetchNothing() {
        writeBoth(0, KEYS);
        assertTrue(agree(16, 10_000));
        assertEquals(0, dialogue.objects());
        assertEquals(dialogue.announcements(), dialogue.frames());
        assertTrue(dialogue.bytesBelowObjects() <= dialogue.frames() * TwoNodeExchange.ANNOUNCEMENT_BYTES);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 10, 360, 361, KEYS / 2, KEYS})
    void clocksFindMissedWrites(int missing) {
        writeBoth(0, KEYS - missing);
        writeTo(a, KEYS - missing, KEYS);
        assertTrue(become(MINUTES));
        assertEquals(missing, dialogue.objects());
        assertTrue(agree(16, 10_000));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 10, 360, 361, KEYS / 2, KEYS})
    void treesFindLostRows(int lost) {
        writeBoth(0, KEYS);
        for (int number = 0; number < lost; number++) {
            b.lose(key(number));
        }
        assertTrue(become(MINUTES));
        assertEquals(lost, dialogue.objects());
        assertTrue(agree(16, 10_000));
    }

    @Test
    void bothFetchWhatTheOtherHas() {
        writeBoth(0, KEYS);
        writeTo(a, KEYS, KEYS + 50);
        ActorId other = new ActorId(new NodeId(0xD), 9);
        for (int number = 0; number < 50; number++) {
            b.write(other, number + 1, key(number), VALUE);
            a.lose(key(100 + number));
            b.lose(key(200 + number));
        }
        assertTrue(become(MINUTES));
    }

    /// The node with more events waits for its peer to fetch them, unless it is rebuilding.
    @ParameterizedTest
    @CsvSource({"0, 3", "1, 1"})
    void nodeThatIsAheadSkipsAnnouncementsOnlyIfItsDataIsComplete(int sourcesNeeded, int announcementsNeeded) {
        writeBoth(0, 10);
        writeTo(a, 10, 20);
        a.needs(sourcesNeeded);
        List<Message> announcements = new ArrayList<>();
        // The peer hears no announcement, so it stays behind and every request is from the node that is ahead.
        dialogue.loses(message -> message instanceof SyncMessage.Announced(_, _, var applied)
                && (applied > 10 || !announcements.add(message)));

        assertTrue(dialogue.runUntil(() -> dialogue.frames() > dialogue.announcements(), MINUTES));
        assertEquals(announcementsNeeded, announcements.size());
    }

    /// Only the last of a key's many events is live. The earlier events are adopted together with it.
    @Test
    void supersededEventsAreAdoptedWithoutBeingSent() {
        writeBoth(0, 100);
        for (int round = 0; round < 20; round++) {
            writeTo(a, 0, 100);
        }
        assertTrue(become(MINUTES));
        assertEquals(100, dialogue.objects());
    }

    @Test
    void progressesWhilePeerReceivesWrites() {
        start(new ExchangeSettings(
                1_000,
                500,
                500,
                4,
                1024,
                4 << 20,
                new ByteRate.Fixed(1 << 20),
                60_000,
                64,
                256,
                SweepSettings.DEFAULT,
                Safeguards.ALL));
        writeTo(a, 0, 500);
        Random random = new Random(5);
        for (int second = 0; second < 20; second++) {
            dialogue.runUntil(() -> false, 100);
            int from = random.nextInt(450);
            writeTo(a, from, from + 20);
        }
        assertTrue(become(MINUTES));
    }

    /// Each large value fills a page, and changes together with a small one between any two requests.
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void finishesWhileValuesLargerThanPageKeepChanging(int count) {
        start(new ExchangeSettings(
                1_000,
                500,
                500,
                4,
                4096,
                4 << 20,
                new ByteRate.Fixed(16 << 20),
                60_000,
                64,
                256,
                SweepSettings.DEFAULT,
                Safeguards.ALL));
        List<Key> keys = IntStream.range(0, KEYS)
                .mapToObj(ExchangeTest::key)
                .filter(key -> partitions.of(key) == 0)
                .limit(count + 1L)
                .toList();
        Value large = Value.of("v".repeat(5_000));
        assertTrue(dialogue.runUntil(
                () -> {
                    keys.forEach(key -> a.write(WRITER, next(key), key, key.equals(keys.getLast()) ? VALUE : large));
                    // The first event is superseded, so only a finished partition adds it to the clock.
                    return b.hasApplied(new Dot(WRITER, 1), keys.getFirst());
                },
                5_000));
    }

    @Test
    void retriesLostRequest() {
        Random random = new Random(3);
        dialogue.loses(_ -> random.nextInt(4) == 0);
        writeTo(a, 0, 300);
        b.write(new ActorId(new NodeId(0xD), 9), 1, key(999), VALUE);
        assertTrue(become(MINUTES));
    }

    @Test
    void abortsWithoutReplyAndRestarts() {
        writeTo(a, 0, 300);
        dialogue.loses(message -> message instanceof SyncReply);
        assertFalse(become(20_000));
        assertTrue(b.notices().stream().anyMatch(notice -> notice instanceof ExchangeNotice.GivenUp));
        dialogue.loses(_ -> false);
        assertTrue(become(20_000));
    }

    /// An event whose row cannot be read stays missing, and must not be treated as superseded. The other events
    /// arrive.
    @Test
    void eventThatPeerCannotReadStaysMissing() {
        writeBoth(0, 100);
        writeTo(a, 100, 200);
        a.spoil(key(150));
        assertFalse(become(60_000));
        assertEquals(199, b.size());
        a.heal(key(150));
        assertTrue(become(MINUTES));
    }

    /// Regression test for simulation seed 252, in which a node adopted an event that it had refused to store. The
    /// other partitions do not wait for that event.
    @Test
    void doesNotAdoptEventThatCannotBeStored() {
        writeBoth(0, 100);
        writeTo(a, 0, 100);
        b.spoil(key(50));
        assertFalse(become(60_000));
        assertFalse(hasAppliedTheLast(50));
        for (int number = 0; number < 100; number++) {
            boolean isElsewhere = partitions.of(key(number)) != partitions.of(key(50));
            assertTrue(hasAppliedTheLast(number) || !isElsewhere, "key " + number);
        }
        b.heal(key(50));
        assertTrue(become(MINUTES));
    }

    private boolean hasAppliedTheLast(int number) {
        return b.hasApplied(a.rowOf(key(number)).siblings().getFirst().dot(), key(number));
    }

    /// The second write supersedes the first one, but cannot be stored.
    @Test
    void storesSupersedingWriteBeforeAdoptingEvent() {
        assertFalse(adoptsWithoutStoring(Safeguards.ALL));
        assertTrue(adoptsWithoutStoring(Safeguards.without(Safeguard.ADOPT_WHEN_STORED)));
    }

    private boolean adoptsWithoutStoring(Safeguards safeguards) {
        start(new ExchangeSettings(
                1_000,
                500,
                500,
                4,
                4096,
                4 << 20,
                new ByteRate.Fixed(1 << 20),
                60_000,
                64,
                256,
                SweepSettings.DEFAULT,
                safeguards));
        counters.clear();
        writeTo(a, 0, 1);
        Dot first = a.rowOf(key(0)).siblings().getFirst().dot();
        writeTo(a, 0, 1);
        b.spoil(key(0));
        assertFalse(become(10_000));
        return b.hasApplied(first, key(0));
    }

    /// Every second event of one key reaches both nodes. This leaves more gaps than one round can scan or adopt.
    @Test
    void catchesUpWithClockThatHasManyGaps() {
        Key key = key(0);
        for (int event = 0; event < 2_000; event++) {
            long counter = next(key);
            a.write(WRITER, counter, key, VALUE);
            if (event % 2 == 0) {
                b.write(WRITER, counter, key, VALUE);
            }
        }
        assertTrue(become(MINUTES));
        assertTrue(b.notices().stream().noneMatch(notice -> notice instanceof ExchangeNotice.GivenUp));
    }

    @Test
    void respectsFetchRateLimit() {
        start(new ExchangeSettings(
                1_000,
                500,
                500,
                4,
                4096,
                4 << 20,
                new ByteRate.Fixed(20_000),
                60_000,
                64,
                256,
                SweepSettings.DEFAULT,
                Safeguards.ALL));
        writeTo(a, 0, 1_000);
        long bytes = 1_000L * a.rowOf(key(0)).encoded().length;
        assertFalse(become(bytes / 20_000 * 900));
        assertTrue(become(MINUTES));
    }

    /// Lost rows are found even if writes are in flight in both directions all the time.
    @Test
    void findsLostRowsWhileClocksNeverAgree() {
        start(new ExchangeSettings(
                1_000,
                500,
                500,
                4,
                4096,
                4 << 20,
                new ByteRate.Fixed(1 << 20),
                5_000,
                64,
                256,
                SweepSettings.DEFAULT,
                Safeguards.ALL));
        writeBoth(0, 1_000);
        b.lose(key(3));
        for (int number = 1_000; number < 1_400 && b.rowOf(key(3)).context().size() == 0; number++) {
            // a is always one write ahead of b, in every partition.
            writeTo(a, number, number + 1);
            dialogue.runUntil(() -> false, 50);
        }
        assertTrue(b.rowOf(key(3)).isKnown());
    }

    @Test
    void fetchesALargeCollectionOnce() {
        b.writeSet(WRITER, key(1), 3_000);
        assertTrue(become(MINUTES));
        assertEquals(1, dialogue.objects());
    }

    @Test
    void postponesTreesForALimitedTimeWhileRowsAreFreed() {
        start(new ExchangeSettings(
                1_000,
                500,
                500,
                4,
                4096,
                4 << 20,
                new ByteRate.Fixed(1 << 20),
                1_000,
                64,
                256,
                SweepSettings.DEFAULT,
                Safeguards.ALL));
        writeBoth(0, 100);
        b.lose(key(3));
        b.setFreeing(IntStream.range(0, 16).boxed().collect(Collectors.toSet()));
        assertFalse(become(50_000));
        assertTrue(become(50_000));
    }
}
