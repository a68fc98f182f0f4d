package io.murmur.leaderless.operation.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests how many of three replicas are asked for earlier writes while a plan raises W.
class RaisedQuorumTest {

    private static final Key KEY = Key.of("k");
    private static final List<NodeId> NODES = List.of(new NodeId(0xA), new NodeId(0xB), new NodeId(0xC));

    private static Namespaces rules(int writeQuorum, int readQuorum) {
        return new Namespaces(TestNamespace.active("default", writeQuorum, readQuorum), List.of());
    }

    private static Targets targetsOf(Namespaces namespaces) {
        return new Targets(ClusterState.of(NODES.getFirst(), TestCluster.map(1, NODES)), namespaces, Safeguards.ALL);
    }

    private static Targets during(Namespaces before, Namespaces after) {
        return targetsOf(after.whileChanging(null, before, 3, after, 3));
    }

    private static Level levelOf(Targets targets) {
        return targets.writeLevel(new ClientOperation.Get(KEY, 0), targets.of(0, 1));
    }

    private static int sizeOf(@Nullable Quorum read) {
        return read == null ? 1 : read.size();
    }

    private static int readsBeforeWrite(Targets targets) {
        Level level = levelOf(targets).ofPlainWrite();
        return sizeOf(ExecutionQuorums.of(KEY, targets.of(0, 1), level, false, targets)
                .read());
    }

    private static int readsBeforeCleanup(Targets targets) {
        return sizeOf(ExecutionQuorums.ofCleanup(KEY, targets.of(0, 1), levelOf(targets), targets)
                .read());
    }

    @Test
    void writeReadsWhatTheOldQuorumHasStored() {
        assertEquals(2, readsBeforeWrite(during(rules(2, 2), rules(3, 2))));
        assertEquals(1, readsBeforeWrite(targetsOf(rules(3, 2))));
    }

    @Test
    void cleanupReadsRenewalsThatTheOldQuorumHasStored() {
        assertEquals(2, readsBeforeCleanup(during(rules(2, 2), rules(3, 2))));
        assertEquals(1, readsBeforeCleanup(targetsOf(rules(3, 2))));
    }

    @Test
    void retryFindsAnAttemptWithTheOldQuorum() {
        assertEquals(3, levelOf(during(rules(1, 3), rules(2, 3))).requiredWitnesses(3));
        assertEquals(2, levelOf(targetsOf(rules(2, 3))).requiredWitnesses(3));
    }
}
