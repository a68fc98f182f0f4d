package io.murmur.leaderless.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.leaderless.replica.ThreeNodes;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a write is never visible if only an outdated replica would accept it. [ThreeNodes] explains the notation.
class RefusedWriteTest {
    /// @param history ends with a write that `a` has missed
    /// @param read a read of the key, whose right reply is `right`
    record Case(String history, String write, String refusal, String read, String right) {}

    static Stream<Case> cases() {
        return Stream.of(
                new Case(
                        "a HINCRBY k f 1;cut a;b HINCRBYFLOAT k f 0.5",
                        "HINCRBY k f 8",
                        "NOT_A_NUMBER",
                        "HGET k f",
                        "1.5"),
                new Case(
                        "a SADD k x;cut a;b PEXPIREAT k @50;wait 100",
                        "PEXPIREAT k @900",
                        "NO_SUCH_KEY",
                        "SISMEMBER k x",
                        "0"),
                new Case("cut a;b SET k text", "SADD k x", "WRONG_TYPE", "TYPE k", "string"),
                new Case("cut a;b SADD k x", "PFADD k y", "WRONG_TYPE", "TYPE k", "set"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void isNeverStored(Case tried) {
        assertNeverStored(tried, new ThreeNodes("k", false, Safeguards.ALL));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void isNeverStoredByARun(Case tried) {
        assertNeverStored(tried, new ThreeNodes("k", false, Safeguards.ALL).withRuns());
    }

    private static void assertNeverStored(Case tried, ThreeNodes nodes) {
        nodes.run(tried.history() + ";join");
        var stored = nodes.objectAt("b");
        int write = nodes.submit("a " + tried.write());
        nodes.deliverUntil(ReplicaReply.Stored.class::isInstance);

        assertEquals(tried.right(), nodes.run("b " + tried.read()));
        assertEquals(tried.refusal(), nodes.replyTo(write));
        for (String node : List.of("a", "b", "c")) {
            assertEquals(stored, nodes.objectAt(node), node);
        }
    }

    /// The fraction is added after the increment was stored, but before its writer has an acknowledgement.
    @Test
    void isNotRefusedBecauseOfALaterWrite() {
        var nodes = new ThreeNodes("k", false, Safeguards.ALL);
        int write = nodes.submit("a HINCRBY k f 8");
        nodes.deliverUntil(ReplicaReply.Stored.class::isInstance);
        nodes.loseMessages();
        assertEquals("8.5", nodes.run("b HINCRBYFLOAT k f 0.5"));

        nodes.run("wait 250");
        assertEquals("8", nodes.replyTo(write));
        assertEquals("{f=8.5}", nodes.shown());
    }

    /// The `SET` follows the removal, but the first acknowledgement that `a` gets reports it.
    @Test
    void aVisibleRemovalIsNotRefused() {
        var nodes = new ThreeNodes("k", false, Safeguards.ALL);
        nodes.run("a SADD k x y");
        int removal = nodes.submit("a SREM k x");
        nodes.deliverUntil(message ->
                message instanceof ReplicaReply.Stored && nodes.objectAt("b").equals(nodes.objectAt("a")));
        nodes.loseMessages();

        assertEquals("0", nodes.run("cut a;b SISMEMBER k x"));
        assertEquals("no reply", nodes.replyTo(removal));
        nodes.run("b SET k text;join;wait 250");
        assertEquals(List.of("1", "text"), List.of(nodes.replyTo(removal), nodes.shown()));
    }

    /// `c` has missed the set, so its `HSET` is refused. If it were visible for a moment, it would refuse the `SADD`.
    @Test
    void doesNotCauseTheRefusalOfAnotherWrite() {
        var nodes = new ThreeNodes("k", false, Safeguards.ALL);
        nodes.run("cut c;a SADD k x y;cut a");
        int other = nodes.submit("c HSET k f 1");
        nodes.deliverUntil(message -> message instanceof ReplicaReply.Stored(_, var beyond) && beyond.isKnown());
        nodes.loseMessages();

        assertEquals("0", nodes.run("cut c;a SADD k x"));
        nodes.run("join;wait 250;heal");
        assertEquals(List.of("WRONG_TYPE", "{x y}"), List.of(nodes.replyTo(other), nodes.shown()));
    }

    @Test
    void readingFirstCostsARoundTripExceptForWritesThatReplaceTheKey() {
        var nodes = new ThreeNodes("k", false, Safeguards.ALL);
        assertEquals(1, nodes.roundTripsOf("a SET k 1"));
        assertEquals(2, nodes.roundTripsOf("a INCRBY k 1"));
        assertEquals(1, nodes.roundTripsOf("a DEL k"));
    }

    @Test
    void aWriteThatAwaitsNoOtherReplicaReadsNone() {
        var nodes = new ThreeNodes("k", false, Safeguards.ALL);
        int write = nodes.submit("a INCRBY k 1", 1);
        assertInstanceOf(ReplicaRequest.CreateEvent.class, nodes.underWay().getFirst());
        nodes.run("");
        assertEquals("1", nodes.replyTo(write));

        var passive = new ThreeNodes("passive:k", false, Safeguards.ALL);
        passive.submit("a SADD k x");
        assertInstanceOf(ReplicaRequest.CreateEvent.class, passive.underWay().getFirst());
    }

    /// In the second history, `b` lacks an increment.
    @ParameterizedTest
    @ValueSource(strings = {"a INCRBY k 3;a INCRBY k 4", "a INCRBY k 3;cut b;a INCRBY k 4;join"})
    void staysInRunsIfTheLocalReplicaKnowsAllThatTheQuorumDoes(String history) {
        var nodes = new ThreeNodes("k", false, Safeguards.ALL).withRuns();
        nodes.run(history);

        int write = nodes.submit("a INCRBY k 1");
        nodes.deliverUntil(RunRequest.CreateEvents.class::isInstance);

        assertEquals(1, nodes.underWay().size());
        nodes.deliverUntil(ReplicaRequest.class::isInstance);
        assertEquals("8", nodes.replyTo(write));
        assertEquals("8", nodes.shown());
    }

    @Test
    void leavesItsRunIfAnotherReplicaKnowsMore() {
        var nodes = new ThreeNodes("k", false, Safeguards.ALL).withRuns();

        assertEquals("8", nodes.run("a INCRBY k 3;cut a;b INCRBY k 4;join;a INCRBY k 1"));
    }

    @Test
    void isNotExecutedIfTheReadOfItsRunGetsNoReply() {
        var nodes = new ThreeNodes("k", false, Safeguards.ALL).withRuns();
        nodes.run("a INCRBY k 3;cut a");

        int write = nodes.submit("a INCRBY k 1");
        nodes.run("wait 500;wait 600");

        assertEquals("TRY_AGAIN", nodes.replyTo(write));
        assertEquals("3", nodes.shown());
    }
}
