package io.murmur.leaderless.operation.quorum;

import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Tally;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// One round of read repair: sends the merged object of a read to replicas that do not hold it, before the read returns
/// it. Mutable, owned by one read.
public final class RepairRound {

    private final Target target;
    private final ReadRound answers;
    private final ReplicaRequest.Merge merge;
    private final int needed;
    private final Tally holders;
    private final Tally gone;
    /// Replicas that may have purged a value of the merged object, and have not accepted it yet.
    private final Set<NodeId> lacking = new TreeSet<>();
    private boolean needsAll;

    /// Creates a round; nothing is sent yet.
    ///
    /// @param answers of the replicas, merged
    /// @param needed number of replicas that must hold the merged object
    /// @param isLacking whether a replica may have purged a value of the merged object
    public RepairRound(
            Target target, ReplicaRequest.Merge merge, ReadRound answers, int needed, Predicate<NodeId> isLacking) {
        this.target = target;
        this.merge = merge;
        this.answers = answers;
        this.needed = needed;
        this.holders = new Tally(target.voters());
        this.gone = new Tally(target.voters());
        for (NodeId replica : target.replicas()) {
            if (answers.isHeldBy(replica) || target.fallbacks().contains(replica)) {
                holders.add(replica);
            } else if (isLacking.test(replica)) {
                lacking.add(replica);
            }
        }
    }

    /// Sends the merged object to replicas that answered with another one. If these are too few, also to those that
    /// have not answered.
    public void send(Outputs<?> out) {
        boolean needsOthers = needsAll || answers.quorum() < needed;
        for (NodeId replica : target.replicas()) {
            if (!holders.has(replica) && (needsOthers || answers.isObjectOf(replica))) {
                out.send(replica, merge);
            }
        }
    }

    /// Sends the merged object to all replicas that do not hold it.
    public void sendToAll(Outputs<?> out) {
        needsAll = true;
        send(out);
    }

    public boolean isSentToAll() {
        return needsAll;
    }

    /// Counts a replica that now holds the merged object.
    ///
    /// @param beyond what the replica knows beyond the merged object
    /// @return false if the replica may have purged a value, and knows more than the merged object: the value may
    ///     be superseded
    public boolean store(NodeId replica, StoredObject beyond) {
        boolean isNew = holders.add(replica);
        if (isNew && beyond.isKnown() && lacking.contains(replica)) {
            return false;
        }
        lacking.remove(replica);
        return true;
    }

    /// Counts a replica that has purged the object.
    ///
    /// @return whether too few replicas are left that could hold it: then it was deleted and purged meanwhile
    public boolean isGone(NodeId refusing) {
        gone.add(refusing);
        return gone.quorumOfOthers() < needed;
    }

    /// Whether the round cannot succeed if this replica refuses, however many others accept.
    public boolean isLacking(NodeId replica) {
        return lacking.contains(replica);
    }

    public boolean lacksSome() {
        return !lacking.isEmpty();
    }

    /// Whether enough replicas hold the merged object.
    public boolean isHeld() {
        return lacking.isEmpty() && holders.quorum() >= needed;
    }

    /// Whether enough replicas hold the merged object or are reachable.
    public boolean canBeHeld(Predicate<NodeId> isReachable) {
        return holders.canReach(needed, isReachable);
    }
}
