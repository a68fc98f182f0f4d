package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.execution.TestRunners;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the writes of a fallback node to keys that it has handed off in an earlier outage.
class FallbackWriteTest {
    private static final Key KEY = Key.of("sloppy:k");
    private static final RowLimits ROWS = new RowLimits(2, 64, 1_000);

    private static final ReplicaReply REFUSED = new ReplicaReply.Refused(1, Refusal.NOT_AN_OWNER);

    private final RowLane replica = new RowLane(1, ROWS, Safeguards.ALL);
    private RowLane fallback = new RowLane(RowLane.FALLBACK, ROWS, Safeguards.ALL);
    private long operations;

    @ParameterizedTest
    @ValueSource(strings = {"APPEND sloppy:k second", "SET sloppy:k second NX", "GETSET sloppy:k second"})
    void keepsWhatItHasHandedOffAsASibling(String command) {
        assertEquals(List.of("first", "second"), valuesAfterSecondOutage(command));
    }

    @Test
    void destroysWhatItHasHandedOffWithoutTheSafeguard() {
        fallback = new RowLane(RowLane.FALLBACK, ROWS, Safeguards.without(Safeguard.REFUSE_HANDED_OFF_KEY));
        assertEquals(List.of("second"), valuesAfterSecondOutage("APPEND sloppy:k second"));
    }

    private List<String> valuesAfterSecondOutage(String command) {
        fallback.run("SET sloppy:k first");
        handOff(KEY);
        fallback.run(command);
        handOff(KEY);
        return valuesAtReplica();
    }

    @ParameterizedTest
    @ValueSource(strings = {"APPEND sloppy:k second", "SET sloppy:k second NX", "INCR sloppy:k"})
    void refusesDuringAnUpgrade(String command) {
        fallback.features = feature -> feature != Feature.WRITER_GENERATIONS;
        fallback.run("SET sloppy:k first");
        handOff(KEY);

        assertEquals(REFUSED, fallback.handle(program(command)));
    }

    @Test
    void keepsItsWriterForPlainWritesAndOtherKeys() {
        fallback.handle(write(Mutation.set(Value.of("first")), Attempt.FIRST, ++operations));
        handOff(KEY);
        fallback.run("INCR sloppy:other");
        fallback.handle(write(Mutation.set(Value.of("second")), Attempt.FIRST, ++operations));
        handOff(KEY);

        assertEquals(List.of("second"), valuesAtReplica());
        assertEquals(1, replica.object(0, KEY).context().size());
    }

    @Test
    void countsInEachOutageUntilTheContextHasReachedItsBound() {
        int writers = 1 + FallbackWriters.PER_PARTITION_MAX;
        for (int outage = 0; outage < writers; outage++) {
            for (int i = 0; i < 2; i++) {
                assertInstanceOf(
                        ReplicaReply.EventCreated.class,
                        fallback.handle(write(new CounterAdd(1), Attempt.FIRST, ++operations)));
            }
            handOff(KEY);
        }

        assertEquals(REFUSED, fallback.handle(program("INCR sloppy:k")));
        assertEquals(writers, replica.object(0, KEY).context().size());
        assertEquals(new Reply.Int(2 * writers + 1), replica.run("INCR sloppy:k"));
    }

    @Test
    void addsToALargeCollectionThatItHasHandedOffInPart() {
        Key row = fillAndHandOffOneRow();

        fallback.run("HINCRBY sloppy:k c 1");
        assertEquals(REFUSED, fallback.handle(program("DEL sloppy:k")), "it would delete the row unseen");
        replica.mergeFrom(fallback, KEY);
        replica.mergeFrom(fallback, row);

        assertEquals(new Reply.Int(6), replica.run("HINCRBY sloppy:k c 0"));
    }

    private Key fillAndHandOffOneRow() {
        fallback.run("HSET sloppy:k a 1 b 1");
        fallback.run("HINCRBY sloppy:k c 5");
        Key row = ElementRows.keyOf(KEY, Value.of("c"));
        assertTrue(fallback.object(0, row).isKnown());
        replica.mergeFrom(fallback, KEY);
        handOff(row);
        return row;
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void keepsItsWriterAndItsHandoffsAcrossRestarts(boolean hasSnapshot, boolean isClean) {
        TestLane lane = TestLane.ofSubstitute(0xF, Safeguards.ALL);
        Dot first = incrementAndRelease(lane);
        restart(lane, hasSnapshot, isClean);
        Dot second = increment(lane);
        restart(lane, hasSnapshot, isClean);
        Dot third = incrementAndRelease(lane);
        restart(lane, hasSnapshot, isClean);

        assertEquals(new Dot(first.actor().inGeneration(1), 1), second);
        assertEquals(second.actor(), third.actor());
        assertTrue(third.counter() > second.counter());
        assertEquals(new Dot(first.actor().inGeneration(2), 1), increment(lane));

        lane.restartOn(lane.disk(), 2, false);
        assertEquals(lane.self(), increment(lane).actor(), "a new incarnation starts again");
    }

    @Test
    void stopsIfAnotherNodeHasAnEventOfALaterWriter() {
        TestLane lane = TestLane.ofSubstitute(0xF, Safeguards.ALL);
        incrementAndRelease(lane);
        var oldCopy = new TestLane.Disk(List.of(), new ArrayList<>(lane.disk().journal()), new TreeMap<>());
        Dot later = increment(lane);
        StoredObject object = lane.row("sloppy:k");
        lane.restartOn(oldCopy, lane.self().incarnation(), true);

        assertEquals(
                List.of(new ReplicaNotice.RolledBack(0, later)),
                TestLane.notices(lane.handle(lane.merge("sloppy:k", object)).sendNow()));
    }

    @Test
    void letsNoneOfItsWritersBeDeclaredVoid() {
        TestLane lane = TestLane.ofSubstitute(0xF, Safeguards.ALL);
        Dot first = incrementAndRelease(lane);
        incrementAndRelease(lane);

        var vote = new ReplicaRequest.VoidVote(lane.routing(), first.actor(), 2, PartitionClock.LAST_COUNTER);
        assertFalse(assertInstanceOf(
                        ReplicaReply.PurgeVoted.class,
                        TestLane.replies(lane.handle(vote).afterDurable()).getFirst())
                .agrees());
    }

    @Test
    void agreesToAPurgeOnlyWhenItHasHandedOffTheKey() {
        var vote = new ReplicaRequest.PurgeVote(RowLane.ROUTING, KEY, 1);
        fallback.run("SET sloppy:k first");
        assertEquals(new ReplicaReply.PurgeVoted(1, false, ClusterState.UNKNOWN), fallback.handle(vote));
        handOff(KEY);
        assertEquals(new ReplicaReply.PurgeVoted(1, true, ClusterState.UNKNOWN), fallback.handle(vote));
    }

    private static void restart(TestLane lane, boolean hasSnapshot, boolean isClean) {
        if (hasSnapshot) {
            lane.snapshot();
        }
        lane.restart(isClean);
    }

    private static Dot increment(TestLane lane) {
        var decision = lane.handle(new ReplicaRequest.CreateEvent(
                lane.routing(), KEY, new CounterAdd(1), null, lane.operation(), Attempt.FIRST));
        return assertInstanceOf(
                        ReplicaReply.EventCreated.class,
                        TestLane.replies(decision.afterDurable()).getFirst())
                .applied()
                .getFirst();
    }

    private static Dot incrementAndRelease(TestLane lane) {
        Dot event = increment(lane);
        lane.handle(new ReplicaRequest.Release(lane.routing(), KEY, ObjectDigest.contentOf(lane.row("sloppy:k"))));
        return event;
    }

    private static ReplicaRequest.CreateEvent write(Mutation mutation, Attempt attempt, long operation) {
        return new ReplicaRequest.CreateEvent(
                RowLane.ROUTING, KEY, mutation, null, new OperationId(99, operation), attempt);
    }

    private ReplicaRequest.Execute program(String command) {
        List<Request> commands = List.of(Request.of(command.split(" ", -1)));
        return new ReplicaRequest.Execute(
                RowLane.ROUTING,
                TestRunners.keysOf(commands),
                TestRunners.programOf(commands).encode(),
                new OperationId(99, ++operations),
                false);
    }

    private void handOff(Key key) {
        replica.mergeFrom(fallback, key);
        fallback.release(key);
        assertEquals(StoredObject.ABSENT, fallback.object(0, key));
    }

    private List<String> valuesAtReplica() {
        return replica.object(0, KEY).siblings().stream()
                .map(sibling ->
                        new String(Objects.requireNonNull(sibling.value()).bytes(), StandardCharsets.UTF_8))
                .sorted()
                .toList();
    }
}
