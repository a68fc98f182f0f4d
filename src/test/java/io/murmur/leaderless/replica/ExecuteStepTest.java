package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.counter.CounterView;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests how a lane stores the effects of a program, with a runner whose effects the test chooses.
class ExecuteStepTest {

    private static final Key A = Key.of("a");
    private static final Key B = Key.of("b");

    private final ScriptedRunner runner = new ScriptedRunner();
    private TestLane lane = laneWith(Safeguards.ALL);

    private static final class ScriptedRunner implements CommandRunner {
        private Consumer<Keys> effects = keys -> keys.declared().forEach(key -> keys.apply(key, new CounterAdd(1)));
        private int runsMax = Integer.MAX_VALUE;
        private int runs;

        @Override
        public void beginBatch() {}

        @Override
        public boolean isBatchFull() {
            return runs >= runsMax;
        }

        @Override
        public Value run(Value program, Keys keys, Now now) {
            runs++;
            effects.accept(keys);
            return program;
        }
    }

    @Test
    void storesAllKeysInOneDecisionAndRepliesOnlyWhenItIsDurable() {
        var decision = lane.handle(program("a", "b"));

        assertEquals(List.of(), TestLane.replies(decision.sendNow()));
        assertEquals(
                Set.of(
                        new ExecutedKey(A, lane.row("a"), List.of(dot(1)), VersionVector.EMPTY),
                        new ExecutedKey(B, lane.row("b"), List.of(dot(2)), VersionVector.EMPTY)),
                Set.copyOf(executedIn(decision).keys()));
    }

    @Test
    void accountsForDotsThatTheSameProgramHasSuperseded() {
        runner.effects = keys -> Stream.of(new CounterAdd(1), new Mutation.Delete(), new CounterAdd(5))
                .forEach(mutation -> keys.apply(A, mutation));
        var executed = executedIn(lane.handle(program("a")));
        lane.restart(true);

        assertEquals(5, numberIn("a"));
        assertEquals(
                List.of(dot(1), dot(2), dot(3)),
                executed.keys().getFirst().applied().stream().sorted().toList());
        assertTrue(lane.replica().clock().withoutGaps().covers(dot(3)));
    }

    @Test
    void seesEarlierRequestsOfItsBatch() {
        lane.handle(lane.set("a", "10", null), program("a"), program("a"));
        assertEquals(12, numberIn("a"));
    }

    @Test
    void programWithoutEffectsWaitsForWritesThatItHasRead() {
        runner.effects = _ -> {};
        var decision = lane.handle(lane.set("a", "10", null), program("a"));

        ExecutedKey key = executedIn(decision).keys().getFirst();
        assertFalse(key.isChanged());
        assertEquals(lane.row("a"), key.object());
    }

    @Test
    void storesNothingOfARefusedOrAbortedProgram() {
        lane.write("b", "text", null);
        assertRefused(Refusal.NOT_A_NUMBER, lane.handle(program("a", "b")));

        runner.effects = keys -> {
            keys.apply(A, new CounterAdd(1));
            keys.discardChanges();
        };
        assertEquals(List.of(), lane.handle(program("a")).events());
        assertTrue(lane.write("a", "v", null).holds(dot(2)), "no counter is skipped");
    }

    @Test
    void limitsOnlyTheFinalSizeOfACollection() {
        runner.effects = keys -> keys.apply(A, members("1", "2", "3", "4", "5", "6"));
        lane.handle(program("a"));
        runner.effects = keys -> keys.apply(A, members("7"));
        assertRefused(Refusal.TOO_MANY_ELEMENTS, lane.handle(program("a")));

        runner.effects =
                runner.effects.andThen(keys -> keys.apply(A, new RemoveElements(KeyType.SET, List.of(Value.of("1")))));
        lane.handle(program("a"));
        assertEquals(
                Set.copyOf(members("2", "3", "4", "5", "6", "7").names()),
                CollectionView.namesOf(lane.row("a"), TestLane.WALL));
    }

    private static PutElements members(String... names) {
        return new PutElements(
                KeyType.SET,
                Stream.of(names)
                        .map(name -> new PutElements.Entry(Value.of(name), null))
                        .toList());
    }

    @Test
    void acceptsOnlyRemovalsOnAFullDisk() {
        Set<Refusal> full = Set.of(Refusal.DISK_FULL);
        assertRefused(Refusal.DISK_FULL, lane.decideWhile(full, true, program("a")));

        runner.effects = keys -> keys.apply(B, new Mutation.Delete());
        assertTrue(executedIn(lane.decideWhile(full, true, program("b")))
                .keys()
                .getFirst()
                .isChanged());
        assertRefused(Refusal.DISK_FULL, lane.decideWhile(full, false, program("b")));
    }

    @Test
    void runsNothingWhileReplicaMayNotCreateEvents() {
        assertRefused(Refusal.BOOTSTRAPPING, lane.decide(Refusal.BOOTSTRAPPING, program("a")));
        assertRefused(Refusal.CLOCK_AHEAD, lane.decide(Refusal.CLOCK_AHEAD, program("a")));
        assertInstanceOf(ReplicaReply.Refused.class, onlyReplyOf(lane.handle(program("a", "reserved:b"))));
        var stale = new ReplicaRequest.Execute(
                new Routing(1, 0, TestLane.EPOCH - 1), List.of(A), Value.EMPTY, lane.operation(), true);
        assertInstanceOf(ReplicaReply.StaleEpoch.class, onlyReplyOf(lane.handle(stale)));

        assertEquals(0, runner.runs);
    }

    @Test
    void postponesProgramsButNoPlainWritesOfAFullBatch() {
        runner.runsMax = 1;
        ReplicaRequest.Execute second = program("a");
        var decision = lane.handle(program("a"), second, lane.set("b", "7", null));

        assertTrue(TestLane.replies(decision.sendNow())
                .contains(new ReplicaReply.Postponed(second.routing().correlation())));
        assertEquals(1, numberIn("a"));
        assertEquals(7, numberIn("b"));

        runner.runsMax = 2;
        lane.handle(second);
        assertEquals(2, numberIn("a"));
    }

    @Test
    void executesDuplicateOnceEvenAfterARestart() {
        assertEquals(1, numberAfterDuplicates(Safeguards.ALL));
        assertEquals(3, numberAfterDuplicates(Safeguards.without(Safeguard.EXECUTE_ONCE)));
    }

    private @Nullable Long numberAfterDuplicates(Safeguards safeguards) {
        lane = laneWith(safeguards);
        ReplicaRequest.Execute program = program("a");
        lane.handle(program, program);
        lane.restart(false);
        lane.handle(program);
        return numberIn("a");
    }

    private TestLane laneWith(Safeguards safeguards) {
        var created = new TestLane(0xA, safeguards);
        created.executeWith(runner);
        return created;
    }

    private ReplicaRequest.Execute program(String... keys) {
        return new ReplicaRequest.Execute(
                lane.routing(), Stream.of(keys).map(Key::of).toList(), Value.of("program"), lane.operation(), true);
    }

    private Dot dot(long counter) {
        return new Dot(lane.self(), counter);
    }

    private @Nullable Long numberIn(String key) {
        return CounterView.visibleNumber(lane.row(key), ConflictRule.SIBLINGS, TestLane.WALL);
    }

    private static ReplicaReply.Executed executedIn(Decision<Recorded, ReplicaReply> decision) {
        return assertInstanceOf(
                ReplicaReply.Executed.class,
                TestLane.replies(decision.afterDurable()).getLast());
    }

    private static void assertRefused(Refusal reason, Decision<Recorded, ReplicaReply> decision) {
        assertEquals(
                reason,
                assertInstanceOf(ReplicaReply.Refused.class, onlyReplyOf(decision))
                        .reason());
    }

    private static ReplicaReply onlyReplyOf(Decision<Recorded, ReplicaReply> decision) {
        assertEquals(List.of(), decision.events());
        return TestLane.replies(decision.sendNow().isEmpty() ? decision.afterDurable() : decision.sendNow())
                .getFirst();
    }
}
