package io.murmur.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Models the elections and entries of a Raft log whose replicas come from the partition map, not from the log
/// itself.
///
/// Each replica counts majorities by the epoch that it knows, however old. An election is one step, because a voter
/// accepts nothing from an earlier term afterwards. Acknowledgements are collected one by one, and a follower copies
/// its leader's whole log.
final class RaftMoveModel {

    private static final int MAJORITY = 2;

    /// The state of one replica.
    ///
    /// @param log the terms of the replica's entries, as digits
    /// @param holders the nodes that have acknowledged the last entry within the replica's epoch; 0 unless the
    ///     replica is the leader
    record Replica(int term, int epoch, String log, boolean isLeader, int holders) {

        Replica following(int newTerm, int newEpoch, String newLog) {
            return new Replica(newTerm, Math.max(epoch, newEpoch), newLog, false, 0);
        }

        Replica leading(String newLog, int newHolders) {
            return new Replica(term, epoch, newLog, true, newHolders);
        }
    }

    /// One state of the model.
    ///
    /// @param decided the last epoch of the plan that was decided
    /// @param isFilled whether the next epoch may remove the old replica
    /// @param ledTerms the terms that had a leader, as bits. Bit 0 means that a term had two leaders or that
    ///     committed logs differ.
    record State(List<Replica> replicas, int decided, boolean isFilled, String committed, int ledTerms) {

        State with(int node, Replica changed) {
            Replica[] all = replicas.toArray(Replica[]::new);
            all[node] = changed;
            return new State(List.of(all), decided, isFilled, committed, ledTerms);
        }

        boolean isBroken() {
            return (ledTerms & 1) != 0
                    || replicas.stream()
                            .anyMatch(one ->
                                    one.isLeader && one.term > lastTerm(committed) && !one.log.startsWith(committed));
        }
    }

    private static final Replica NEW = new Replica(0, 0, "", false, 0);
    static final State BEGIN = new State(List.of(NEW, NEW, NEW, NEW), 0, false, "", 0);

    private final List<Epoch> plan;
    private final int termsMax;
    private final int entriesMax;
    private final Set<MoveRule> rules;

    RaftMoveModel(List<Epoch> plan, int termsMax, int entriesMax, Set<MoveRule> rules) {
        this.plan = plan;
        this.termsMax = termsMax;
        this.entriesMax = entriesMax;
        this.rules = rules;
    }

    private static int lastTerm(String log) {
        return log.isEmpty() ? 0 : log.charAt(log.length() - 1) - '0';
    }

    List<State> next(State state) {
        List<State> next = new ArrayList<>();
        for (int node = 0; node < Epoch.NODES; node++) {
            Replica one = state.replicas.get(node);
            if (one.epoch < state.decided) {
                boolean leads = one.isLeader && mayLead(node, one.epoch + 1);
                next.add(state.with(node, new Replica(one.term, one.epoch + 1, one.log, leads, 0)));
            }
            for (int term = one.term + 1; term <= termsMax && mayLead(node, one.epoch); term++) {
                elect(state, node, term, next);
            }
            if (one.isLeader) {
                lead(state, node, next);
            }
        }
        int following = state.decided + 1;
        if (following < plan.size() && (state.isFilled || plan.get(following).stage() != Epoch.Stage.LEAVING)) {
            next.add(new State(state.replicas, following, false, state.committed, state.ledTerms));
        }
        return next;
    }

    private boolean mayLead(int node, int epoch) {
        Epoch known = plan.get(epoch);
        return Epoch.has(known.stage() == Epoch.Stage.MOVING ? known.from() : known.to(), node);
    }

    private boolean isMajority(int nodes, int epoch) {
        return plan.get(epoch).isQuorum(nodes, MAJORITY, rules.contains(MoveRule.ASK_BOTH_LISTS));
    }

    private boolean heeds(Replica asked, Replica asking) {
        return asked.epoch <= asking.epoch || !rules.contains(MoveRule.REFUSE_OLDER_EPOCH);
    }

    private void elect(State state, int node, int term, List<State> next) {
        Replica candidate = state.replicas.get(node);
        int willing = 0;
        for (int other : Epoch.each(plan.get(candidate.epoch).members())) {
            Replica voter = state.replicas.get(other);
            int ahead = lastTerm(candidate.log) - lastTerm(voter.log);
            boolean hasAll = ahead > 0 || (ahead == 0 && candidate.log.length() >= voter.log.length());
            willing |= voter.term < term && hasAll && heeds(voter, candidate) ? 1 << other : 0;
        }
        for (int voters = willing; voters > 0; voters = (voters - 1) & willing) {
            if (Epoch.has(voters, node) && isMajority(voters, candidate.epoch)) {
                next.add(elected(state, node, term, voters));
            }
        }
    }

    private static State elected(State state, int node, int term, int voters) {
        int led = state.ledTerms | 1 << term | (state.ledTerms >> term & 1);
        State after = new State(state.replicas, state.decided, state.isFilled, state.committed, led);
        Replica candidate = state.replicas.get(node);
        for (int other : Epoch.each(voters)) {
            Replica voter = state.replicas.get(other);
            after = after.with(other, voter.following(term, candidate.epoch, voter.log));
        }
        return after.with(node, after.replicas.get(node).leading(candidate.log, 0));
    }

    private void lead(State state, int node, List<State> next) {
        Replica leader = state.replicas.get(node);
        if (leader.log.length() < entriesMax) {
            next.add(state.with(node, leader.leading(leader.log + leader.term, 0)));
        }
        for (int other : Epoch.each(plan.get(leader.epoch).members() & ~(1 << node))) {
            Replica follower = state.replicas.get(other);
            if (follower.term <= leader.term && heeds(follower, leader)) {
                String log = follower.log.startsWith(leader.log) ? follower.log : leader.log;
                State after = state.with(other, follower.following(leader.term, leader.epoch, log))
                        .with(node, leader.leading(leader.log, leader.holders | 1 << node | 1 << other));
                next.add(acknowledged(after, after.replicas.get(node)));
            }
        }
    }

    private State acknowledged(State state, Replica leader) {
        boolean commits = lastTerm(leader.log) == leader.term && isMajority(leader.holders, leader.epoch);
        Epoch epoch = plan.get(leader.epoch);
        boolean fills = leader.epoch == state.decided
                && epoch.stage() == Epoch.Stage.MOVING
                && Epoch.has(leader.holders, epoch.joining())
                && (commits || !rules.contains(MoveRule.COMMIT_WHILE_MOVING));
        String committed = commits && leader.log.startsWith(state.committed) ? leader.log : state.committed;
        int led = state.ledTerms | (commits && !committed.startsWith(leader.log) ? 1 : 0);
        return new State(state.replicas, state.decided, state.isFilled || fills, committed, led);
    }
}
