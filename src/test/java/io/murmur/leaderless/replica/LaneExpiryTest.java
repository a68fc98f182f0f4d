package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests how a lane handles values that expire, by checking its decisions.
class LaneExpiryTest {

    private static final long SOON = TestLane.WALL + 1_000;
    private static final long LATER = TestLane.WALL + 60_000;

    private final TestLane lane = new TestLane(0xA);
    private final TestLane peer = new TestLane(0xB);

    private ReplicaRequest.CreateEvent create(@Nullable String value, long expiryMillis) {
        return new ReplicaRequest.CreateEvent(
                lane.routing(),
                Key.of("k"),
                Mutation.of(value == null ? null : Value.of(value), expiryMillis),
                null,
                lane.operation(),
                Attempt.FIRST);
    }

    private Decision<Recorded, ReplicaReply> write(@Nullable String value, long expiryMillis) {
        return lane.handle(create(value, expiryMillis));
    }

    private List<Dot> dots() {
        return lane.row("k").siblings().stream().map(Sibling::dot).toList();
    }

    private Dot own(long counter) {
        return new Dot(lane.self(), counter);
    }

    /// The node's own clock is wrong. It is used in the versions of values, but must not decide when they
    /// expire.
    @Test
    void usesTheTimeOfDayForExpiry() {
        lane.ownClockLeads(90_000);
        write("v", SOON);
        write(null, LATER);
        assertEquals(LATER, lane.row("k").expiresAt());
        assertEquals(
                TestLane.WALL + 90_000,
                HybridTime.millisOf(lane.row("k").siblings().getFirst().hybridTime()));
        lane.wallClock(LATER);
        lane.ownClockLeads(-90_000);
        assertInstanceOf(
                ReplicaReply.Refused.class,
                TestLane.replies(write(null, LATER + 1_000).sendNow()).getFirst());
    }

    @Test
    void writesAValueWithAnExpiry() {
        Decision<Recorded, ReplicaReply> decision = write("v", SOON);
        assertEquals(SOON, lane.row("k").expiresAt());
        assertEquals(
                List.of(new ReplicaNotice.KeyWillExpire(0, SOON)),
                TestLane.notices(decision.afterDurable()),
                "somebody purges it");
        assertEquals(1, lane.replica().liveKeyCounts().total());
    }

    @Test
    void settingAnExpiryKeepsTheValue() {
        write("v", Lifetime.PLAIN);
        write(null, SOON);
        assertEquals(List.of(own(1), own(2)), dots());
        assertEquals(SOON, lane.row("k").expiresAt());
        write(null, LATER);
        assertEquals(List.of(own(1), own(3)), dots(), "it supersedes the expiry before");
        assertEquals(LATER, lane.row("k").expiresAt());
        write(null, Lifetime.ENDLESS);
        assertEquals(Expiry.NEVER, lane.row("k").expiresAt());
    }

    @Test
    void aPlainWriteRemovesTheExpiry() {
        write("v", Lifetime.PLAIN);
        write(null, SOON);
        write("new", Lifetime.PLAIN);
        assertEquals(List.of(own(3)), dots());
        assertEquals(Expiry.NEVER, lane.row("k").expiresAt());
    }

    @Test
    void aWriteCanKeepTheExpiryOfTheKey() {
        write("v", Lifetime.PLAIN);
        write(null, SOON);
        write("new", Lifetime.KEPT);
        assertEquals(SOON, lane.row("k").expiresAt());
        write(null, Lifetime.ENDLESS);
        write("newer", Lifetime.KEPT);
        assertNull(lane.row("k").siblings().getFirst().expiry());
        lane.handle(lane.delete("k", null));
        write("newest", Lifetime.KEPT);
        assertEquals(Expiry.NEVER, lane.row("k").expiresAt(), "there was none to keep");
    }

    /// A session is extended several times, each time before it expires. The last extension comes long after
    /// the original expiry.
    @Test
    void extendsAnExpiryRepeatedly() {
        write("v", SOON);
        for (int i = 1; i < 5; i++) {
            lane.wallClock(SOON + 600L * i - 700);
            write(null, SOON + 600L * i);
            assertEquals(SOON + 600L * i, lane.row("k").expiresAt());
        }
        write(null, Lifetime.ENDLESS);
        assertEquals(Expiry.NEVER, lane.row("k").expiresAt());
    }

    /// The hybrid time stays ahead for a while after the wall clock was ahead. It must not expire anything.
    @Test
    void aHybridTimeAheadOfTheClockDoesNotExpireValues() {
        lane.wallClock(TestLane.WALL + 3_600_000);
        lane.write("other", "v", null);
        lane.wallClock(TestLane.WALL);
        write("v", SOON);
        write(null, Lifetime.ENDLESS);
        assertEquals(Expiry.NEVER, lane.row("k").expiresAt());
    }

    @Test
    void doesNotKeepAnExpiryThatHasPassed() {
        write("v", SOON);
        lane.wallClock(SOON);
        write("new", Lifetime.KEPT);
        assertEquals(Expiry.NEVER, lane.row("k").expiresAt());
    }

    @Test
    void refusesToSetAnExpiryOnAMissingKey() {
        for (int i = 0; i < 2; i++) {
            Decision<Recorded, ReplicaReply> decision = write(null, SOON);
            assertEquals(
                    Refusal.NO_SUCH_KEY,
                    assertInstanceOf(
                                    ReplicaReply.Refused.class,
                                    TestLane.replies(decision.sendNow()).getFirst())
                            .reason());
            assertEquals(List.of(), decision.events());
            write("v", SOON);
            lane.wallClock(SOON);
        }
        assertFalse(lane.row("k").isAliveAt(SOON), "what has ended does not come back");
    }

    /// The read before the write has found a concurrent value.
    @Test
    void anExpiryAppliesToValuesOfOtherReplicas() {
        write("v", Lifetime.PLAIN);
        StoredObject theirs = peer.write("k", "theirs", null);
        lane.handle(lane.merge("k", theirs));
        StoredObject here = OneKey.execute(lane, new Mutation.Expire(SOON)).object();
        StoredObject both = new ObjectMerge(Safeguards.ALL).merge(here, theirs);
        assertEquals(2, both.visible(ConflictRule.SIBLINGS, TestLane.WALL).size());
        assertFalse(both.isAliveAt(SOON));
    }

    @Test
    void votesForAnExpiredKeyAndPurgesIt() {
        write("v", SOON);
        var vote = new ReplicaRequest.PurgeVote(lane.routing(), Key.of("k"), ObjectDigest.contentOf(lane.row("k")));
        assertFalse(voted(vote));
        lane.wallClock(SOON);
        assertTrue(voted(vote));
        lane.handle(new ReplicaRequest.Purge(lane.routing(), Key.of("k"), vote.digest()));
        assertEquals(StoredObject.ABSENT, lane.row("k"));
        assertEquals(0, lane.replica().liveKeyCounts().total());
        lane.restart(true);
        assertEquals(0, lane.replica().liveKeyCounts().total());
        assertNotNull(lane.write("k", "again", null));
    }

    private boolean voted(ReplicaRequest.PurgeVote vote) {
        return ((ReplicaReply.PurgeVoted)
                        TestLane.replies(lane.handle(vote).afterDurable()).getFirst())
                .agrees();
    }

    @Test
    void reportsAnExpiredKeyAsMissing() {
        write("v", SOON);
        assertTrue(existed(write("w", SOON)));
        lane.wallClock(SOON);
        assertFalse(existed(write("x", LATER)));
    }

    private static boolean existed(Decision<Recorded, ReplicaReply> decision) {
        return ((ReplicaReply.EventCreated)
                        TestLane.replies(decision.afterDurable()).getFirst())
                .result()
                .existed();
    }

    @Test
    void reportsAnExpiredKeyOnceWhenItIsPurged() {
        write("v", SOON);
        lane.requestsFrom(lane.self().node());
        var purge = new ReplicaRequest.Purge(lane.routing(), Key.of("k"), ObjectDigest.contentOf(lane.row("k")));
        assertEquals(List.of(), TestLane.notices(lane.handle(purge).afterDurable()));
        lane.wallClock(LATER);
        assertEquals(
                List.of(new ReplicaNotice.KeyExpired(Key.of("k"))),
                TestLane.notices(lane.handle(purge).afterDurable()));
        assertEquals(List.of(), TestLane.notices(lane.handle(purge).afterDurable()));
    }
}
