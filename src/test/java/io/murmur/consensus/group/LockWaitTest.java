package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.locks.KeyLocked;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.Client;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A command that waits for a lock prevents its node from confirming later replies. Those replies then use up the
/// byte limit that a leader has for each node.
final class LockWaitTest {

    private static final long NODE = 7;
    private static final TransactionId HOLDER = new TransactionId(new NodeId(NODE), 0, 1, 1);
    private static final long WAITING = 1;
    private static final long LAST_READ = 11;

    private final List<TestGroup> all = TestGroup.three(Safeguards.ALL);
    private final TestGroup leader = all.getFirst();

    @BeforeEach
    void waitForALockAndReadTooMuch() {
        leader.lead(all.get(1), all.get(2));
        leader.submit(8, 1, "SET", "large", "v".repeat(1 << 20));
        var header = new TransactionHeader(HOLDER, CommitProtocol.THREE_PHASE, List.of(new GroupId(1)));
        var part = new GroupOperation.Transaction(List.of(Request.of("SET", "locked", "1")), List.of());
        submit(8, 2, new TransactionStep.Prepare(header, false, part, TransactionStep.UNTIMED));

        leader.submit(NODE, WAITING, "INCR", "locked");
        for (long number = WAITING + 1; number <= LAST_READ; number++) {
            leader.submit(NODE, number, "GET", "large");
        }
        settle();
        assertNull(leader.answer(NODE, WAITING));
        assertNull(leader.answer(NODE, LAST_READ), "the leader has no room for this reply");
    }

    private void submit(long node, long number, TransactionStep step) {
        var name = new GroupMessage.AttemptId(new Caller(new NodeId(node), 1), number, 1);
        leader.submit(new GroupMessage.Submit(name, 1, 0, false, Client.forDatabase(0), null, step));
        settle();
    }

    private void settle() {
        TestGroup.settle(all.toArray(TestGroup[]::new));
    }

    @Test
    void endsWaitAtNextLockCheck() {
        leader.nanos += 100_000_000;
        leader.submit(8, 3, "PING");
        settle();
        assertEquals(new KeyLocked(HOLDER).reply(), leader.answer(NODE, WAITING));
    }

    @Test
    void stillAcceptsTheStepThatReleasesTheLock() {
        submit(NODE, LAST_READ + 1, new TransactionStep.Finish(HOLDER, true));
        assertEquals(Replies.OK, leader.answer(NODE, LAST_READ + 1));
        assertEquals(Reply.number(2), leader.answer(NODE, WAITING));
    }
}
