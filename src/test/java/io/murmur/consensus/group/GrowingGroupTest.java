package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests a group that grows from one replica to two.
class GrowingGroupTest {

    /// A blank replica gets rows once a majority without it holds an entry. The joint stage has no such majority, so
    /// the leader must remember that there was one.
    @Test
    void keepsSendingRowsInTheJointStage() {
        TestGroup leader = TestGroup.three(Safeguards.ALL).getFirst();
        TestGroup joining = TestGroup.joining(new NodeId(4), List.of(leader));
        leader.lead();
        leader.askForRows(joining);
        leader.sync();
        assertNotNull(leader.takePage());

        leader.follow(new Replicas(3, List.of(leader.node), joining.node, null, true));
        leader.sync();
        leader.askForRows(joining);

        assertNotNull(leader.takePage());
    }
}
