package io.murmur.leaderless.operation;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.quorum.ExecutionQuorums;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.Quorum;
import io.murmur.leaderless.operation.quorum.ReadRequest;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.operation.quorum.Targets;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The replicas and the quorum for the reads or for the writes of one partition and namespace. It serves all their runs
/// until the state of the cluster changes.
///
/// @param target the replicas, with the correlation id 0
/// @param asked this node, and the other replicas that get the second step
/// @param quorum how many of these must confirm a key
/// @param read the settings of a read, with any key, or null for writes
/// @param isFirstReplica whether this node executes the writes whose reply depends on their order
/// @param write the plan of the writes for which this plan reads a quorum first, or null
record RunPlan(
        Targets targets,
        Namespace namespace,
        Target target,
        Level level,
        List<NodeId> asked,
        int quorum,
        @Nullable ReadRequest read,
        boolean isFirstReplica,
        @Nullable RunPlan write) {

    /// Returns the plan for an operation, or null if each key of its partition needs its own state machine. That is
    /// the case if this node cannot coordinate the operation, if a replica is moving, or if the quorum needs
    /// fallback nodes or is unreachable.
    ///
    /// For writes, the result is the plan of their first read, if that needs other replicas. A write that need not
    /// [read first][CoordinatorSettings#mustReadFirst] goes straight to its [#write].
    static @Nullable RunPlan of(ClientOperation.OfKey operation, Targets targets) {
        Target target = targets.of(operation, 0);
        Namespace namespace = targets.namespaces().of(operation.key());
        if (!targets.mayCoordinate(target)
                || targets.isMoving(target)
                || !target.fallbacks().isEmpty()) {
            return null;
        }
        List<NodeId> order = targets.inPreferenceOrder(target);
        RunPlan plan;
        if (operation.isWrite()) {
            Level level = targets.writeLevel(operation, target);
            List<NodeId> asked = level.pushes() ? order : order.subList(0, 1);
            int quorum = WriteMachine.requiredAcks(level, targets.safeguards());
            boolean isFirst = targets.reachableBefore(target).isEmpty();
            plan = new RunPlan(targets, namespace, target, level, asked, quorum, null, isFirst, null);
        } else {
            plan = ofRead(operation.key(), targets.readQuorum(operation, target), target, targets, null);
        }
        if (plan.asked.size() > Integer.SIZE || !targets.canReach(plan.quorum, target)) {
            return null;
        }
        Quorum before = operation.isWrite()
                ? ExecutionQuorums.of(operation.key(), target, plan.level.ofPlainWrite(), false, targets)
                        .read()
                : null;
        return before == null ? plan : ofRead(operation.key(), before.size(), target, targets, plan);
    }

    private static RunPlan ofRead(Key key, int quorum, Target target, Targets targets, @Nullable RunPlan write) {
        List<NodeId> order = targets.inPreferenceOrder(target);
        ReadRequest read = targets.readRequest(key, quorum, target, order, VersionVector.EMPTY);
        Namespace namespace = targets.namespaces().of(key);
        boolean isFirst = write == null || write.isFirstReplica;
        return new RunPlan(
                targets, namespace, target, read.level(), order.subList(0, quorum), quorum, read, isFirst, write);
    }

    /// Returns whether the plan still holds in a later state of the cluster.
    @SuppressWarnings("ReferenceEquality") // The state is replaced, never changed.
    boolean holdsIn(Targets current) {
        return current == targets || (!current.isOutdated(target) && current.canReach(quorum, target));
    }

    /// Returns the time that the links add to a timeout.
    long allowanceMillis() {
        return target.distances().allowanceMillis(asked, asked.size());
    }

    Routing routing(long correlation) {
        return new Routing(correlation, target.partition(), target.epoch());
    }
}
