package io.murmur.cluster.plan;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Lost;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.bootstrap.durable.FormedCluster.State;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Objects;

/// The requests with which operators and joining nodes change a cluster. Each of them turns the last epoch into a
/// proposal for the next one, or throws [PlanRefused]. All methods are pure functions.

public final class Orders {

    private static final int DRAFT_MAX = 256;

    /// A node that asks to become a member.
    ///
    /// @param hasToken whether the node has presented a join token of this cluster
    /// @param atOnce whether the node gets its replicas at once, without an operator's plan
    public record Applicant(String name, NodeId node, String address, boolean hasToken, boolean atOnce) {}

    private Orders() {}

    /// Adds changes to the draft, after checking that they could be committed.
    public static FormedCluster draft(FormedCluster last, Viewpoint viewpoint, List<Planning.Change> changes) {
        NextEpoch next = new NextEpoch(last, viewpoint);
        for (Planning.Change change : changes) {
            // A new change replaces an earlier one of the same kind for the same name.
            next.draft.removeIf(
                    other -> other.kind() == change.kind() && other.name().equals(change.name()));
            next.draft.add(change);
        }
        if (next.draft.size() > DRAFT_MAX) {
            throw new PlanRefused("a draft has at most " + DRAFT_MAX + " changes; commit these first");
        }
        FormedCluster drafted = next.finish();
        // The result is not needed: the preview throws if the draft could not be committed.
        var _ = preview(drafted, viewpoint);
        return drafted;
    }

    /// Refuses a change of replicas or namespaces while a plan runs. Must be called before the change is compared
    /// with the current rules, because that plan may be about to replace them.
    public static void requireNoPlan(FormedCluster last) {
        Planning.Plan plan = last.planning().plan();
        if (plan != null) {
            throw new PlanRefused(
                    "replicas and namespaces change only while no other plan runs, but this plan is running: "
                            + Steps.describe(plan)
                            + ". Wait for it with murmur plan watch, or end it with murmur plan abort");
        }
    }

    /// Returns the error for a change of replicas or namespaces that requests the current rules.
    public static PlanRefused nothingToChange(FormedCluster last) {
        return last.planning().draft().stream()
                .filter(change -> change.rules() != null)
                .findFirst()
                .map(change -> new PlanRefused("these settings are active, but the draft has another change: " + change
                        + ". murmur plan abort discards the draft"))
                .orElseGet(() -> new PlanRefused("the cluster already has these settings"));
    }

    /// Returns the epoch that a commit would propose. Announced nodes that have not asked to join yet are omitted.
    public static FormedCluster preview(FormedCluster last, Viewpoint viewpoint) {
        NextEpoch next = new NextEpoch(last, viewpoint);
        next.draft.removeIf(change -> isAnnounced(change) && last.member(change.name()) == null);
        Changes.commit(next);
        return next.finish();
    }

    /// Returns whether a change announces the address of a node that will join, so that its certificate is
    /// accepted.
    public static boolean isAnnounced(Planning.Change change) {
        return change.kind() == Planning.Kind.JOIN && !change.value().isEmpty();
    }

    /// Commits the draft, which starts its execution.
    public static FormedCluster commit(FormedCluster last, Viewpoint viewpoint) {
        NextEpoch next = new NextEpoch(last, viewpoint);
        if (next.draft.isEmpty()) {
            throw new PlanRefused("there is nothing to commit; murmur plan --help lists what can be planned");
        }
        Changes.commit(next);
        return next.finish();
    }

    /// Pauses or resumes the running plan. While it is paused, no further move begins.
    public static FormedCluster pause(FormedCluster last, Viewpoint viewpoint, boolean pauses) {
        NextEpoch next = new NextEpoch(last, viewpoint);
        next.plan = running(next).paused(pauses);
        return next.finish();
    }

    private static Planning.Plan running(NextEpoch next) {
        Planning.Plan plan = next.plan;
        if (plan == null) {
            throw new PlanRefused("no plan is running");
        }
        return plan;
    }

    /// Discards the draft or, if there is none, aborts the running plan. Replicas that have moved stay where they
    /// are. Partitions whose number of replicas has already changed return to the old number.
    public static FormedCluster abort(FormedCluster last, Viewpoint viewpoint) {
        NextEpoch next = new NextEpoch(last, viewpoint);
        if (!next.draft.isEmpty()) {
            next.draft.clear();
            return next.finish();
        }
        Planning.Plan plan = running(next);
        for (Lost one : next.lost) {
            if (last.partitionMap().involves(one.was().node())) {
                throw new PlanRefused(one.was().name()
                        + " is permanently lost, so its replicas must be rebuilt; pause the plan, or add"
                        + " changes to it");
            }
        }
        next.sets = Moves.aborted(last.partitionMap());
        PartitionMap map = next.map();
        List<NodeId> holders = map.nodes();
        next.members.replaceAll(
                (_, member) -> member.in(holders.contains(member.node()) ? State.ACTIVE : State.WAITING));
        FormedCluster.Rules old = next.rules;
        if (next.sets.stream().allMatch(set -> set.nodes().size() == old.replicas())) {
            next.end("The last plan was aborted: " + Steps.describe(plan) + ".");
        } else {
            // Some partitions already have the new number of replicas. Pretend that the plan's rules are active, and
            // start a plan back to the old ones.
            next.rules = plan.rules();
            next.plan = null;
            next.planTowards(List.of(new Planning.Change(Planning.Kind.REPLICAS, "", "" + old.replicas(), old)), old);
        }
        return next.finish();
    }

    /// Admits a node as a member.
    public static FormedCluster admit(FormedCluster last, Viewpoint viewpoint, Applicant applicant) {
        NextEpoch next = new NextEpoch(last, viewpoint);
        String name = applicant.name();
        Lost predecessor = next.awaitingReplacement().stream()
                .filter(one -> one.replacement().equals(name))
                .findFirst()
                .orElse(null);
        requireNew(applicant, last);
        if (predecessor == null && !applicant.hasToken()) {
            throw new PlanRefused("murmur.cluster.join-token of " + name + " is missing, or not that of this cluster;"
                    + " murmur plan token shows it");
        }
        requireFree(applicant.address(), name, next);
        // If a replacement runs at the address that is configured for its name, it follows later changes of the
        // configuration.
        boolean isFixed = !applicant.address().equals(viewpoint.addresses().get(name));
        Member member = new Member(name, applicant.node()).at(applicant.address(), isFixed);
        if (predecessor != null) {
            next.put(member.placed(predecessor.was().zone(), predecessor.was().weight()));
            next.planTowards(List.of(), Objects.requireNonNullElse(last.nextRules(), next.rules));
        } else if (applicant.atOnce() && last.nextRules() == null) {
            next.put(member);
            next.planTowards(List.of(new Planning.Change(Planning.Kind.JOIN, name, "")), next.rules);
        } else if (applicant.atOnce()) {
            throw new PlanRefused("replicas or namespaces are being changed; " + name + " joins afterwards");
        } else {
            next.put(member.in(State.WAITING));
        }
        return next.finish();
    }

    private static void requireNew(Applicant applicant, FormedCluster last) {
        String name = applicant.name();
        if (last.lostNodes().contains(applicant.node())) {
            throw new PlanRefused("the data directory of " + name + " was declared lost; empty it to join again");
        } else if (last.nameOf(applicant.node()) != null) {
            throw new PlanRefused("the data directory of " + name + " is that of " + last.nameOf(applicant.node())
                    + ", or a copy of it; a new node needs an empty one");
        } else if (last.idOf(name) != null) {
            throw new PlanRefused("the cluster has a node " + name
                    + " with another data directory. If that directory is permanently lost, murmur plan"
                    + " replace " + name
                    + " gives its replicas to this one. For murmur recover, add this node to its own"
                    + " murmur.cluster.nodes instead, and restart it");
        } else if (last.members().size() >= ClusterTerms.NODES_MAX) {
            throw new PlanRefused("a cluster has at most " + ClusterTerms.NODES_MAX + " members");
        }
    }

    static void requireFree(String address, String name, NextEpoch next) {
        for (Member other : next.members.values()) {
            if (other.address().equalsIgnoreCase(address) && !other.name().equals(name)) {
                throw new PlanRefused(address + " is the address of " + other.name() + "; each node needs its own");
            }
        }
    }

    /// Returns an epoch that changes nothing except the stewards, where that is necessary.
    public static FormedCluster renew(FormedCluster last, Viewpoint viewpoint) {
        return new NextEpoch(last, viewpoint).finish();
    }

    /// Returns whether [#renew] would choose more stewards. After a recovery, there are only as many stewards as
    /// nodes remained.
    public static boolean lacksStewards(FormedCluster last, Viewpoint viewpoint) {
        int stewards = last.stewards().nodes().size();
        return stewards < FormedCluster.Stewards.countAmong(last.members().size())
                && stewards < renew(last, viewpoint).stewards().nodes().size();
    }
}
