package io.murmur.cluster.plan;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Lost;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.bootstrap.durable.FormedCluster.State;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Objects;

/// The requests with which operators and joining nodes change a cluster. Each of them turns the last epoch into a
/// proposal for the next one, or throws [PlanRefused]. All methods are pure functions.

public final class Orders {

    private static final int DRAFT_SIZE_MAX = 256;

    /// A node that asks to become a member.
    ///
    /// @param hasToken whether the node has presented a join token of this cluster
    /// @param joinsAtOnce whether the node gets its replicas at once, without an operator's plan
    public record Applicant(String name, NodeId node, String address, boolean hasToken, boolean joinsAtOnce) {}

    private Orders() {}

    /// Adds changes to the draft, after checking that they could be committed.
    public static FormedCluster draft(FormedCluster lastEpoch, Viewpoint viewpoint, List<Planning.Change> changes) {
        NextEpoch nextEpoch = new NextEpoch(lastEpoch, viewpoint);
        for (Planning.Change change : changes) {
            // A new change replaces an earlier one of the same kind for the same name.
            nextEpoch.draft.removeIf(
                    other -> other.kind() == change.kind() && other.name().equals(change.name()));
            nextEpoch.draft.add(change);
        }
        if (nextEpoch.draft.size() > DRAFT_SIZE_MAX) {
            throw new PlanRefused("a draft has at most " + DRAFT_SIZE_MAX + " changes; commit these first");
        }
        FormedCluster drafted = nextEpoch.build();
        // The result is not needed: the preview throws if the draft could not be committed.
        var _ = preview(drafted, viewpoint);
        return drafted;
    }

    /// Refuses a change of replicas or namespaces while a plan runs. Must be called before the change is compared
    /// with the current rules, because that plan may be about to replace them.
    public static void requireNoPlan(FormedCluster lastEpoch) {
        Planning.Plan plan = lastEpoch.planning().plan();
        if (plan != null) {
            throw new PlanRefused(
                    "replicas and namespaces change only while no other plan runs, but this plan is running: "
                            + Steps.describe(plan)
                            + ". Wait for it with murmur plan watch, or end it with murmur plan abort");
        }
    }

    /// Returns whether the rules may change although a plan runs. Size limits and `expendable` may, unless that plan
    /// changes the rules too. Otherwise a namespace that refuses writes would have to wait for all moves before its
    /// limit can rise.
    public static boolean mayChangeDuringPlan(FormedCluster lastEpoch, FormedCluster.Rules rules) {
        return lastEpoch.nextRules() == null && lastEpoch.rules().differsOnlyInLimits(rules);
    }

    /// Returns the error for a change of replicas or namespaces that requests the current rules.
    public static PlanRefused nothingToChange(FormedCluster lastEpoch) {
        return lastEpoch.planning().draft().stream()
                .filter(change -> change.rules() != null)
                .findFirst()
                .map(change -> new PlanRefused("these settings are active, but the draft has another change: " + change
                        + ". murmur plan abort discards the draft"))
                .orElseGet(() -> new PlanRefused("the cluster already has these settings"));
    }

    /// Returns the epoch that a commit would propose. Announced nodes that have not asked to join yet are omitted.
    public static FormedCluster preview(FormedCluster lastEpoch, Viewpoint viewpoint) {
        NextEpoch nextEpoch = new NextEpoch(lastEpoch, viewpoint);
        nextEpoch.draft.removeIf(change -> isAnnounced(change) && lastEpoch.member(change.name()) == null);
        Changes.commit(nextEpoch);
        return nextEpoch.build();
    }

    /// Returns whether a change announces the address of a node that will join, so that its certificate is
    /// accepted.
    public static boolean isAnnounced(Planning.Change change) {
        return change.kind() == Planning.Kind.JOIN && !change.value().isEmpty();
    }

    /// Commits the draft, which starts its execution.
    public static FormedCluster commit(FormedCluster lastEpoch, Viewpoint viewpoint) {
        NextEpoch nextEpoch = new NextEpoch(lastEpoch, viewpoint);
        if (nextEpoch.draft.isEmpty()) {
            throw new PlanRefused("there is nothing to commit; murmur plan --help lists what can be planned");
        }
        Changes.commit(nextEpoch);
        return nextEpoch.build();
    }

    /// Drafts and commits changes in one epoch. A program therefore never leaves a draft behind, and never commits or
    /// extends what an operator has begun.
    public static FormedCluster commitAtOnce(
            FormedCluster lastEpoch, Viewpoint viewpoint, List<Planning.Change> changes) {
        if (!lastEpoch.planning().draft().isEmpty() || lastEpoch.planning().plan() != null) {
            throw new PlanRefused("the cluster has a draft or a running plan; murmur plan shows it");
        }
        NextEpoch nextEpoch = new NextEpoch(lastEpoch, viewpoint);
        nextEpoch.draft.addAll(draft(lastEpoch, viewpoint, changes).planning().draft());
        Changes.commit(nextEpoch);
        return nextEpoch.build();
    }

    /// Pauses or resumes the running plan. While it is paused, no further move begins.
    public static FormedCluster pause(FormedCluster lastEpoch, Viewpoint viewpoint, boolean shouldPause) {
        NextEpoch nextEpoch = new NextEpoch(lastEpoch, viewpoint);
        KeyMove keyMove = lastEpoch.keyMove();
        if (keyMove != null && !keyMove.isDecided()) {
            throw new PlanRefused("a move of keys cannot be paused; murmur plan abort ends it");
        }
        nextEpoch.plan = requireRunningPlan(nextEpoch).withPaused(shouldPause);
        return nextEpoch.build();
    }

    private static Planning.Plan requireRunningPlan(NextEpoch nextEpoch) {
        Planning.Plan plan = nextEpoch.plan;
        if (plan == null) {
            throw new PlanRefused("no plan is running");
        }
        return plan;
    }

    /// Discards the draft or, if there is none, aborts the running plan. Replicas that have moved stay where they
    /// are. Partitions whose number of replicas has already changed return to the old number.
    public static FormedCluster abort(FormedCluster lastEpoch, Viewpoint viewpoint) {
        NextEpoch nextEpoch = new NextEpoch(lastEpoch, viewpoint);
        if (!nextEpoch.draft.isEmpty()) {
            nextEpoch.draft.clear();
            return nextEpoch.build();
        }
        Planning.Plan plan = requireRunningPlan(nextEpoch);
        KeyMove keyMove = plan.keyMove();
        if (keyMove != null && keyMove.isDecided()) {
            throw new PlanRefused("the move of " + keyMove.namespace() + " is already "
                    + keyMove.phase().word() + ". The plan ends when the unused copy of its keys is deleted");
        } else if (keyMove != null) {
            return KeyMoves.cancel(lastEpoch, viewpoint, keyMove.run());
        }
        for (Lost lostNode : nextEpoch.lost) {
            if (lastEpoch.partitionMap().involves(lostNode.member().node())) {
                throw new PlanRefused(lostNode.member().name()
                        + " is permanently lost, so its replicas must be rebuilt; pause the plan, or add"
                        + " changes to it");
            }
        }
        nextEpoch.replicaSets = Moves.withoutCancellableMoves(lastEpoch.partitionMap());
        PartitionMap map = nextEpoch.map();
        List<NodeId> holders = map.nodes();
        nextEpoch.members.replaceAll(
                (_, member) -> member.withState(holders.contains(member.node()) ? State.ACTIVE : State.WAITING));
        FormedCluster.Rules currentRules = nextEpoch.rules;
        if (nextEpoch.replicaSets.stream().allMatch(set -> set.nodes().size() == currentRules.replicas())) {
            nextEpoch.endPlan(Steps.ABORTED + Steps.describe(plan) + ".");
        } else {
            // Some partitions already have the new number of replicas. Pretend that the plan's rules are active, and
            // start a plan back to the old ones.
            nextEpoch.rules = plan.rules();
            nextEpoch.plan = null;
            nextEpoch.planTowards(
                    List.of(new Planning.Change(
                            Planning.Kind.REPLICAS, "", "" + currentRules.replicas(), currentRules)),
                    currentRules);
        }
        return nextEpoch.build();
    }

    /// Admits a node as a member.
    public static FormedCluster admit(FormedCluster lastEpoch, Viewpoint viewpoint, Applicant applicant) {
        NextEpoch nextEpoch = new NextEpoch(lastEpoch, viewpoint);
        String name = applicant.name();
        Lost predecessor = nextEpoch.awaitingReplacement().stream()
                .filter(lostNode -> lostNode.replacement().equals(name))
                .findFirst()
                .orElse(null);
        requireNewNode(applicant, lastEpoch);
        if (lastEpoch.keyMove() != null && predecessor == null) {
            // The mover would not wait for the commands of the new node's clients.
            throw new PlanRefused("the keys of a namespace are being moved; " + name + " joins afterwards");
        }
        Member removed = Repairs.removedMemberFor(applicant, lastEpoch, viewpoint);
        if (predecessor == null && removed == null && !applicant.hasToken()) {
            throw new PlanRefused("murmur.cluster.join-token of " + name + " is missing, or not that of this cluster;"
                    + " murmur plan token shows it");
        }
        requireUnusedAddress(applicant.address(), name, nextEpoch);
        // If a replacement runs at the address that is configured for its name, it follows later changes of the
        // configuration.
        boolean isFixed = !applicant.address().equals(viewpoint.addresses().get(name));
        Member member = new Member(name, applicant.node()).at(applicant.address(), isFixed);
        if (predecessor != null) {
            nextEpoch.put(member.withPlacement(
                    predecessor.member().zone(), predecessor.member().weight()));
            nextEpoch.planTowards(List.of(), Objects.requireNonNullElse(lastEpoch.nextRules(), nextEpoch.rules));
        } else if (removed != null) {
            Repairs.readmit(nextEpoch, member, removed);
        } else if (applicant.joinsAtOnce() && lastEpoch.nextRules() == null) {
            nextEpoch.put(member);
            nextEpoch.planTowards(List.of(new Planning.Change(Planning.Kind.JOIN, name, "")), nextEpoch.rules);
        } else if (applicant.joinsAtOnce()) {
            throw new PlanRefused("replicas or namespaces are being changed; " + name + " joins afterwards");
        } else {
            nextEpoch.put(member.withState(State.WAITING));
        }
        return nextEpoch.build();
    }

    private static void requireNewNode(Applicant applicant, FormedCluster lastEpoch) {
        String name = applicant.name();
        if (lastEpoch.lostNodes().contains(applicant.node())) {
            throw new PlanRefused("the data directory of " + name + " was declared lost; empty it to join again");
        } else if (lastEpoch.nameOf(applicant.node()) != null) {
            throw new PlanRefused("the data directory of " + name + " is that of " + lastEpoch.nameOf(applicant.node())
                    + ", or a copy of it; a new node needs an empty one");
        } else if (lastEpoch.idOf(name) != null) {
            throw new PlanRefused("the cluster has a node " + name
                    + " with another data directory. If that directory is permanently lost, murmur plan"
                    + " replace " + name
                    + " gives its replicas to this one. For murmur recover, add this node to its own"
                    + " murmur.cluster.nodes instead, and restart it");
        } else if (lastEpoch.members().size() >= ClusterTerms.NODES_MAX) {
            throw new PlanRefused("a cluster has at most " + ClusterTerms.NODES_MAX + " members");
        }
    }

    static void requireUnusedAddress(String address, String name, NextEpoch nextEpoch) {
        for (Member other : nextEpoch.members.values()) {
            if (other.address().equalsIgnoreCase(address) && !other.name().equals(name)) {
                throw new PlanRefused(address + " is the address of " + other.name() + "; each node needs its own");
            }
        }
    }

    /// Returns an epoch that changes nothing except the stewards, where that is necessary.
    public static FormedCluster renewStewards(FormedCluster lastEpoch, Viewpoint viewpoint) {
        return new NextEpoch(lastEpoch, viewpoint).build();
    }

    /// Returns whether [#renewStewards] would choose more stewards. After a recovery, there are only as many stewards
    /// as nodes remained.
    public static boolean lacksStewards(FormedCluster lastEpoch, Viewpoint viewpoint) {
        int stewardCount = lastEpoch.stewards().nodes().size();
        return stewardCount
                        < FormedCluster.Stewards.countFor(lastEpoch.members().size())
                && stewardCount
                        < renewStewards(lastEpoch, viewpoint).stewards().nodes().size();
    }
}
