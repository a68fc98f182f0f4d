package io.murmur.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Models one write, and a read that begins after the write was acknowledged, while a leaderless partition moves.
///
/// Both coordinators may have any decided epoch, however old. Their requests arrive at any time or never, and they
/// may count replies arbitrarily late. A node learns an epoch from a request, or at any other time. A node drops its
/// rows as soon as an epoch does not list it.
final class QuorumMoveModel {

    private static final int EPOCH_BITS = 3;

    /// One state of the model.
    ///
    /// @param decided the last epoch of the plan that was decided
    /// @param known the epoch that each node knows
    /// @param holders the nodes that have the write
    /// @param sources the nodes from which the new replica has copied in this move
    /// @param epoch the epoch of the write's coordinator or, once the write is acknowledged, of the read's
    ///     coordinator
    /// @param answered the nodes that have acknowledged the write, or that have replied to the read without a value
    record State(int decided, int known, int holders, int sources, boolean isReading, int epoch, int answered) {

        int epochOf(int node) {
            return known >> (EPOCH_BITS * node) & ((1 << EPOCH_BITS) - 1);
        }

        State learn(int node, int learned) {
            int more = Math.max(0, learned - epochOf(node)) << (EPOCH_BITS * node);
            return new State(decided, known + more, holders, sources, isReading, epoch, answered);
        }

        State heldBy(int nodes, int copiedFrom) {
            return new State(decided, known, nodes, copiedFrom, isReading, epoch, answered);
        }

        State asking(boolean reads, int under, int nodes) {
            return new State(decided, known, holders, sources, reads, under, nodes);
        }
    }

    static final State BEGIN = new State(0, 0, 0, 0, false, 0, 0);

    private final List<Epoch> plan;
    private final int writeQuorum;
    private final int readQuorum;
    private final Set<MoveRule> rules;

    QuorumMoveModel(List<Epoch> plan, int writeQuorum, int readQuorum, Set<MoveRule> rules) {
        this.plan = plan;
        this.writeQuorum = writeQuorum;
        this.readQuorum = readQuorum;
        this.rules = rules;
    }

    boolean missesWrite(State state) {
        return state.isReading && isQuorum(state, readQuorum);
    }

    private boolean isQuorum(State state, int count) {
        return plan.get(state.epoch).isQuorum(state.answered, count, rules.contains(MoveRule.ASK_BOTH_LISTS));
    }

    List<State> next(State state) {
        List<State> next = new ArrayList<>();
        ask(state, next);
        for (int later = state.epoch + 1; later <= state.decided; later++) {
            next.add(state.asking(
                    state.isReading, later, rules.contains(MoveRule.COUNT_WITHIN_EPOCH) ? 0 : state.answered));
        }
        if (!state.isReading && isQuorum(state, writeQuorum)) {
            next.add(state.asking(true, 0, 0));
        }
        fill(state, next);
        drop(state, next);
        if (mayDecideNext(state)) {
            next.add(new State(
                    state.decided + 1, state.known, state.holders, 0, state.isReading, state.epoch, state.answered));
        }
        return next;
    }

    private void ask(State state, List<State> next) {
        for (int node : Epoch.each(plan.get(state.epoch).members())) {
            if (state.epochOf(node) > state.epoch && rules.contains(MoveRule.REFUSE_OLDER_EPOCH)) {
                continue;
            }
            State asked =
                    state.learn(node, state.epoch).asking(state.isReading, state.epoch, state.answered | 1 << node);
            if (!state.isReading) {
                next.add(asked.heldBy(state.holders | 1 << node, state.sources));
            } else if (!Epoch.has(state.holders, node)) {
                next.add(asked);
            }
        }
    }

    private void fill(State state, List<State> next) {
        Epoch epoch = plan.get(state.decided);
        for (int source : Epoch.each(epoch.stage() == Epoch.Stage.MOVING ? epoch.from() : 0)) {
            int copied = Epoch.has(state.holders, source) ? 1 << epoch.joining() : 0;
            next.add(state.learn(epoch.joining(), state.decided)
                    .learn(source, rules.contains(MoveRule.FILL_WITHIN_EPOCH) ? state.decided : 0)
                    .heldBy(state.holders | copied, state.sources | 1 << source));
        }
    }

    private void drop(State state, List<State> next) {
        for (int node : Epoch.each(state.holders)) {
            for (int epoch = state.epochOf(node); epoch <= state.decided; epoch++) {
                if (!Epoch.has(plan.get(epoch).members(), node)) {
                    next.add(state.learn(node, epoch).heldBy(state.holders & ~(1 << node), state.sources));
                }
            }
        }
    }

    private boolean mayDecideNext(State state) {
        int enough = Epoch.REPLICAS
                - Math.min(writeQuorum, readQuorum)
                + (rules.contains(MoveRule.FILL_FROM_ENOUGH) ? 1 : 0);
        return state.decided + 1 < plan.size()
                && (plan.get(state.decided + 1).stage() != Epoch.Stage.LEAVING
                        || Integer.bitCount(state.sources) >= enough);
    }
}
