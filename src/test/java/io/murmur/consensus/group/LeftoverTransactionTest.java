package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.CommitProtocol;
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
import io.murmur.resp.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests that the row of a transaction is removed from every replica, even if leaders change and no client uses the
/// group.
final class LeftoverTransactionTest {
    private static final NodeId COORDINATOR = new NodeId(7);
    private static final TransactionId ID = new TransactionId(COORDINATOR, 0, 1, 1);
    private static final long LOOK_NANOS = 100_000_000;

    private final List<TestGroup> all = TestGroup.three(Safeguards.ALL);
    private final TestGroup a = all.get(0);
    private final TestGroup b = all.get(1);
    private final TestGroup c = all.get(2);
    private long number;

    /// The coordinator has restarted and has forgotten the decision.
    @Test
    void newLeaderReportsInheritedDecisionImmediately() {
        prepare();
        submit(new TransactionStep.Decide(ID, true, List.of()));
        TestGroup.settle(a, b, c);
        passOneSecond(a);
        assertFalse(a.hasReportedTo(COORDINATOR), "a coordinator has time to collect its decisions");

        b.lead(c);
        assertTrue(b.isLeader());
        passOneSecond(b);
        assertTrue(b.hasReportedTo(COORDINATOR));
    }

    /// Only `c` sees a need for a leader, and it cannot win an election.
    @Test
    void replicaThatMissedTheEndOfATransactionMakesAnotherOneLead() {
        prepare();
        submit(new TransactionStep.Finish(ID, true));
        TestGroup.settle(a, b);
        passOneSecond(a);
        a.tick();
        TestGroup.settle(a, b);
        assertFalse(b.hasTransaction());
        assertTrue(c.hasTransaction());

        for (int second = 0; second < 3; second++) {
            for (TestGroup one : List.of(b, c)) {
                one.unreachable.add(a.node);
                one.nanos += 10 * LOOK_NANOS;
                one.tick();
                one.expire();
                TestGroup.settle(b, c);
            }
        }
        assertTrue(b.isLeader());
        assertFalse(c.hasTransaction());
    }

    /// Prepares the transaction, so that all replicas have its row.
    private void prepare() {
        a.lead(b, c);
        var header = new TransactionHeader(ID, CommitProtocol.THREE_PHASE, List.of(new GroupId(1)));
        var part = new GroupOperation.Transaction(List.of(Request.of("SET", "k", "v")), List.of());
        submit(new TransactionStep.Prepare(header, false, part, TransactionStep.UNTIMED));
        TestGroup.settle(a, b, c);
        a.nanos += LOOK_NANOS;
        a.tick();
        TestGroup.settle(a, b, c);
    }

    private void submit(GroupOperation operation) {
        var name = new GroupMessage.AttemptId(new Caller(COORDINATOR, 1), ++number, 1);
        a.submit(new GroupMessage.Submit(name, 1, 0, false, Client.forDatabase(0), null, operation));
    }

    private void passOneSecond(TestGroup leader) {
        for (int look = 0; look < 10; look++) {
            leader.nanos += LOOK_NANOS;
            leader.endBatch();
        }
    }
}
