package io.murmur.leaderless.operation.quorum;

import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Tally;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// One round of read repair. It sends the merged object of a read to the replicas that do not hold it, before the
/// read returns the object. A round is mutable and belongs to one read.
public final class RepairRound {

    private final Target target;
    private final ReadRound replies;
    private final ReplicaRequest.Merge repairRequest;
    private final int requiredHolders;
    private final Tally holders;
    /// The replicas that refused the merged object because they have purged it.
    private final Tally purgedBy;
    /// The replicas that may have purged a value of the merged object, and have not accepted the object yet.
    private final Set<NodeId> requiredReplicas = new TreeSet<>();
    private boolean isSentToAll;

    /// Creates a round. Nothing is sent until [#send] is called.
    ///
    /// @param replies the replies of the replicas, already merged
    /// @param requiredHolders the number of replicas that must hold the merged object
    /// @param isRequired tells whether a replica may have purged a value of the merged object
    public RepairRound(
            Target target,
            ReplicaRequest.Merge repairRequest,
            ReadRound replies,
            int requiredHolders,
            Predicate<NodeId> isRequired) {
        this.target = target;
        this.repairRequest = repairRequest;
        this.replies = replies;
        this.requiredHolders = requiredHolders;
        this.holders = new Tally(target.voters());
        this.purgedBy = new Tally(target.voters());
        for (NodeId replica : target.replicas()) {
            // Fallback nodes are not repaired, so they count as holders from the start.
            if (replies.isHeldBy(replica) || target.fallbacks().contains(replica)) {
                holders.add(replica);
            } else if (isRequired.test(replica)) {
                requiredReplicas.add(replica);
            }
        }
    }

    /// Sends the merged object to the replicas that replied with a different object. If too few replicas have
    /// replied, also sends it to the remaining replicas.
    public void send(Outputs<?> out) {
        boolean needsOthers = isSentToAll || replies.quorum() < requiredHolders;
        for (NodeId replica : target.replicas()) {
            if (!holders.contains(replica) && (needsOthers || replies.hasObjectOf(replica))) {
                out.send(replica, repairRequest);
            }
        }
    }

    /// Sends the merged object to all replicas that do not hold it.
    public void sendToAll(Outputs<?> out) {
        isSentToAll = true;
        send(out);
    }

    public boolean isSentToAll() {
        return isSentToAll;
    }

    /// Records that a replica has stored the merged object.
    ///
    /// @param extraState the state of the key that the replica holds in addition to the merged object
    /// @return false if the replica may have purged a value and also holds additional state. The value may then be
    ///     superseded
    public boolean recordStored(NodeId replica, StoredObject extraState) {
        boolean isNew = holders.add(replica);
        if (isNew && extraState.isKnown() && requiredReplicas.contains(replica)) {
            return false;
        }
        requiredReplicas.remove(replica);
        return true;
    }

    /// Records that a replica has purged the object.
    ///
    /// @return whether too few replicas remain that could hold the object. That means that it has been deleted and
    ///     purged since it was read
    public boolean recordPurged(NodeId replica) {
        purgedBy.add(replica);
        return purgedBy.quorumOfUncounted() < requiredHolders;
    }

    /// Returns whether the round needs this particular replica to accept the object, however many others accept it.
    public boolean isRequired(NodeId replica) {
        return requiredReplicas.contains(replica);
    }

    /// Returns whether the round still waits for a replica that may have purged a value.
    public boolean awaitsRequiredReplica() {
        return !requiredReplicas.isEmpty();
    }

    /// Returns whether enough replicas hold the merged object.
    public boolean isHeld() {
        return requiredReplicas.isEmpty() && holders.quorum() >= requiredHolders;
    }

    /// Returns whether enough replicas hold the merged object or are reachable.
    public boolean canBeHeld(Predicate<NodeId> isReachable) {
        return holders.canReach(requiredHolders, isReachable);
    }
}
