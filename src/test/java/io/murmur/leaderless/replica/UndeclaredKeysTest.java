package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.leaderless.execution.ProgramResult;
import io.murmur.leaderless.execution.TestRunners;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how a replica executes a script that declares `{t}`, and uses other keys.
class UndeclaredKeysTest {
    private static final Key DECLARED = Key.of("{t}");
    private static final RowLimits SMALL = new RowLimits(1, 16, 0);

    private RowLane lane = new RowLane(1, SMALL, Safeguards.ALL);
    private long sequence;

    @Test
    void aTrialHasNoEffectAndFindsNamesThatDependOnOtherKeys() {
        lane.run("SET {t}1 {t}2");
        lane.run("SET {t}2 {t}3");
        var before = Map.copyOf(lane.objects);
        String script =
                "redis.call('incr', KEYS[1]) return redis.call('incr', redis.call('get', redis.call('get', '{t}1')))";

        List<Key> found = neededKeys(run(script, List.of(), null));

        assertEquals(Stream.of("{t}1", "{t}2", "{t}3").map(Key::of).toList(), found);
        assertEquals(before, lane.objects);
        assertEquals(Reply.number(1), replyOf(run(script, found, null)));
        assertEquals(Reply.number(2), lane.run("INCR {t}"));
        assertEquals(Reply.number(2), lane.run("INCR {t}3"));
    }

    @Test
    void oneTrialFindsAllKeysOfALoopUpToTheLimit() {
        String script = "for i = 1, 2000 do redis.call('exists', '{t}' .. i) end";

        assertEquals(2_000, neededKeys(run(script, List.of(), null)).size());
        assertFails(
                "TOOLARGE",
                "too many",
                run(
                        "for i = 0, 10 do local k = {} for j = 1, 1000 do k[j] = '{t}' .. i * 1000 + j end"
                                + " redis.call('exists', unpack(k)) end",
                        List.of(),
                        null));
    }

    @Test
    void aReplicaWithAllEventsOfTheQuorumNeedsNoTrial() {
        RowLane other = new RowLane(2, SMALL, Safeguards.ALL);
        other.run("SET {t}1 41");
        var held = assertInstanceOf(
                ReplicaReply.ClockHeld.class, other.handle(new ReplicaRequest.ReadClock(RowLane.ROUTING)));
        String script = "return redis.call('incr', '{t}1')";

        assertEquals(List.of(Key.of("{t}1")), neededKeys(run(script, List.of(), held.clock())));
        lane.mergeFrom(other, Key.of("{t}1"));
        var executed = assertInstanceOf(ReplicaReply.Executed.class, run(script, List.of(), held.clock()));

        assertEquals(Reply.number(42), replyOf(executed));
        assertEquals(
                List.of(Key.of("{t}1")),
                executed.keys().stream()
                        .filter(ExecutedKey::isChanged)
                        .map(ExecutedKey::key)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKeyThatWasNotReadIsNotUsed(boolean isOn) {
        lane = new RowLane(1, SMALL, isOn ? Safeguards.ALL : Safeguards.without(Safeguard.READ_UNDECLARED_KEYS));

        assertEquals(
                isOn, run("return redis.call('setnx', '{t}1', 1)", List.of(), null) instanceof ReplicaReply.NeedsKeys);
    }

    @Test
    void aLargeCollectionIsReadAndChangedInItsRows() {
        lane.run("SADD {t}1 a b c");
        String script =
                "redis.call('srem', '{t}1', 'a') redis.call('sadd', '{t}1', 'd', 'e') return redis.call('scard',"
                        + " '{t}1')";

        assertEquals(List.of(Key.of("{t}1")), neededKeys(run(script, List.of(), null)));
        assertEquals(Reply.number(3), lane.run("SCARD {t}1"));
        var executed = assertInstanceOf(ReplicaReply.Executed.class, run(script, List.of(), new PartitionClock()));

        assertEquals(Reply.number(4), replyOf(executed));
        assertEquals(Reply.number(4), lane.run("SCARD {t}1"));
        assertEquals(
                1,
                executed.keys().stream()
                        .filter(key -> key.rows() != null && key.rows().written() != null)
                        .count());
    }

    @Test
    void aKeyOfAnotherSlotUndoesTheScript() {
        assertFails(
                "CROSSSLOT",
                "another slot",
                run("redis.call('incr', '{t}1') redis.pcall('get', '{u}1')", List.of(), new PartitionClock()));
        assertTrue(lane.objects.isEmpty());
    }

    @Test
    void keysMustBeDeclaredUntilAllMembersAreUpgraded() {
        lane.features = feature -> feature != Feature.UNDECLARED_KEYS;

        assertFails("CROSSSLOT", "was not declared", run("redis.call('get', '{t}1')", List.of(), new PartitionClock()));
    }

    private @Nullable ReplicaReply run(String script, List<Key> read, @Nullable PartitionClock quorumEvents) {
        List<Key> keys = new ArrayList<>(read);
        keys.addFirst(DECLARED);
        Value program = TestRunners.programOf(List.of(Request.of("EVAL", script, "1", "{t}")))
                .encode();
        return lane.handle(new ReplicaRequest.Execute(
                RowLane.ROUTING, keys, program, new OperationId(9, ++sequence), true, quorumEvents, false, false));
    }

    private static List<Key> neededKeys(@Nullable ReplicaReply reply) {
        return assertInstanceOf(ReplicaReply.NeedsKeys.class, reply).keys();
    }

    private static Reply replyOf(@Nullable ReplicaReply reply) {
        return ProgramResult.decode(
                        assertInstanceOf(ReplicaReply.Executed.class, reply).result())
                .reply();
    }

    private static void assertFails(String code, String part, @Nullable ReplicaReply reply) {
        var failure = assertInstanceOf(Reply.Failure.class, replyOf(reply));
        assertTrue(failure.code().equals(code) && failure.message().contains(part), failure::toString);
    }
}
