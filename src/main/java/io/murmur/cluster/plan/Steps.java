package io.murmur.cluster.plan;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.bootstrap.durable.FormedCluster.State;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Computes the epochs that a node proposes by itself to advance a plan, once it has done its part of the work.
///
/// A plan has these phases:
///
/// 1. Replicas are moved.
/// 2. If the plan changes the rules, each member catches up in all its partitions.
/// 3. If a namespace is added or removed, or changes its protocol, one node searches it for keys.
/// 4. The leaving nodes remove themselves, and the plan ends.
///
/// In a plan that moves keys, the phases of [KeyMoves] take the place of the search.
public final class Steps {

    /// The prefix of the outcome message of a plan that has completed.
    public static final String DONE = "The last plan is done: ";

    static final String ABORTED = "The last plan was aborted: ";

    /// The result of the search for keys in the reserved namespace.
    public enum KeySearchResult {
        /// The search has not finished.
        UNKNOWN,
        /// The namespace has no keys.
        FREE,
        /// The namespace has keys.
        USED
    }

    /// The work that a node has completed.
    ///
    /// @param emptyEpoch the last epoch in which the node held no rows for other nodes
    /// @param keySearch the result of the node's search so far, see [#mustSearchForKeys]
    /// @param lastToken the highest fencing token that the searched namespace has issued, or 0
    /// @param mayHoldCommands whether a mover has recently asked this node to hold back commands
    public record NodeProgress(
            Moves.Done done, long emptyEpoch, KeySearchResult keySearch, long lastToken, boolean mayHoldCommands) {

        public NodeProgress(Moves.Done done, long emptyEpoch, KeySearchResult keySearch, long lastToken) {
            this(done, emptyEpoch, keySearch, lastToken, false);
        }

        /// Creates the progress of a node that has found no fencing token.
        public NodeProgress(Moves.Done done, long emptyEpoch, KeySearchResult keySearch) {
            this(done, emptyEpoch, keySearch, 0);
        }
    }

    private Steps() {}

    /// Returns whether a node has to catch up in all its partitions now.
    public static boolean mustCatchUpAll(FormedCluster formed, NodeId node) {
        Planning.Plan plan = formed.planning().plan();
        return plan != null
                && plan.awaited().contains(node)
                && Moves.remainingMoves(formed.partitionMap(), plan.target()) == 0;
    }

    /// Returns whether a node has to search for keys of the reserved namespace. At this point all members reject
    /// such keys.
    public static boolean mustSearchForKeys(FormedCluster formed, NodeId node) {
        Planning.Plan plan = formed.planning().plan();
        return plan != null
                && plan.awaited().isEmpty()
                && formed.reservedNamespace() != null
                && formed.nodes().getFirst().equals(node);
    }

    /// Returns whether a node has to delete the leaderless keys of a hidden copy. It reports the end of that as
    /// [KeySearchResult#FREE].
    public static boolean mustSweep(FormedCluster formed, NodeId node) {
        Planning.Plan plan = formed.planning().plan();
        KeyMove move = formed.keyMove();
        return plan != null
                && move != null
                && move.waitsForSweep()
                && plan.awaited().isEmpty()
                && Moves.remainingMoves(formed.partitionMap(), plan.target()) == 0
                && formed.nodes().getFirst().equals(node);
    }

    /// Returns whether there is work to do: a plan, or moves that remain from an aborted plan.
    public static boolean hasWork(FormedCluster formed) {
        return formed.planning().plan() != null
                || formed.partitionMap().replicaSets().stream().anyMatch(set -> set.move() != null);
    }

    /// Returns whether `self` should delay its proposal, so that one epoch can carry several steps. That is the
    /// case if it has not caught up in all its incoming partitions, or if it has none while other nodes do.
    public static boolean shouldDelayProposal(FormedCluster formed, NodeId self, Moves.Done done) {
        boolean isSelfCatchingUp = false;
        boolean isAnyCatchingUp = false;
        List<PartitionMap.ReplicaSet> replicaSets = formed.partitionMap().replicaSets();
        for (int partition = 0; partition < replicaSets.size(); partition++) {
            NodeId node = replicaSets.get(partition).nodeToCatchUp();
            if (self.equals(node)
                    && !Objects.equals(
                            replicaSets.get(partition).epoch(), done.caughtUp().get(partition))) {
                return true;
            }
            isSelfCatchingUp |= self.equals(node);
            isAnyCatchingUp |= node != null;
        }
        return isAnyCatchingUp && !isSelfCatchingUp;
    }

    /// Returns the next epoch, or null if `self` has nothing to propose.
    public static @Nullable FormedCluster next(
            FormedCluster lastEpoch, Viewpoint viewpoint, NodeId self, NodeProgress progress) {
        Planning.Plan plan = lastEpoch.planning().plan();
        PartitionMap map = lastEpoch.partitionMap();
        if (!hasWork(lastEpoch)) {
            return null;
        }
        NextEpoch next = new NextEpoch(lastEpoch, viewpoint);
        next.replicaSets = new Moves(map, plan == null ? map : plan.target(), lastEpoch.lostNodes())
                .stepsOf(self, progress.done(), plan != null && !plan.isPaused());
        if (plan != null) {
            leaveIfEmpty(next, self, progress);
            List<NodeId> awaited = new ArrayList<>(plan.awaited());
            awaited.retainAll(lastEpoch.nodes());
            // The search for keys asks only replicas, so it would miss rows that this node holds for others. The
            // epoch of each partition is that of the commit, or a later one.
            boolean mayHideKeys = (lastEpoch.reservedNamespace() != null || plan.keyMove() != null)
                    && progress.emptyEpoch() < map.epochOf(0);
            if (mustCatchUpAll(lastEpoch, self) && hasCaughtUpAll(map, self, progress) && !mayHideKeys) {
                awaited.remove(self);
            }
            next.plan = plan.withAwaited(awaited);
            endIfDone(next, plan, progress);
        }
        boolean isUnchanged = next.replicaSets.equals(map.replicaSets())
                && next.members.size() == lastEpoch.members().size()
                && Objects.equals(next.plan, plan);
        return isUnchanged ? null : next.build();
    }

    private static void leaveIfEmpty(NextEpoch next, NodeId self, NodeProgress progress) {
        Member member = next.lastEpoch.member(self);
        if (member != null
                && member.state() == State.LEAVING
                && progress.emptyEpoch() == next.lastEpoch.epoch()
                && !next.lastEpoch.partitionMap().involves(self)) {
            next.remove(member.name());
        }
    }

    private static boolean hasCaughtUpAll(PartitionMap map, NodeId self, NodeProgress progress) {
        return map.partitionsOf(self).stream()
                .allMatch(partition -> Long.valueOf(map.epochOf(partition))
                        .equals(progress.done().caughtUp().get(partition)));
    }

    private static void endIfDone(NextEpoch next, Planning.Plan plan, NodeProgress progress) {
        KeySearchResult keySearch = progress.keySearch();
        boolean isUnfinished = Moves.remainingMoves(next.map(), plan.target()) > 0
                || !plan.awaited().isEmpty()
                || !next.awaitingReplacement().isEmpty()
                || next.members.values().stream().anyMatch(member -> member.state() == State.LEAVING);
        String reserved = next.lastEpoch.reservedNamespace();
        KeyMove keyMove = plan.keyMove();
        if (keyMove != null) {
            KeyMoves.advance(next, keyMove, !isUnfinished, progress);
            return;
        } else if (isUnfinished || (reserved != null && keySearch == KeySearchResult.UNKNOWN)) {
            return;
        }
        if (reserved != null && keySearch == KeySearchResult.USED) {
            next.endPlan(
                    next.rules.hasNamespace(reserved)
                            ? "The last plan has failed: the namespace " + reserved + " has keys, so it was not "
                                    + (plan.rules().hasNamespace(reserved) ? "changed." : "removed.")
                            : "The last plan has failed: keys begin with \"" + reserved
                                    + ":\", so that namespace was not added.");
        } else {
            next.rules = plan.rules();
            next.tokenFloor = Math.max(next.tokenFloor, progress.lastToken());
            next.endPlan(DONE + describe(plan) + ".");
        }
    }

    static String describe(Planning.Plan plan) {
        return plan.changes().stream().map(Planning.Change::toString).collect(Collectors.joining(", "));
    }
}
