package io.murmur.consensus.paxos;

import io.murmur.consensus.group.MemoryRows;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The states of a real [Acceptor] as numbers, for [PaxosModelTest]. An acceptor is mutable, so a state is restored by
/// repeating the inputs that first led to it. Each step is computed once.
final class ModelAcceptors {

    static final Key KEY = Key.of("k");
    static final int NEW = 0;

    /// Events other than messages that can happen to an acceptor.
    enum Fault implements Message {
        RESTART,
        /// Enough time passes that the acceptor merges its promises into its floors.
        AGE
    }

    /// @param answer the acceptor's reply, or null if the input has none
    record Step(int state, PaxosMessage.@Nullable Answer answer) {}

    private record Input(int state, Message message) {}

    /// The observable state of an acceptor.
    private record Appearance(Proposal held, Ballot floor, Ledger.AcceptorState pledges, List<Boolean> refusals) {}

    private final PlayedGroup group;
    private final List<Ballot> ballots;
    private final List<List<Message>> histories = new ArrayList<>();
    private final List<Proposal> held = new ArrayList<>();
    private final Map<Appearance, Integer> states = new HashMap<>();
    private final Map<Input, Step> steps = new HashMap<>();

    /// @param ballots all ballots that may occur
    ModelAcceptors(Safeguards safeguards, List<Ballot> ballots) {
        this.group = new PlayedGroup(safeguards);
        this.ballots = ballots;
        stateAfter(List.of());
    }

    Proposal held(int state) {
        return held.get(state);
    }

    Step on(int state, Message message) {
        return steps.computeIfAbsent(new Input(state, message), _ -> {
            List<Message> history = histories.get(state);
            return new Step(
                    stateAfter(
                            Stream.concat(history.stream(), Stream.of(message)).toList()),
                    new Real(history).on(message));
        });
    }

    private int stateAfter(List<Message> history) {
        Real real = new Real(history);
        Appearance appearance = new Appearance(
                real.acceptor.held(KEY),
                real.acceptor.minPromise(),
                real.ledger.state(),
                Stream.of(
                                history,
                                Stream.concat(history.stream(), Stream.of(Fault.AGE))
                                        .toList())
                        .flatMap(past -> ballots.stream().map(ballot -> refuses(past, ballot)))
                        .toList());
        return states.computeIfAbsent(appearance, _ -> {
            histories.add(history);
            held.add(appearance.held());
            return held.size() - 1;
        });
    }

    private boolean refuses(List<Message> history, Ballot ballot) {
        return new Real(history).on(new PaxosMessage.Prepare(0, 1, KEY, ballot, Ballot.NONE))
                instanceof PaxosMessage.Refused;
    }

    private final class Real {
        private final Ledger ledger = new Ledger(true);
        private final PaxosStep step = new PlayedNode(group, PlayedGroup.A, true);
        private final Registers registers = new Registers(new MemoryRows(new TreeMap<>()), ledger, step);
        private final ReplicaContext site =
                new ReplicaContext(PlayedGroup.A, group.replicas, step, PlayedGroup.SETTINGS, group.safeguards, 0);
        private Acceptor acceptor = new Acceptor(registers, ledger, site);

        private Real(List<Message> history) {
            history.forEach(this::on);
        }

        private PaxosMessage.@Nullable Answer on(Message message) {
            switch (message) {
                case PaxosMessage.Ask ask -> {
                    return acceptor.handle(ask);
                }
                case PaxosMessage.Purge purge -> acceptor.purge(purge);
                case Fault fault when fault == Fault.RESTART -> acceptor = new Acceptor(registers, ledger, site);
                default -> IntStream.rangeClosed(0, Acceptor.AGE_MAX).forEach(_ -> acceptor.age());
            }
            return null;
        }
    }
}
