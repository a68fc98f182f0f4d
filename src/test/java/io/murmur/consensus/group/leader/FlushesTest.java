package io.murmur.consensus.group.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.TestGroup;
import io.murmur.consensus.group.message.FlushStep;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.Moment;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.engine.Engine;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The steps of a flush at one leader, with other commands between them.
final class FlushesTest {

    private static final TransactionId ID = new TransactionId(new NodeId(7), 0, 1, 1);
    private static final TransactionStep LOCK = new TransactionStep.Lock(
            new TransactionHeader(ID, CommitProtocol.THREE_PHASE, List.of(new GroupId(1))),
            false,
            List.of(),
            List.of(Key.of("old")),
            true);

    private final List<TestGroup> all = TestGroup.three(Safeguards.ALL);
    private TestGroup leader = all.getFirst();
    private long token;

    @BeforeEach
    void begin() {
        leader.lead(all.get(1), all.get(2));
        run("RPUSH", "old", "a");
        token = ((Reply.Int) step(FlushStep.Kind.BEGIN, 1)).value();
    }

    private Reply run(String... command) {
        return leader.ask(new GroupOperation.Command(Request.of(command)), all);
    }

    private Reply step(FlushStep.Kind kind, long argument) {
        return leader.ask(new FlushStep(kind, token, argument), all);
    }

    private void deletePages(long fromHash) {
        List<Reply> page = ((Reply.Array) step(FlushStep.Kind.PAGE, fromHash)).elements();
        if (page.size() > 1) {
            deletePages(((Reply.Int) page.getLast()).value());
        }
    }

    @Test
    void deletesOldDataAndKeepsLaterWrites() {
        for (int i = 0; i < 1_200; i++) {
            run("SET", "key" + i, "v");
        }
        step(FlushStep.Kind.MARK, 0);
        assertEquals(Reply.error("no such key"), run("RENAME", "key1", "renamed"));
        assertEquals(Replies.ZERO, run("MOVE", "key2", "1"));
        assertEquals(Reply.number(1), run("RPUSH", "old", "b"));
        deletePages(0);
        assertEquals(Reply.array(Reply.bulk("old")), run("KEYS", "*"));
        assertEquals(Reply.array(Reply.bulk("b")), run("LRANGE", "old", "0", "-1"));
    }

    /// An earlier release passes the step to its engine, which must refuse it.
    @Test
    void stepIsNoCommandOfTheEngine() {
        assertFalse(new Engine(0).hasCommand(Value.of(FlushStep.COMMAND).bytes()));
    }

    @Test
    void transactionsDoNotListOldKeys() {
        step(FlushStep.Kind.MARK, 0);
        assertEquals(Replies.ZERO, run("DBSIZE"));
    }

    /// Another group of the transaction may have been marked already.
    @Test
    void refusesReadWithoutLocksDuringTheHold() {
        Moment moment = Moment.of(leader.ask(new TransactionStep.Observe(List.of()), all));
        var read = new TransactionStep.Read(
                moment, new GroupOperation.Transaction(List.of(Request.of("LLEN", "old")), List.of()));
        assertEquals(Reply.array(Reply.number(1)), leader.ask(read, all));
        step(FlushStep.Kind.HOLD, 0);
        assertEquals(Replies.NULL_ARRAY, leader.ask(read, all));
    }

    @Test
    void waitsForOpenTransactions() {
        leader.ask(LOCK, all);
        assertNull(step(FlushStep.Kind.HOLD, 0));
        leader.ask(new TransactionStep.Finish(ID, false), all);
        assertEquals(Replies.OK, step(FlushStep.Kind.HOLD, 0));
    }

    @Test
    void acceptsTransactionsAgainIfTheMarkIsLate() {
        step(FlushStep.Kind.HOLD, 0);
        assertEquals(TransactionStep.FLUSHING, leader.ask(LOCK, all));
        leader.nanos += 3_000_000_000L;
        leader.endBatch();
        assertInstanceOf(Reply.Bulk.class, leader.ask(LOCK, all));
        assertEquals(FlushStep.LOST, step(FlushStep.Kind.MARK, 0));
    }

    @Test
    void nextLeaderDoesNotContinueTheFlush() {
        step(FlushStep.Kind.MARK, 0);
        leader = all.get(1);
        leader.lead(all.get(2));
        leader.submit(1, 1, FlushStep.COMMAND, "PAGE", Long.toString(token), "0");
        TestGroup.settle(leader, all.get(2));
        assertEquals(FlushStep.LOST, leader.answer(1, 1));
    }

    @Test
    void deletesShortPages() {
        leader.stepRows = 2;
        for (int i = 0; i < 10; i++) {
            run("SET", "short" + i, "v");
        }
        step(FlushStep.Kind.MARK, 0);

        List<Reply> page = ((Reply.Array) step(FlushStep.Kind.PAGE, 0)).elements();

        assertEquals(Reply.number(4), page.getFirst());
    }
}
