package io.murmur.leaderless.operation;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.ReadRequest;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.operation.quorum.Targets;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.version.VersionVector;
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
record RunPlan(
        Targets targets,
        Namespace namespace,
        Target target,
        Level level,
        List<NodeId> asked,
        int quorum,
        @Nullable ReadRequest read,
        boolean isFirstReplica) {

    /// Returns the plan for an operation, or null if each key of its partition needs its own state machine. That is
    /// the case if this node cannot coordinate the operation, if a replica is moving, or if the quorum needs
    /// fallback nodes or is unreachable.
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
            plan = new RunPlan(
                    targets,
                    namespace,
                    target,
                    level,
                    asked,
                    quorum,
                    null,
                    targets.reachableBefore(target).isEmpty());
        } else {
            int quorum = targets.readQuorum(operation, target);
            ReadRequest read = targets.readRequest(operation.key(), quorum, target, order, VersionVector.EMPTY);
            plan = new RunPlan(targets, namespace, target, read.level(), order.subList(0, quorum), quorum, read, true);
        }
        return plan.asked.size() <= Integer.SIZE && targets.canReach(plan.quorum, target) ? plan : null;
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
