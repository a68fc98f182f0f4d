package io.murmur.leaderless.replica;

import static io.murmur.leaderless.replica.OneKey.beyond;
import static io.murmur.leaderless.replica.OneKey.refusal;
import static io.murmur.leaderless.replica.OneKey.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.encoding.hyperloglog.RedisForm;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.DropExpired;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAddition;
import io.murmur.leaderless.version.Dot;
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

    /// Adds an element until the next addition must combine all of them.
    private static void addUntilDue(TestLane at, String element) {
        while (at.row("k").siblings().size() < HyperLogLogAdd.COMBINE_INTERVAL - 1) {
            write(at, add(element));
        }
    }

    @Test
    void keepsAdditionsAsSiblingsUntilTheyAreMerged() {
        write(lane, add("x"));
        write(lane, add("y"));
        assertEquals(2, lane.row("k").siblings().size());
        assertEquals(of("x", "y"), seen(lane, TestLane.WALL));
        addUntilDue(lane, "y");
        OneKey.assertNeedsQuorum(lane, add("z"));
        var merged = OneKey.execute(lane, add("z"));
        assertEquals(1, lane.row("k").siblings().size());
        assertEquals(of("x", "y", "z"), seen(lane, TestLane.WALL));
        assertEquals(
                HyperLogLogAdd.COMBINE_INTERVAL, merged.applied().size(), "what it took the place of is accounted for");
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
        addUntilDue(peer, "y");
        var merged = OneKey.execute(peer, add("z"));
        write(lane, add("w"));
        lane.handle(lane.merge("k", merged.object(), merged.applied().toArray(Dot[]::new)));
        assertEquals(of("x", "y", "z", "w"), seen(lane, TestLane.WALL));
        assertEquals(2, lane.row("k").siblings().size());
        assertTrue(merged.applied().contains(theirs.applied().getFirst()));
    }

    @Test
    void reportsAllEventsThatAnAdditionDidNotCover() {
        write(peer, add("y"));
        StoredObject held = peer.row("k");
        assertEquals(held, beyond(peer, write(lane, add("x"))));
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
        OneKey.execute(lane, new DropExpired(SOON));
        assertEquals(of("new"), seen(lane, TestLane.WALL));
    }

    @Test
    void additionsDoNotCountAsSiblings() {
        for (int i = 0; i < 12; i++) {
            StoredObject added = write(new TestLane(0x10 + i), add("m" + i)).object();
            var decision = lane.handle(lane.merge("k", added));
            assertEquals(List.of(), TestLane.notices(decision.sendNow()));
        }
        assertEquals(12, lane.row("k").siblings().size());
        assertEquals(1, OneKey.execute(lane, add("last")).object().siblings().size());
    }
}
