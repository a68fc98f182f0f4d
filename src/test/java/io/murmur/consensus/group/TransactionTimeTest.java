package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.Moment;
import io.murmur.consensus.group.message.TimedVote;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A participant prepares at once only if its results hold for every time up to the deadline.
final class TransactionTimeTest {

    private static final TransactionId ID = new TransactionId(new NodeId(7), 0, 1, 1);
    private static final TransactionHeader HEADER =
            new TransactionHeader(ID, CommitProtocol.TWO_PHASE, List.of(new GroupId(1)));

    private final List<TestGroup> all = TestGroup.three(Safeguards.ALL);
    private final TestGroup leader = all.getFirst();
    private final long deadline = leader.wallMillis + 1_000;

    @BeforeEach
    void write() {
        leader.lead(all.get(1), all.get(2));
        List.of(
                        "SET soon 1 PX 1000",
                        "SET later 1 PX 1001",
                        "HSETEX hash PX 500 FIELDS 1 f v",
                        "HSET hash g v",
                        "HSET plain f v")
                .forEach(command -> leader.ask(partOf(command), all));
    }

    private static GroupOperation.Transaction partOf(String command) {
        return new GroupOperation.Transaction(List.of(Request.of(command.split(" ", -1))), List.of());
    }

    private TimedVote prepare(String command) {
        return TimedVote.of(leader.ask(new TransactionStep.Prepare(HEADER, false, partOf(command), deadline), all));
    }

    @ParameterizedTest
    @CsvSource({
        "INCR new, true",
        "INCR later, true",
        "PERSIST later, true",
        "HINCRBY plain n 1, true",
        "PEXPIREAT plain 2000000, true",
        "INCR soon, false",
        "HLEN hash, false",
        "PEXPIREAT plain 1000500, false",
        "EXPIRE plain 60, false",
        "PTTL later, false",
        "XADD stream * f v, false",
        "TIME, false"
    })
    void needsSecondRoundOnlyIfTheTimeMatters(String command, boolean isPrepared) {
        assertEquals(isPrepared, prepare(command).isPrepared());
        assertEquals(
                isPrepared ? TransactionStep.PREPARED : TransactionStep.ABORTED,
                leader.ask(new TransactionStep.Inquire(ID), all));
    }

    @Test
    void doesNotPrepareAfterTheDeadline() {
        leader.wallMillis = deadline + 1;
        assertFalse(prepare("INCR new").isPrepared());
    }

    /// The first run stops at the key that exists, so it does not lock the other one.
    @ParameterizedTest
    @CsvSource({"GET further, false", "SET further v, true"})
    void locksFurtherKeyOnlyIfItIsUnchanged(String between, boolean conflicts) {
        String command = "MSETNX soon 2 further 2";
        Moment locked = prepare(command).locked();
        leader.ask(partOf(between), all);
        assertEquals(
                conflicts ? TransactionStep.CONFLICT : Reply.array(Reply.number(1)),
                leader.ask(new TransactionStep.PrepareAt(ID, locked.withWallMillis(deadline), partOf(command)), all));
    }
}
