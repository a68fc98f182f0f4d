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
    private static final String ZONE = "[A-Za-z0-9._-]{0,63}";

    private final NextEpoch next;

    private Changes(NextEpoch next) {
        this.next = next;
    }

    /// Commits the draft: applies its changes, and starts a plan or extends the running one.
    ///
    /// @throws PlanRefused when a change is not possible
    static void commit(NextEpoch next) {
        Planning.Plan running = next.plan;
        FormedCluster.Rules wanted = running == null ? next.rules : running.rules();
        Changes changes = new Changes(next);
        for (Planning.Change change : next.draft) {
            FormedCluster.Rules rules = change.rules();
            if (rules != null && (running != null || !wanted.equals(next.rules))) {
                throw new PlanRefused("replicas and namespaces change one at a time, and while no other plan runs");
            }
            wanted = rules == null ? wanted : rules;
            changes.apply(change);
        }
        if (running == null && !wanted.equals(next.rules)) {
            // Raise the epoch of every partition, so that no operation that began with only the old quorums can
            // succeed.
            next.sets.replaceAll(set -> new PartitionMap.ReplicaSet(next.last.epoch() + 1, set.nodes(), set.move()));
        }
        next.planTowards(next.draft, wanted);
        next.draft.clear();
    }

    private void apply(Planning.Change change) {
        String name = change.name();
        switch (change.kind()) {
            case JOIN -> next.put(waiting(name).in(State.ACTIVE));
            case LEAVE -> leave(next.member(name));
            case LOSE -> lose(name, "");
            case REPLACE -> replace(name, change.value().isEmpty() ? name : change.value());
            case WEIGHT -> next.put(next.member(name).placed(next.member(name).zone(), parseWeight(change.value())));
            case ZONE ->
                next.put(next.member(name)
                        .placed(parseZone(change.value()), next.member(name).weight()));
            case ADDRESS -> {
                Orders.requireFree(change.value(), name, next);
                next.put(next.member(name).at(change.value(), true));
            }
            // These changes need no edit of the members. The new plan executes them.
            case REPLICAS, NAMESPACE, BALANCE -> {}
        }
    }

    private Member waiting(String name) {
        Member member = next.members.get(name);
        if (member == null) {
            throw new PlanRefused(name + " has not asked to join yet; start it with the address of a member in"
                    + " murmur.cluster.nodes, and with murmur.cluster.join-token");
        } else if (member.state() == State.ACTIVE) {
            throw new PlanRefused(name + activeBecause(name));
        } else if (!isReachable(member)) {
            throw new PlanRefused(name + " cannot be reached, so it could not fetch its replicas");
        }
        return member;
    }

    /// Returns the explanation of why an active member cannot join. A member is active from the commit on, even
    /// before it has any data.
    private String activeBecause(String name) {
        Member before = next.last.member(name);
        Planning.Plan running = next.last.planning().plan();
        if (before == null || before.state() != State.ACTIVE) {
            return " gets its replicas from another change of the draft; murmur plan shows it";
        }
        return running != null && running.target().involves(before.node())
                ? " gets its share from the running plan; murmur plan watch shows the progress"
                : " already holds data; if it has less than its share, run murmur plan balance";
    }

    private boolean isReachable(Member member) {
        return next.viewpoint.isReachable().test(member.node());
    }

    private void leave(Member member) {
        // After an abort, a node may be waiting and still have rows to hand over.
        boolean holdsNothing =
                member.state() == State.WAITING && !next.last.partitionMap().involves(member.node());
        if (holdsNothing && !isReachable(member)) {
            next.remove(member.name());
        } else if (isReachable(member)) {
            next.put(member.in(State.LEAVING));
        } else {
            throw new PlanRefused(member.name()
                    + " cannot be reached, so it cannot hand over its data; start it, or add --lost if its"
                    + " data is permanently lost");
        }
    }

    private void replace(String name, String replacementName) {
        Member was = lose(name, replacementName);
        // If the replacement has not asked to join yet, it gets the zone and the weight when it is admitted.
        if (next.members.containsKey(replacementName)) {
            next.put(waiting(replacementName).placed(was.zone(), was.weight()).in(State.ACTIVE));
        }
    }

    /// Declares the node `name` lost, and returns its entry as a member. If the node is already lost, this only
    /// changes its replacement.
    private Member lose(String name, String replacement) {
        Lost known = next.members.containsKey(name)
                ? null
                : next.awaitingReplacement().stream()
                        .filter(one -> one.was().name().equals(name))
                        .findFirst()
                        .orElse(null);
        Member member = known == null ? next.member(name) : known.was();
        if (known == null && isReachable(member)) {
            throw new PlanRefused(name + " is reachable and holds its data; use murmur plan leave, or stop it first");
        }
        next.remove(name);
        next.lost.remove(known);
        next.lost.add(new Lost(member, replacement));
        requireMajorities(name);
        return member;
    }

    /// Refuses the loss if a partition would keep no majority. Such a partition may lack acknowledged writes, and
    /// its Raft group cannot elect a leader.
    private void requireMajorities(String name) {
        Set<NodeId> gone = new TreeSet<>();
        next.lost.forEach(one -> gone.add(one.was().node()));
        for (PartitionMap.ReplicaSet set : next.sets) {
            long left =
                    set.nodes().stream().filter(node -> !gone.contains(node)).count();
            if (left < set.nodes().size()
                    && left < Quorums.majorityOf(set.nodes().size())) {
                throw new PlanRefused("without " + name + " some partitions have " + left + " of "
                        + set.nodes().size()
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
        if (!text.matches(ZONE)) {
            throw new PlanRefused("the name of a zone has at most 63 letters, digits, dots, dashes and underscores");
        }
        return text;
    }
}
