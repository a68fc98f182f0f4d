package io.murmur.consensus.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.model.StateSearch;
import io.murmur.testing.Full;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Visits every state that two proposers and three acceptors can reach with the real classes. A request arrives at
/// any time, any number of times or never, and its reply may be lost. A proposer may crash at any time, and then
/// restarts with the first round and another value.
@Execution(ExecutionMode.CONCURRENT)
@Full
class RegisterModelTest {

    private static final int ATTEMPTS = Integer.getInteger("murmur.attempts", 3);
    private static final int ACCEPTORS = 3;

    private record State(
            List<Acceptor> acceptors,
            List<Proposer> proposers,
            Set<RegisterMessage.Request> sent,
            int attempts,
            Set<Value> chosen) {

        State with(int node, Proposer proposer, int more) {
            return new State(
                    acceptors,
                    replaced(proposers, node, proposer),
                    switch (proposer) {
                        case Proposer.Preparing phase -> plus(sent, phase.request());
                        case Proposer.Accepting phase -> plus(sent, phase.request());
                        case Proposer.Chosen _, Proposer.Preempted _ -> sent;
                    },
                    attempts + more,
                    proposer instanceof Proposer.Chosen(var value) ? plus(chosen, value) : chosen);
        }

        State with(int place, Acceptor acceptor) {
            return new State(replaced(acceptors, place, acceptor), proposers, sent, attempts, chosen);
        }
    }

    private final Set<Value> everChosen = new HashSet<>();
    private Safeguards safeguards = Safeguards.ALL;
    private boolean losesDisk;

    private static <T> List<T> replaced(List<T> list, int place, T element) {
        List<T> copy = new ArrayList<>(list);
        copy.set(place, element);
        return copy;
    }

    private static <T> Set<T> plus(Set<T> set, T element) {
        if (set.contains(element)) {
            return set;
        }
        Set<T> copy = new HashSet<>(set);
        copy.add(element);
        return Set.copyOf(copy);
    }

    private List<State> next(State state) {
        List<State> next = new ArrayList<>();
        for (int node = 0; node < 2 && state.attempts < ATTEMPTS; node++) {
            long round = state.proposers.get(node) instanceof Proposer.Preempted(var last) ? last + 1 : 1;
            Ballot ballot = new Ballot(round, new NodeId(node), state.attempts);
            next.add(state.with(node, Proposer.begin(ballot, Value.of("value " + state.attempts)), 1));
        }
        for (RegisterMessage.Request request : state.sent) {
            int node = (int) request.ballot().node().bits();
            for (int place = 0; place < ACCEPTORS; place++) {
                Acceptor.Transition step = state.acceptors.get(place).handle(request, safeguards);
                State stored = state.with(place, step.newState());
                Proposer told = state.proposers
                        .get(node)
                        .afterReply(place, step.answer(), Quorums.majorityOf(ACCEPTORS), safeguards);
                if (!step.newState().equals(state.acceptors.get(place))) {
                    next.add(stored);
                }
                if (!told.equals(state.proposers.get(node))) {
                    next.add(stored.with(node, told, 0));
                }
            }
        }
        if (losesDisk) {
            next.add(state.with(0, Acceptor.NEW));
        }
        return next;
    }

    private @Nullable State withTwoValues() {
        Proposer idle = new Proposer.Preempted(0);
        State begin = new State(
                List.of(Acceptor.NEW, Acceptor.NEW, Acceptor.NEW), List.of(idle, idle), Set.of(), 0, Set.of());
        return new StateSearch<>(this::next).first(begin, state -> {
            everChosen.addAll(state.chosen);
            return state.chosen.size() > 1;
        });
    }

    @Test
    void choosesOneValue() {
        assertNull(withTwoValues());
        assertEquals(ATTEMPTS, everChosen.size(), "each attempt may win");
    }

    @ParameterizedTest
    @EnumSource(names = {"KEEP_PROMISE", "PROPOSE_LATEST_ACCEPTED"})
    void choosesTwoWithout(Safeguard off) {
        safeguards = Safeguards.without(off);
        assertNotNull(withTwoValues());
    }

    @Test
    void choosesTwoIfAcceptorAnswersWithBlankDisk() {
        losesDisk = true;
        assertNotNull(withTwoValues());
    }
}
