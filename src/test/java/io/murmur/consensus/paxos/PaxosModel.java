package io.murmur.consensus.paxos;

import static org.junit.jupiter.api.Assertions.fail;

import io.murmur.cluster.ring.Replicas;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A model of one register on three real acceptors, with a few commands that use real [Round]s. Each command returns
/// the value, and may replace it. A command has one attempt, and chooses its rounds as [Proposer] does.
///
/// A request arrives at any time, any number of times or never, and its reply may be lost. A late reply is equivalent
/// to a delay of the requests that follow it. One acceptor may restart, or age its promises.
final class PaxosModel {

    static final String DELETED = "";
    private static final List<NodeId> NODES = List.of(PlayedGroup.A, PlayedGroup.B, PlayedGroup.C);
    private static final Replicas REPLICAS = Replicas.first(NODES);
    private static final int ALL_NODES = (1 << NODES.size()) - 1;
    private static final Key KEY = ModelAcceptors.KEY;

    /// @param node the node of the command's proposer, which runs its commands one at a time
    /// @param round the round of the command's ballot if it prepares, or 0 for a read that never prepares
    /// @param written the value to write, or null for a read
    record Order(int node, int round, @Nullable String written) {}

    /// @param behind a bit set of the commands that were answered before this command began
    /// @param ask the current request, or null when the command has ended
    /// @param found the command's reply, as far as it is known
    record Run(int behind, PaxosMessage.@Nullable Ask ask, Round round, String found, boolean isAnswered) {}

    /// @param runs null for the commands that have not begun
    /// @param confirmed the acceptors that have held the deletion, as bits
    /// @param restarted the node whose proposer has a new number; -1 if there is none
    record State(
            List<Integer> acceptors,
            List<@Nullable Run> runs,
            Set<PaxosMessage> sent,
            int confirmed,
            boolean mayFail,
            int restarted) {

        State with(int command, Run run) {
            return new State(acceptors, replaced(runs, command, run), sent, confirmed, mayFail, restarted);
        }

        State sending(PaxosMessage message) {
            Set<PaxosMessage> more = new HashSet<>(sent);
            return more.add(message) ? new State(acceptors, runs, more, confirmed, mayFail, restarted) : this;
        }
    }

    private final List<Order> orders;
    private final Safeguards safeguards;
    private final ModelAcceptors acceptors;
    private final Map<List<@Nullable Run>, Boolean> verdicts = new HashMap<>();

    PaxosModel(List<Order> orders, Safeguards safeguards) {
        this.orders = orders;
        this.safeguards = safeguards;
        this.acceptors = new ModelAcceptors(
                safeguards,
                orders.stream()
                        .flatMap(order -> Stream.of(order.node(), order.node() + NODES.size())
                                .map(proposer -> new Ballot(0, order.round(), proposer, 0)))
                        .flatMap(
                                first -> Stream.iterate(first, Ballot::nextStep).limit(orders.size()))
                        .toList());
    }

    private static <T extends @Nullable Object> List<T> replaced(List<T> list, int place, T element) {
        List<T> copy = new ArrayList<>(list);
        copy.set(place, element);
        return copy;
    }

    State begin(boolean mayFail) {
        return new State(
                Collections.nCopies(NODES.size(), ModelAcceptors.NEW),
                Collections.nCopies(orders.size(), null),
                Set.of(),
                0,
                mayFail,
                -1);
    }

    List<State> next(State state) {
        List<State> next = new ArrayList<>();
        for (int command = 0; command < orders.size(); command++) {
            if (mayBegin(state, command)) {
                next.add(begin(state, command));
            }
        }
        for (int node = 0; node < NODES.size(); node++) {
            for (PaxosMessage message : state.sent()) {
                deliver(state, node, message, next);
            }
            if (state.mayFail()) {
                next.add(fail(state, node, ModelAcceptors.Fault.AGE));
                next.add(fail(state, node, ModelAcceptors.Fault.RESTART));
            }
        }
        return next;
    }

    private boolean mayBegin(State state, int command) {
        for (int earlier = 0; earlier < command; earlier++) {
            Run run = state.runs().get(earlier);
            if (orders.get(earlier).node() == orders.get(command).node() && (run == null || run.ask() != null)) {
                return false;
            }
        }
        return state.runs().get(command) == null;
    }

    private State begin(State state, int command) {
        Order order = orders.get(command);
        Proposal held = acceptors.held(state.acceptors().get(order.node()));
        int proposer = order.node() + (state.restarted() == order.node() ? NODES.size() : 0);
        int behind = IntStream.range(0, orders.size())
                .filter(other -> isAnswered(state.runs().get(other)))
                .map(other -> 1 << other)
                .sum();
        if (order.round() == 0) {
            return ask(state, command, behind, new PaxosMessage.Read(command, 1, KEY), held, held);
        } else if (order.written() != null && held.exists() && held.ballot().proposer() == proposer) {
            return accept(state, command, behind, held.ballot().nextStep(), held);
        }
        Ballot ballot = new Ballot(0, order.round(), proposer, 0);
        return ask(
                state, command, behind, new PaxosMessage.Prepare(command, 1, KEY, ballot, held.ballot()), held, held);
    }

    private State accept(State state, int command, int behind, Ballot ballot, Proposal base) {
        String written = orders.get(command).written();
        Proposal next = new Proposal(ballot, 1, 0, Item.NEVER, written == null ? base.state() : Value.of(written));
        return ask(state, command, behind, new PaxosMessage.Accept(command, 1, KEY, next), next, base);
    }

    /// The proposer's own acceptor goes first.
    private State ask(State state, int command, int behind, PaxosMessage.Ask ask, Proposal known, Proposal base) {
        int node = orders.get(command).node();
        ModelAcceptors.Step own = acceptors.on(state.acceptors().get(node), ask);
        Run run = new Run(behind, ask, Round.begin(known), base.state().toString(), false);
        State asked = stored(state, node, own.state()).with(command, run);
        return answered(own.answer() instanceof PaxosMessage.Refused ? asked : asked.sending(ask), node, ask, own);
    }

    private void deliver(State state, int node, PaxosMessage message, List<State> next) {
        ModelAcceptors.Step step = acceptors.on(state.acceptors().get(node), message);
        State stored = state;
        if (step.state() != state.acceptors().get(node)) {
            stored = stored(state, node, step.state());
            next.add(stored);
        }
        if (message instanceof PaxosMessage.Ask ask) {
            next.add(answered(stored, node, ask, step));
        }
    }

    /// The register is purged when all acceptors have held the same deletion.
    private State stored(State state, int node, int acceptor) {
        Proposal held = acceptors.held(acceptor);
        boolean isDeletion = held.exists()
                && orders.stream()
                        .anyMatch(order -> DELETED.equals(order.written())
                                && order.node() == held.ballot().proposer() % NODES.size()
                                && held.state().length() == 0);
        State next = new State(
                replaced(state.acceptors(), node, acceptor),
                state.runs(),
                state.sent(),
                state.confirmed() | (isDeletion ? 1 << node : 0),
                state.mayFail(),
                state.restarted());
        return isDeletion && next.confirmed() == ALL_NODES
                ? next.sending(new PaxosMessage.Purge(1, KEY, held.ballot(), PurgeHistory.NONE))
                : next;
    }

    private State answered(State state, int node, PaxosMessage.Ask ask, ModelAcceptors.Step step) {
        int command = (int) ask.requestId();
        Run run = Objects.requireNonNull(state.runs().get(command));
        if (!ask.equals(run.ask())) {
            return state;
        }
        Round round =
                run.round().afterReply(NODES.get(node), Objects.requireNonNull(step.answer()), REPLICAS, safeguards);
        if (round.state() == Round.State.OPEN) {
            return state.with(command, new Run(run.behind(), ask, round, run.found(), false));
        } else if (round.state() == Round.State.FAILED) {
            return state.with(command, ended(run, DELETED, false));
        } else if (ask instanceof PaxosMessage.Prepare prepare) {
            return orders.get(command).written() == null && !round.latest().exists()
                    ? state.with(command, ended(run, DELETED, true))
                    : accept(state, command, run.behind(), prepare.ballot(), round.latest());
        }
        return state.with(command, ended(run, run.found(), true));
    }

    static boolean isAnswered(@Nullable Run run) {
        return run != null && run.isAnswered();
    }

    private static Run ended(Run run, String found, boolean isAnswered) {
        return new Run(run.behind(), null, Round.begin(Proposal.NONE), found, isAnswered);
    }

    /// A restart also ends the command of the node's proposer.
    private State fail(State state, int node, ModelAcceptors.Fault fault) {
        boolean restarts = fault == ModelAcceptors.Fault.RESTART;
        List<@Nullable Run> runs = new ArrayList<>(state.runs());
        for (int command = 0; command < orders.size() && restarts; command++) {
            Run run = runs.get(command);
            if (orders.get(command).node() == node && run != null && run.ask() != null) {
                runs.set(command, ended(run, DELETED, false));
            }
        }
        int acceptor = acceptors.on(state.acceptors().get(node), fault).state();
        return new State(
                replaced(state.acceptors(), node, acceptor),
                runs,
                state.sent(),
                state.confirmed(),
                false,
                restarts ? node : -1);
    }

    /// Returns whether some order of the commands explains all replies and respects their real-time order.
    boolean isLinearizable(State state) {
        return verdicts.computeIfAbsent(state.runs(), runs -> explains(runs, 0, DELETED));
    }

    private boolean explains(List<@Nullable Run> runs, int done, String value) {
        boolean isComplete = true;
        for (int command = 0; command < runs.size(); command++) {
            Run run = runs.get(command);
            if ((done >> command & 1) == 0 && run != null) {
                isComplete &= !run.isAnswered();
                String next = Objects.requireNonNullElse(orders.get(command).written(), value);
                if ((run.behind() & ~done) == 0
                        && (!run.isAnswered() || run.found().equals(value))
                        && explains(runs, done | 1 << command, next)) {
                    return true;
                }
            }
        }
        return isComplete;
    }

    /// Whether an acceptor has purged the register.
    boolean hasPurged(State state) {
        return state.confirmed() == ALL_NODES
                && state.acceptors().stream()
                        .anyMatch(one -> !acceptors.held(one).exists());
    }
}
