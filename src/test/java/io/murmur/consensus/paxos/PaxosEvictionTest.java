package io.murmur.consensus.paxos;

import static io.murmur.consensus.paxos.PlayedGroup.A;
import static io.murmur.consensus.paxos.PlayedGroup.B;
import static io.murmur.consensus.paxos.PlayedGroup.C;
import static io.murmur.consensus.paxos.PlayedGroup.D;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.Evictable;
import io.murmur.capacity.Usage;
import io.murmur.consensus.group.TestCapacity;
import io.murmur.consensus.group.state.Caller;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sizes and eviction in a Paxos group whose messages and time the test controls.
final class PaxosEvictionTest {

    /// With a name of five letters, a key has 100 bytes.
    private static final String VALUE = "v".repeat(95);

    private PlayedGroup group = new PlayedGroup(Safeguards.ALL);

    private TestCapacity capacity(NodeId node) {
        return group.node(node).capacity;
    }

    private void limit(long bytes) {
        for (NodeId node : List.of(A, B, C, D)) {
            capacity(node).limitedDatabases = 1;
            capacity(node).limitBytes = bytes;
        }
    }

    /// Lets seconds pass, with the reports that the shard asks for.
    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            group.replicas.all().stream()
                    .filter(group::isReachable)
                    .forEach(node -> group.node(node).replica().reportSizes(null));
            group.pass(1_000);
        }
    }

    private static String name(int number) {
        return "k" + (1_000 + number);
    }

    private void fill(int from, int to) {
        IntStream.range(from, to).forEach(number -> group.submit(A, "SET", name(number), VALUE));
    }

    private long countExisting(int from, int to) {
        return IntStream.range(from, to)
                .filter(number -> Reply.number(1).equals(group.ask(A, "EXISTS", name(number))))
                .count();
    }

    private void assertReported(Usage expected) {
        group.replicas
                .voters()
                .forEach(node -> assertEquals(expected, capacity(node).usage(0), node::toString));
    }

    @Test
    void countsExistingKeysAndFollowsTheirChanges() {
        fill(0, 600);
        limit(Long.MAX_VALUE);
        pass(2);
        assertReported(new Usage(600, 60_000));
        group.submit(B, "APPEND", name(0), "12345");
        group.submit(C, "KV.FENCE", "7", "DEL", name(1));
        group.submit(A, "PEXPIRE", name(2), "100");
        pass(PlayedGroup.UPKEEP_MILLIS / 1_000);
        assertReported(new Usage(598, 59_805));
    }

    @Test
    void countsChangesOnBothSidesOfItsScan() {
        fill(0, 600);
        limit(Long.MAX_VALUE);
        group.node(A).replica().reportSizes(null);
        // Each batch scans one page.
        IntStream.range(0, 300).forEach(number -> group.send(A, A, group.command("DEL", name(number))));
        pass(2);
        assertReported(new Usage(300, 30_000));
    }

    @Test
    void countsAgainAfterARestartALostDiskAndAMove() {
        limit(Long.MAX_VALUE);
        fill(0, 300);
        pass(2);
        group.node(B).stop();
        fill(300, 400);
        group.restart(B);
        pass(4);
        group.node(C).loseDisk();
        group.restart(C);
        group.node(C).replica().reportSizes(Map.of());
        assertFalse(capacity(C).hasReport(0), "a blank replica must not report");
        pass(4);
        group.copyTo(D);
        group.finishMove(A);
        pass(2);
        assertReported(new Usage(400, 40_000));
    }

    @Test
    void reportsEstimatesWithoutALimit() {
        group.node(A).replica().reportSizes(Map.of(3, new Usage(5, 50)));
        assertEquals(new Usage(5, 50), capacity(A).usage(3));
        group.node(A).replica().reportSizes(Map.of());
        assertEquals(Usage.NONE, capacity(A).usage(3));
    }

    @Test
    void evictsTheLeastRecentlyUsedKeysOfAnIdleGroup() {
        limit(Long.MAX_VALUE);
        pass(2);
        fill(0, 400);
        fill(0, 100);
        limit(20_000);
        pass(5);
        long keys = countExisting(0, 400);
        assertTrue(keys > 190 && keys <= 200, keys + " keys");
        assertTrue(countExisting(0, 100) > 95);
        assertReported(new Usage(keys, 100 * keys));
        assertEquals(400 - keys, capacity(A).evictions());
        assertEquals(keys, group.node(C).rows.size(), "the empty registers are purged");
    }

    /// All keys come from one caller. Each purge carries a mark for every node that has written a purged key, so a new
    /// node for each key would take quadratic time.
    @Test
    void purgesAsFastAsItEvicts() {
        limit(10_000);
        pass(2);
        Caller caller = group.newCaller();
        for (int step = 0; step < 400; step++) {
            for (int number = 10 * step; number < 10 * step + 10; number++) {
                var write = group.submit(A, group.command(caller, number + 1, "SET", name(number), VALUE));
                assertEquals(Replies.OK, group.replyTo(write));
            }
            group.pass(2 * PlayedGroup.TICK_MILLIS);
            assertTrue(
                    capacity(C).usage(0).bytes() <= 12_000,
                    () -> capacity(C).usage(0).toString());
            // An empty register is due after half a second, and is found within one more.
            assertTrue(
                    group.node(C).rows.size() <= 120 + 800, group.node(C).rows.size() + " rows");
        }
    }

    @Test
    void letsTheNextReplicaEvictAndKeepsTheKeysAwayFromTheOneThatReturns() {
        fill(0, 100);
        group.node(A).stop();
        limit(1_000);
        pass(5);
        assertEquals(90, capacity(B).evictions());
        limit(Long.MAX_VALUE);
        group.restart(A);
        pass(10);
        assertEquals(10, countExisting(0, 100));
        assertReported(new Usage(10, 1_000));
    }

    @Test
    void countsTombstonesWhileAReplicaIsAway() {
        fill(0, 100);
        group.node(A).stop();
        limit(1_000);
        pass(5);
        assertEquals(90, group.node(B).replica().tombstones());
        limit(Long.MAX_VALUE);
        group.restart(A);
        pass(20);
        assertEquals(0, group.node(B).replica().tombstones());
    }

    @Test
    void keepsFencesTokensLocksAndKeysWithoutExpiry() {
        long token = ((Reply.Int) Objects.requireNonNull(group.ask(A, "KV.LOCK", "reused", "me", "90000"))).value();
        group.submit(A, "SET", "reused", "v", "EX", "900");
        group.submit(A, "KV.FENCE", "7", "SET", "fenced", "v", "EX", "900");
        group.submit(A, "SET", "lock", "1800000000000000:me", "EX", "900");
        group.submit(A, "SET", "lasting", "v");
        capacity(A).rule = Evictable.EXPIRING;
        limit(1);
        pass(5);
        assertEquals(2, capacity(A).evictions());
        assertEquals(0, group.node(A).replica().evictingDatabases(), "nothing is left to evict");
        assertEquals(Replies.NULL, group.ask(A, "GET", "fenced"));
        assertEquals(
                "FENCED",
                assertInstanceOf(Reply.Failure.class, group.ask(A, "KV.FENCE", "6", "GET", "fenced"))
                        .code());
        assertEquals(Reply.number(token + 1), group.ask(A, "KV.LOCK", "reused", "you", "90000"));
    }

    /// The evicting replica has missed the write that replaced the value which it examines.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void evictsOnlyTheExaminedVersion(boolean hasSafeguard) {
        group = new PlayedGroup(hasSafeguard ? Safeguards.ALL : Safeguards.without(Safeguard.EVICT_EXAMINED_BALLOT));
        group.submit(C, "SET", "k", VALUE);
        limit(Long.MAX_VALUE);
        pass(2);
        group.connect(B, C);
        group.submit(B, "SET", "k", "new");
        group.loseHeld();
        limit(50);
        pass(3);
        group.heal();
        group.pass(PlayedGroup.TICK_MILLIS);
        assertEquals(hasSafeguard ? Reply.bulk("new") : Replies.NULL, group.ask(B, "GET", "k"));
    }

    @Test
    void stopsAnEvictionWhenItsLimitNoLongerEvicts() {
        group.submit(B, "SET", "k", VALUE);
        group.connect(B, C);
        limit(1);
        pass(4);
        assertEquals(1, group.node(A).replica().evictingDatabases());
        capacity(A).rule = Evictable.NONE;
        group.heal();
        assertEquals(Reply.bulk(VALUE), group.ask(B, "GET", "k"));
    }
}
