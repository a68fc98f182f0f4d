package io.murmur.cluster.plan;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Lost;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.bootstrap.durable.FormedCluster.State;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.Switches;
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

/// A mutable builder for the next epoch of a cluster. It starts as a copy of the last epoch, and [#build] returns
/// the result.

final class NextEpoch {

    final FormedCluster lastEpoch;
    final Viewpoint viewpoint;
    final TreeMap<String, Member> members = new TreeMap<>();
    final List<Lost> lost;
    final List<Planning.Change> draft;
    List<PartitionMap.ReplicaSet> replicaSets;
    FormedCluster.Rules rules;
    Planning.@Nullable Plan plan;
    String outcome;
    RepairRecord repairs;
    long tokenFloor;
    Switches switches;

    NextEpoch(FormedCluster lastEpoch, Viewpoint viewpoint) {
        this.lastEpoch = lastEpoch;
        this.viewpoint = viewpoint;
        for (Member member : lastEpoch.members()) {
            String configuredAddress = viewpoint.addresses().getOrDefault(member.name(), "");
            put(member.address().isEmpty() ? member.at(configuredAddress, false) : member);
        }
        this.lost = new ArrayList<>(lastEpoch.lost());
        this.draft = new ArrayList<>(lastEpoch.planning().draft());
        this.rules = lastEpoch.rules();
        this.plan = lastEpoch.planning().plan();
        this.outcome = lastEpoch.planning().outcome();
        this.repairs = lastEpoch.planning().repairs();
        this.tokenFloor = lastEpoch.planning().tokenFloor();
        this.switches = lastEpoch.planning().switches();
        this.replicaSets = ContactOrder.replicaSetsOf(lastEpoch.partitionMap());
    }

    void put(Member member) {
        members.put(member.name(), member);
    }

    /// Removes a member. If it was to replace a lost node, the lost node no longer waits for a replacement of that
    /// name.
    void remove(String name) {
        if (members.remove(name) != null) {
            lost.replaceAll(
                    lostNode -> lostNode.replacement().equals(name) ? new Lost(lostNode.member(), "") : lostNode);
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

    long number() {
        return lastEpoch.epoch() + 1;
    }

    /// Gives every partition this epoch, so that replicas refuse the requests of earlier ones.
    void raisePartitionEpochs() {
        replicaSets.replaceAll(set -> new PartitionMap.ReplicaSet(number(), set.nodes(), set.move()));
    }

    PartitionMap map() {
        return new PartitionMap(lastEpoch.epoch() + 1, lastEpoch.partitionMap().partitions(), replicaSets);
    }

    /// Returns the lost nodes whose replacements have not joined yet.
    List<Lost> awaitingReplacement() {
        return lost.stream()
                .filter(lostNode -> !lostNode.replacement().isEmpty() && !members.containsKey(lostNode.replacement()))
                .toList();
    }

    /// Starts a plan, or gives the running plan a new target. Moves that are in progress continue.
    ///
    /// @param wantedRules the rules at the end of the plan
    void planTowards(List<Planning.Change> changes, FormedCluster.Rules wantedRules) {
        KeyMove keyMove = lastEpoch.keyMove();
        if (keyMove != null && !keyMove.isDecided()) {
            // The mover relies on the members that it has begun with.
            KeyMoves.cancel(this);
        }
        FormedCluster.Rules targetRules = keyMove == null ? wantedRules : rules;
        List<Placement.Member> dataNodes = Stream.concat(
                        members.values().stream().filter(member -> member.state() == State.ACTIVE),
                        awaitingReplacement().stream().map(Lost::member))
                .map(member -> new Placement.Member(member.node(), member.zone(), member.weight()))
                .toList();
        if (dataNodes.size() < targetRules.replicas()) {
            throw new PlanRefused("each partition needs " + targetRules.replicas() + " replicas, and "
                    + dataNodes.size() + " nodes would hold data; let another node join first, or plan fewer replicas");
        }
        // Plan from the map as it will be once the moves in progress have ended.
        PartitionMap base = new PartitionMap(
                lastEpoch.epoch() + 1,
                lastEpoch.partitionMap().partitions(),
                replicaSets.stream()
                        .map(replicaSet ->
                                new PartitionMap.ReplicaSet(1, withReplacements(replicaSet.nodesAfterMove())))
                        .toList());
        PartitionMap target = Placement.nextMap(base, dataNodes, targetRules.replicas());
        repairs = repairs.notRunning();
        Planning.Plan previous = plan;
        List<Planning.Change> allChanges = new ArrayList<>(previous == null ? List.of() : previous.changes());
        allChanges.addAll(changes);
        int movesDone =
                previous == null ? 0 : Math.max(0, previous.moves() - Moves.remainingMoves(map(), previous.target()));
        plan = new Planning.Plan(
                allChanges,
                target,
                targetRules,
                // New rules take effect only after every member has caught up.
                targetRules.equals(rules)
                        ? List.of()
                        : members.values().stream().map(Member::node).toList(),
                movesDone + Moves.remainingMoves(map(), target),
                previous == null ? viewpoint.wallMillis() : previous.begunMillis(),
                previous != null && previous.isPaused(),
                previous == null ? null : previous.keyMove());
    }

    /// Substitutes the replacements for the lost nodes in `nodes`, and returns the list.
    private List<NodeId> withReplacements(List<NodeId> nodes) {
        for (Lost lostNode : lost) {
            Member replacement = members.get(lostNode.replacement());
            if (replacement != null && !nodes.contains(replacement.node())) {
                Collections.replaceAll(nodes, lostNode.member().node(), replacement.node());
            }
        }
        return nodes;
    }

    /// Ends the plan with the outcome `outcomeMessage`. A lost node that the map no longer lists needs no replacement.
    void endPlan(String outcomeMessage) {
        PartitionMap map = map();
        lost.replaceAll(
                lostNode -> map.involves(lostNode.member().node()) ? lostNode : new Lost(lostNode.member(), ""));
        plan = null;
        outcome = outcomeMessage;
        repairs = repairs.notRunning();
    }

    FormedCluster build() {
        PartitionMap map = map();
        return new FormedCluster(
                lastEpoch.cluster(),
                lastEpoch.terms(),
                List.copyOf(members.values()),
                map,
                rules,
                new FormedCluster.Stewards(
                        chooseStewards(map.nodes()), 0, lastEpoch.stewards().recovery()),
                lost,
                new Planning(draft, plan, outcome, repairs.withRemoved(stillRemoved()), tokenFloor, switches),
                lastEpoch.placement(),
                lastEpoch.functions(),
                lastEpoch.links());
    }

    /// Returns the nodes that self-repair has removed, without those whose name a member has again.
    private List<NodeId> stillRemoved() {
        return lost.stream()
                .map(Lost::member)
                .filter(member -> repairs.removed().contains(member.node()) && !members.containsKey(member.name()))
                .map(Member::node)
                .toList();
    }

    /// Chooses the stewards of the next epoch. The current stewards stay if they can. New stewards are reachable
    /// members that hold data, from different zones if possible.
    private List<NodeId> chooseStewards(List<NodeId> dataNodes) {
        List<NodeId> previous = lastEpoch.stewards().nodes();
        List<Member> candidates = new ArrayList<>(members.values());
        candidates.removeIf(member -> !dataNodes.contains(member.node())
                || viewpoint.isVacant().test(member.node())
                || !(previous.contains(member.node()) || viewpoint.isReachable().test(member.node())));
        if (candidates.isEmpty()) {
            return previous;
        }
        long stayingCount = candidates.stream()
                .filter(member -> member.state() != State.LEAVING)
                .count();
        // Members that are leaving are used only to reach three stewards.
        int count = FormedCluster.Stewards.countFor((int) Math.min(candidates.size(), Math.max(stayingCount, 3)));
        List<Member> chosen = new ArrayList<>();
        while (chosen.size() < count) {
            // Prefer a member that stays, then one from the least used zone, then a current steward.
            Member best = Collections.min(
                    candidates,
                    Comparator.comparing((Member member) -> member.state() == State.LEAVING)
                            .thenComparingLong(member -> countInZoneOf(member, chosen))
                            .thenComparing(member -> !previous.contains(member.node())));
            candidates.remove(best);
            chosen.add(best);
        }
        return chosen.stream()
                .sorted(Comparator.comparing(Member::name))
                .map(Member::node)
                .toList();
    }

    private static long countInZoneOf(Member member, List<Member> others) {
        return others.stream()
                .filter(other -> !other.zone().isEmpty() && other.zone().equals(member.zone()))
                .count();
    }
}
