package io.murmur.consensus.paxos;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.paxos.PaxosModel.Order;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.model.StateSearch;
import io.murmur.testing.Full;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Visits every state of a [PaxosModel], for every order of the ballots. Each history must be linearizable.
@org.junit.jupiter.api.parallel.Execution(ExecutionMode.CONCURRENT)
@Full
final class PaxosModelTest {

    /// An acceptor fault multiplies the number of states by about ten, so by default only one scene has it.
    private static final boolean FAILS_ALWAYS = Boolean.getBoolean("murmur.faults");

    enum Scene {
        /// A proposer writes twice, the second time without a prepare, while another one writes.
        WRITES(true, new Order(0, 1, "a"), new Order(0, 4, "b"), new Order(1, 2, "c")),
        /// Two nodes read in one round while two others write.
        READS(false, new Order(0, 1, "a"), new Order(1, 2, "b"), new Order(2, 0, null), new Order(1, 0, null)),
        /// A read has to decide the value again.
        SLOW_READ(false, new Order(0, 1, "a"), new Order(1, 2, null), new Order(2, 3, null)),
        /// A key is deleted and purged, while old requests still arrive.
        PURGE(false, new Order(0, 1, "a"), new Order(0, 4, PaxosModel.DELETED), new Order(1, 2, "c")),
        PURGE_AND_READ(false, new Order(0, 1, "a"), new Order(1, 2, PaxosModel.DELETED), new Order(2, 0, null));

        private final boolean mayFail;

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<Order> orders;

        Scene(boolean mayFail, Order... orders) {
            this.mayFail = mayFail;
            this.orders = List.of(orders);
        }
    }

    /// Returns the commands with every assignment of rounds in which the rounds of each proposer increase.
    private static Stream<List<Order>> withAllRounds(List<Order> done, List<Order> all) {
        if (done.size() == all.size()) {
            return Stream.of(done);
        }
        Order next = all.get(done.size());
        return all.stream()
                .map(Order::round)
                .distinct()
                .filter(round -> (round == 0) == (next.round() == 0))
                .filter(round -> round == 0
                        || done.stream()
                                .noneMatch(one ->
                                        one.round() == round || (one.node() == next.node() && one.round() > round)))
                .map(round -> new Order(next.node(), round, next.written()))
                .flatMap(order -> withAllRounds(
                        Stream.concat(done.stream(), Stream.of(order)).toList(), all));
    }

    private static boolean finds(Scene scene, Safeguards safeguards, BiPredicate<PaxosModel, PaxosModel.State> wanted) {
        return withAllRounds(List.of(), scene.orders).anyMatch(orders -> {
            PaxosModel model = new PaxosModel(orders, safeguards);
            PaxosModel.State begin = model.begin(scene.mayFail || FAILS_ALWAYS);
            return new StateSearch<>(model::next).first(begin, state -> wanted.test(model, state)) != null;
        });
    }

    @ParameterizedTest
    @EnumSource
    void isLinearizable(Scene scene) {
        assertFalse(finds(scene, Safeguards.ALL, (model, state) -> !model.isLinearizable(state)));
    }

    @ParameterizedTest
    @EnumSource
    void canAnswerAllCommands(Scene scene) {
        assertTrue(finds(
                scene,
                Safeguards.ALL,
                (model, state) -> state.runs().stream().allMatch(PaxosModel::isAnswered)
                        && (!scene.name().startsWith("PURGE") || model.hasPurged(state))));
    }

    @ParameterizedTest
    @CsvSource({
        "KEEP_PROMISE, WRITES",
        "PROPOSE_LATEST_ACCEPTED, WRITES",
        "PROMISE_OUTLIVES_PROCESS, WRITES",
        "READ_FROM_MAJORITY, READS",
        "PURGE_RAISES_FLOOR, PURGE"
    })
    void isNotLinearizableWithout(Safeguard off, Scene scene) {
        assertTrue(finds(scene, Safeguards.without(off), (model, state) -> !model.isLinearizable(state)));
    }
}
