package io.murmur.cluster.plan;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Lost;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.bootstrap.durable.FormedCluster.State;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.ring.ContactOrder;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Placement;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A mutable builder for the next epoch of a cluster. It starts as a copy of the last epoch, and [#finish] returns
/// the result.

final class NextEpoch {

    final FormedCluster last;
    final Viewpoint viewpoint;
    final TreeMap<String, Member> members = new TreeMap<>();
    final List<Lost> lost;
    final List<Planning.Change> draft;
    List<PartitionMap.ReplicaSet> sets;
    FormedCluster.Rules rules;
    Planning.@Nullable Plan plan;
    String outcome;

    NextEpoch(FormedCluster last, Viewpoint viewpoint) {
        this.last = last;
        this.viewpoint = viewpoint;
        for (Member member : last.members()) {
            String configured = viewpoint.addresses().getOrDefault(member.name(), "");
            put(member.address().isEmpty() ? member.at(configured, false) : member);
        }
        this.lost = new ArrayList<>(last.lost());
        this.draft = new ArrayList<>(last.planning().draft());
        this.rules = last.rules();
        this.plan = last.planning().plan();
        this.outcome = last.planning().outcome();
        // From the second epoch on, each replica list is stored in the order in which clients are sent to the
        // replicas.
        List<List<NodeId>> contacts = ContactOrder.of(last.partitionMap());
        this.sets = new ArrayList<>();
        for (PartitionMap.ReplicaSet set : last.partitionMap().replicaSets()) {
            sets.add(new PartitionMap.ReplicaSet(set.epoch(), contacts.get(sets.size()), set.move()));
        }
    }

    void put(Member member) {
        members.put(member.name(), member);
    }

    /// Removes a member. If it was to replace a lost node, the lost node no longer waits for a replacement of that
    /// name.
    void remove(String name) {
        if (members.remove(name) != null) {
            lost.replaceAll(one -> one.replacement().equals(name) ? new Lost(one.was(), "") : one);
        }
    }

    /// Returns the member called `name`.
    ///
    /// @throws PlanRefused when there is none
    Member member(String name) {
        Member member = members.get(name);
        if (member == null) {
            throw new PlanRefused(
                    name + " is not a member of the cluster; its members are " + String.join(", ", members.keySet()));
        }
        return member;
    }

    PartitionMap map() {
        return new PartitionMap(last.epoch() + 1, last.partitionMap().partitions(), sets);
    }

    /// Returns the lost nodes whose replacements have not joined yet.
    List<Lost> awaitingReplacement() {
        return lost.stream()
                .filter(one -> !one.replacement().isEmpty() && !members.containsKey(one.replacement()))
                .toList();
    }

    /// Starts a plan, or gives the running plan a new target. Moves that are in progress continue.
    ///
    /// @param wanted the rules at the end of the plan
    void planTowards(List<Planning.Change> changes, FormedCluster.Rules wanted) {
        List<Placement.Member> holders = Stream.concat(
                        members.values().stream().filter(member -> member.state() == State.ACTIVE),
                        awaitingReplacement().stream().map(Lost::was))
                .map(member -> new Placement.Member(member.node(), member.zone(), member.weight()))
                .toList();
        if (holders.size() < wanted.replicas()) {
            throw new PlanRefused("each partition needs " + wanted.replicas() + " replicas, and " + holders.size()
                    + " nodes would hold data; let another node join first, or plan fewer replicas");
        }
        // Plan from the map as it will be once the moves in progress have ended.
        PartitionMap base = new PartitionMap(
                last.epoch() + 1,
                last.partitionMap().partitions(),
                sets.stream()
                        .map(set -> new PartitionMap.ReplicaSet(1, withReplacements(set.after())))
                        .toList());
        PartitionMap target = Placement.after(base, holders, wanted.replicas());
        Planning.Plan before = plan;
        List<Planning.Change> all = new ArrayList<>(before == null ? List.of() : before.changes());
        all.addAll(changes);
        int done = before == null ? 0 : Math.max(0, before.moves() - Moves.left(map(), before.target()));
        plan = new Planning.Plan(
                all,
                target,
                wanted,
                // New rules take effect only after every member has caught up.
                wanted.equals(rules)
                        ? List.of()
                        : members.values().stream().map(Member::node).toList(),
                done + Moves.left(map(), target),
                before == null ? viewpoint.wallMillis() : before.begunMillis(),
                before != null && before.isPaused());
    }

    /// Substitutes the replacements for the lost nodes in `nodes`, and returns the list.
    private List<NodeId> withReplacements(List<NodeId> nodes) {
        for (Lost one : lost) {
            Member replacement = members.get(one.replacement());
            if (replacement != null && !nodes.contains(replacement.node())) {
                Collections.replaceAll(nodes, one.was().node(), replacement.node());
            }
        }
        return nodes;
    }

    /// Ends the plan with the outcome `how`. A lost node that the map no longer lists needs no replacement.
    void end(String how) {
        PartitionMap map = map();
        lost.replaceAll(one -> map.involves(one.was().node()) ? one : new Lost(one.was(), ""));
        plan = null;
        outcome = how;
    }

    FormedCluster finish() {
        PartitionMap map = map();
        return new FormedCluster(
                last.cluster(),
                last.terms(),
                List.copyOf(members.values()),
                map,
                rules,
                new FormedCluster.Stewards(
                        stewards(map.nodes()), 0, last.stewards().recovery()),
                lost,
                new Planning(draft, plan, outcome));
    }

    /// Chooses the stewards of the next epoch. The current stewards stay if they can. New stewards are reachable
    /// members that hold data, from different zones if possible.
    private List<NodeId> stewards(List<NodeId> holders) {
        List<NodeId> before = last.stewards().nodes();
        List<Member> candidates = new ArrayList<>(members.values());
        candidates.removeIf(member -> !holders.contains(member.node())
                || viewpoint.isVacant().test(member.node())
                || !(before.contains(member.node()) || viewpoint.isReachable().test(member.node())));
        if (candidates.isEmpty()) {
            return before;
        }
        long staying = candidates.stream()
                .filter(member -> member.state() != State.LEAVING)
                .count();
        // Members that are leaving are used only to reach three stewards.
        int count = FormedCluster.Stewards.countAmong((int) Math.min(candidates.size(), Math.max(staying, 3)));
        List<Member> chosen = new ArrayList<>();
        while (chosen.size() < count) {
            // Prefer a member that stays, then one from the least used zone, then a current steward.
            Member best = Collections.min(
                    candidates,
                    Comparator.comparing((Member member) -> member.state() == State.LEAVING)
                            .thenComparingLong(member -> inZoneOf(member, chosen))
                            .thenComparing(member -> !before.contains(member.node())));
            candidates.remove(best);
            chosen.add(best);
        }
        return chosen.stream()
                .sorted(Comparator.comparing(Member::name))
                .map(Member::node)
                .toList();
    }

    private static long inZoneOf(Member member, List<Member> others) {
        return others.stream()
                .filter(other -> !other.zone().isEmpty() && other.zone().equals(member.zone()))
                .count();
    }
}
