package io.murmur.leaderless.replica;

import static io.murmur.leaderless.replica.OneKey.beyond;
import static io.murmur.leaderless.replica.OneKey.createEvent;
import static io.murmur.leaderless.replica.OneKey.refusal;
import static io.murmur.leaderless.replica.OneKey.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.encoding.hyperloglog.RedisForm;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAddition;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Additions to HyperLogLogs at one replica.
class LaneHyperLogLogTest {

    private static final long SOON = TestLane.WALL + 100;
    private static final long LATER = TestLane.WALL + 10_000;

    private final TestLane lane = new TestLane(0xA);
    private final TestLane peer = new TestLane(0xB);

    private static HyperLogLog of(String... elements) {
        return HyperLogLog.ofElements(Stream.of(elements)
                .map(element -> element.getBytes(StandardCharsets.UTF_8))
                .toList());
    }

    private static Mutation add(String... elements) {
        return new HyperLogLogAdd(of(elements));
    }

    private static HyperLogLog seen(TestLane at, long wallMillis) {
        return HyperLogLogAddition.in(at.row("k"), wallMillis);
    }

    @Test
    void keepsAdditionsAsSiblingsUntilTheyAreMerged() {
        write(lane, add("x"));
        write(lane, add("y"));
        assertEquals(2, lane.row("k").siblings().size());
        assertEquals(of("x", "y"), seen(lane, TestLane.WALL));
        var merged = write(lane, add("z"), Attempt.SUPERSEDE);
        assertEquals(1, lane.row("k").siblings().size());
        assertEquals(of("x", "y", "z"), seen(lane, TestLane.WALL));
        assertEquals(3, merged.applied().size(), "what it took the place of is accounted for");
    }

    /// Only the other replica knows of the delete when the addition is made.
    @Test
    void anAdditionDoesNotRestoreElementsDeletedElsewhere() {
        var first = write(lane, add("old"));
        beyond(peer, first);
        peer.handle(peer.delete("k", null));
        var second = write(lane, add("new"));
        StoredObject known = beyond(peer, second);
        assertEquals(of("new"), seen(peer, TestLane.WALL));
        lane.handle(lane.merge("k", known));
        assertEquals(of("new"), seen(lane, TestLane.WALL));
        write(lane, add("new"), Attempt.SUPERSEDE);
        assertEquals(of("new"), seen(lane, TestLane.WALL));
    }

    @Test
    void mergingAtOnceWouldRestoreDeletedElements() {
        TestLane withoutSafeguard = new TestLane(0xC, Safeguards.without(Safeguard.COMBINE_HYPERLOGLOG_AFTER_QUORUM));
        beyond(peer, write(withoutSafeguard, add("old")));
        peer.handle(peer.delete("k", null));
        beyond(peer, write(withoutSafeguard, add("new")));
        assertEquals(of("old", "new"), seen(peer, TestLane.WALL));
    }

    @Test
    void mergingKeepsConcurrentAdditions() {
        var mine = write(lane, add("x"));
        var theirs = write(peer, add("y"));
        beyond(peer, mine);
        var merged = write(peer, add("z"), Attempt.SUPERSEDE);
        write(lane, add("w"));
        lane.handle(lane.merge("k", merged.object(), merged.applied().toArray(Dot[]::new)));
        assertEquals(of("x", "y", "z", "w"), seen(lane, TestLane.WALL));
        assertEquals(2, lane.row("k").siblings().size());
        assertTrue(merged.applied().contains(theirs.applied().getFirst()));
    }

    @Test
    void reportsAllEventsThatAnAdditionDidNotCover() {
        write(peer, add("y"));
        assertEquals(
                peer.row("k").past().context().size() + 1,
                beyond(peer, write(lane, add("x"))).context().size());
        assertEquals(StoredObject.ABSENT, beyond(lane, write(peer, add("z"))), "it knows no more than that");
    }

    @Test
    void refusesTheWrongType() {
        lane.write("k", "v", null);
        assertEquals(Refusal.WRONG_TYPE, refusal(lane, add("x")));
        lane.handle(lane.delete("k", null));
        write(lane, new CounterAdd(1));
        assertEquals(Refusal.WRONG_TYPE, refusal(lane, add("x")));
        lane.handle(lane.delete("k", null));
        write(lane, add("x"));
        assertEquals(Refusal.NOT_A_NUMBER, refusal(lane, new CounterAdd(1)));
        var put = new PutElements(KeyType.SET, List.of(new PutElements.Entry(Value.of("m"), null)));
        assertEquals(Refusal.WRONG_TYPE, refusal(lane, put));
    }

    @Test
    void readsAsAStringAndCanBeCreatedFromOne() {
        Value held = Value.ofOwned(RedisForm.write(of("x")));
        write(lane, Mutation.set(held));
        write(lane, add("y"));
        StoredObject row = lane.row("k");
        assertEquals(KeyType.STRING, row.typeAt(ConflictRule.SIBLINGS, TestLane.WALL));
        List<Sibling> visible = row.visible(ConflictRule.SIBLINGS, TestLane.WALL);
        assertEquals(1, visible.size());
        assertEquals(
                Value.ofOwned(RedisForm.write(of("x", "y"))), visible.getFirst().value());
        lane.handle(lane.delete("k", null));
        assertEquals(List.of(), lane.row("k").visible(ConflictRule.SIBLINGS, TestLane.WALL));
        write(lane, add("z"));
        assertEquals(
                Value.ofOwned(RedisForm.write(of("z"))),
                lane.row("k")
                        .visible(ConflictRule.SIBLINGS, TestLane.WALL)
                        .getFirst()
                        .value());
    }

    @Test
    void additionsExpireWithTheirKey() {
        write(lane, add("x"));
        write(lane, new Mutation.Expire(SOON));
        write(lane, add("y"));
        assertEquals(of("x", "y"), seen(lane, SOON - 1));
        assertEquals(HyperLogLog.EMPTY, seen(lane, SOON));
        write(lane, new Mutation.Expire(Lifetime.ENDLESS));
        assertEquals(of("x", "y"), seen(lane, LATER));
    }

    @Test
    void keepsExpiredAdditionsUntilOtherReplicasWereAsked() {
        write(lane, add("old"));
        write(lane, new Mutation.Expire(SOON));
        lane.wallClock(SOON);
        write(lane, add("new"));
        assertEquals(of("new"), seen(lane, SOON));
        assertEquals(of("old", "new"), seen(lane, TestLane.WALL), "another replica may know that it does not end");
        write(lane, add("new"), Attempt.SUPERSEDE);
        assertEquals(of("new"), seen(lane, TestLane.WALL));
    }

    @Test
    void revertsOnlyItsOwnAddition() {
        write(lane, add("x"));
        var put = new ReplicaRequest.CreateEvent(
                lane.routing(), Key.of("k"), add("y"), null, lane.operation(), Attempt.FIRST);
        lane.handle(put);
        lane.handle(new ReplicaRequest.CreateEvent(
                lane.routing(), Key.of("k"), add("y"), null, put.operation(), Attempt.REVERT));
        assertEquals(of("x"), seen(lane, TestLane.WALL));
        assertEquals(2, lane.row("k").siblings().size(), "x, and that something was taken back");
        write(lane, add("z"));
        assertEquals(2, lane.row("k").siblings().size());
    }

    @Test
    void additionsDoNotCountAsSiblings() {
        for (int i = 0; i < 12; i++) {
            write(lane, add("m" + i));
        }
        assertEquals(
                0,
                TestLane.notices(createEvent(lane, add("last"), Attempt.FIRST).sendNow())
                        .size());
    }
}
