package io.murmur.cluster.plan;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Lost;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.bootstrap.durable.FormedCluster.State;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import java.util.Set;
import java.util.TreeSet;

/// Applies the changes of a *draft* to the next epoch. The draft is the list of changes that operators have requested
/// with `murmur plan`, but not yet committed.

final class Changes {

    private static final int WEIGHT_MAX = 10_000;
    private static final String ZONE_PATTERN = "[A-Za-z0-9._-]{0,63}";

    private final NextEpoch nextEpoch;

    private Changes(NextEpoch nextEpoch) {
        this.nextEpoch = nextEpoch;
    }

    /// Commits the draft: applies its changes, and starts a plan or extends the running one.
    ///
    /// @throws PlanRefused when a change is not possible
    static void commit(NextEpoch nextEpoch) {
        Planning.Plan runningPlan = nextEpoch.plan;
        FormedCluster.Rules drafted =
                nextEpoch.draft.size() == 1 ? nextEpoch.draft.getFirst().rules() : null;
        if (runningPlan != null && drafted != null && Orders.mayChangeDuringPlan(nextEpoch.lastEpoch, drafted)) {
            // The change does not become a part of the running plan, so an abort does not undo it.
            nextEpoch.rules = drafted;
            nextEpoch.plan = runningPlan.withRules(drafted);
            nextEpoch.draft.clear();
            return;
        }
        FormedCluster.Rules targetRules = runningPlan == null ? nextEpoch.rules : runningPlan.rules();
        Changes changes = new Changes(nextEpoch);
        for (Planning.Change change : nextEpoch.draft) {
            FormedCluster.Rules rules = change.rules();
            if (nextEpoch.lastEpoch.keyMove() != null
                    && change.kind() != Planning.Kind.LOSE
                    && change.kind() != Planning.Kind.REPLACE) {
                throw new PlanRefused(
                        "the keys of a namespace are being moved; wait for that with murmur plan watch, or end it with"
                                + " murmur plan abort");
            } else if (rules != null && runningPlan != null) {
                throw new PlanRefused("replicas and namespaces change only while no other plan runs");
            } else if (rules != null && !targetRules.equals(nextEpoch.rules)) {
                throw new PlanRefused("a plan changes the replicas, one namespace or one database, and the draft"
                        + " already has such a change. Execute it with murmur plan commit, or discard it with"
                        + " murmur plan abort");
            }
            targetRules = rules == null ? targetRules : rules;
            changes.apply(change);
        }
        PreferredLeaders.requireKnown(nextEpoch.rules, targetRules, nextEpoch.members.values());
        if (runningPlan == null && nextEpoch.rules.mayChangeAtOnceTo(targetRules)) {
            // No quorum changes, so no member has to catch up. These changes therefore work while a node is down.
            nextEpoch.rules = targetRules;
        } else if (runningPlan == null && !targetRules.equals(nextEpoch.rules)) {
            // Raise the epoch of every partition, so that no operation that began with only the old quorums can
            // succeed.
            nextEpoch.raisePartitionEpochs();
        }
        nextEpoch.planTowards(nextEpoch.draft, targetRules);
        nextEpoch.draft.clear();
    }

    private void apply(Planning.Change change) {
        String name = change.name();
        switch (change.kind()) {
            case JOIN -> nextEpoch.put(requireJoinable(name).withState(State.ACTIVE));
            case LEAVE -> leave(nextEpoch.member(name));
            case LOSE -> declareLost(name, "");
            case REPLACE -> replace(name, change.value().isEmpty() ? name : change.value());
            case WEIGHT ->
                nextEpoch.put(nextEpoch
                        .member(name)
                        .withPlacement(nextEpoch.member(name).zone(), parseWeight(change.value())));
            case ZONE ->
                nextEpoch.put(nextEpoch
                        .member(name)
                        .withPlacement(
                                parseZone(change.value()),
                                nextEpoch.member(name).weight()));
            case ADDRESS -> {
                Orders.requireUnusedAddress(change.value(), name, nextEpoch);
                nextEpoch.put(nextEpoch.member(name).at(change.value(), true));
            }
            // These changes need no edit of the members. The new plan executes them.
            case REPLICAS, NAMESPACE, REMOVE_NAMESPACE, DATABASE, BALANCE -> {}
            // These need answers from other clusters, so the node that commits adds them to the epoch.
            case LINK, UNLINK -> {}
        }
    }

    private Member requireJoinable(String name) {
        Member member = nextEpoch.members.get(name);
        if (member == null) {
            throw new PlanRefused(name + " has not asked to join yet; start it with the address of a member in"
                    + " murmur.cluster.nodes, and with murmur.cluster.join-token");
        } else if (member.state() == State.ACTIVE) {
            throw new PlanRefused(name + explainAlreadyActive(name));
        } else if (!isReachable(member)) {
            throw new PlanRefused(name + " cannot be reached, so it could not fetch its replicas");
        }
        return member;
    }

    /// Returns the explanation of why an active member cannot join. A member is active from the commit on, even
    /// before it has any data.
    private String explainAlreadyActive(String name) {
        Member previous = nextEpoch.lastEpoch.member(name);
        Planning.Plan runningPlan = nextEpoch.lastEpoch.planning().plan();
        if (previous == null || previous.state() != State.ACTIVE) {
            return " gets its replicas from another change of the draft; murmur plan shows it";
        }
        return runningPlan != null && runningPlan.target().involves(previous.node())
                ? " gets its share from the running plan; murmur plan watch shows the progress"
                : " already holds data; if it has less than its share, run murmur plan balance";
    }

    private boolean isReachable(Member member) {
        return nextEpoch.viewpoint.isReachable().test(member.node());
    }

    private void leave(Member member) {
        // After an abort, a node may be waiting and still have rows to hand over.
        boolean holdsNothing = member.state() == State.WAITING
                && !nextEpoch.lastEpoch.partitionMap().involves(member.node());
        if (holdsNothing && !isReachable(member)) {
            nextEpoch.remove(member.name());
        } else if (isReachable(member)) {
            nextEpoch.put(member.withState(State.LEAVING));
        } else {
            throw new PlanRefused(member.name()
                    + " cannot be reached, so it cannot hand over its data; start it, or add --lost if its"
                    + " data is permanently lost");
        }
    }

    private void replace(String name, String replacementName) {
        Member lostMember = declareLost(name, replacementName);
        // If the replacement has not asked to join yet, it gets the zone and the weight when it is admitted.
        if (nextEpoch.members.containsKey(replacementName)) {
            nextEpoch.put(requireJoinable(replacementName)
                    .withPlacement(lostMember.zone(), lostMember.weight())
                    .withState(State.ACTIVE));
        }
    }

    /// Declares the node `name` lost, and returns its entry as a member. If the node is already lost, this only
    /// changes its replacement.
    private Member declareLost(String name, String replacement) {
        Lost alreadyLost = nextEpoch.members.containsKey(name)
                ? null
                : nextEpoch.awaitingReplacement().stream()
                        .filter(lostNode -> lostNode.member().name().equals(name))
                        .findFirst()
                        .orElse(null);
        Member member = alreadyLost == null ? nextEpoch.member(name) : alreadyLost.member();
        if (alreadyLost == null && isReachable(member)) {
            throw new PlanRefused(name + " is reachable and holds its data; use murmur plan leave, or stop it first");
        }
        nextEpoch.remove(name);
        nextEpoch.lost.remove(alreadyLost);
        nextEpoch.lost.add(new Lost(member, replacement));
        requireMajorities(name);
        return member;
    }

    /// Refuses the loss if a partition would keep no majority. Such a partition may lack acknowledged writes, and
    /// its Raft group cannot elect a leader.
    private void requireMajorities(String name) {
        Set<NodeId> lostIds = new TreeSet<>();
        nextEpoch.lost.forEach(lostNode -> lostIds.add(lostNode.member().node()));
        for (PartitionMap.ReplicaSet replicaSet : nextEpoch.replicaSets) {
            long survivorCount = replicaSet.nodes().stream()
                    .filter(node -> !lostIds.contains(node))
                    .count();
            if (survivorCount < replicaSet.nodes().size()
                    && survivorCount < Quorums.majorityOf(replicaSet.nodes().size())) {
                throw new PlanRefused("without " + name + " some partitions have " + survivorCount + " of "
                        + replicaSet.nodes().size()
                        + " replicas left, which may lack acknowledged writes; restore its data directory or a"
                        + " copy of it, or use murmur recover to continue with the remaining data");
            }
        }
    }

    private static int parseWeight(String text) {
        int weight = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        if (weight < 1 || weight > WEIGHT_MAX) {
            throw new PlanRefused("a weight is a whole number from 1 to " + WEIGHT_MAX + "; the usual one is "
                    + Member.DEFAULT_WEIGHT);
        }
        return weight;
    }

    private static String parseZone(String text) {
        if (!text.matches(ZONE_PATTERN)) {
            throw new PlanRefused("the name of a zone has at most 63 letters, digits, dots, dashes and underscores");
        }
        return text;
    }
}
