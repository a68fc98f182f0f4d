package io.murmur.consensus.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Skeen's three-phase commit ends a transaction by timeouts. This is safe only if a silent node has really crashed.
final class TextbookThreePhaseTest {

    private static final int PARTICIPANTS = 3;

    private enum State {
        PREPARED,
        PRECOMMITTED,
        COMMITTED
    }

    /// Returns the outcomes of all participants if the coordinator fails after some messages of its last two
    /// rounds.
    ///
    /// @param side a bit for each participant that gives its side of a network partition
    private static Set<Boolean> outcomes(int messages, int side) {
        List<State> states = new ArrayList<>(Collections.nCopies(PARTICIPANTS, State.PREPARED));
        for (int sent = 0; sent < messages; sent++) {
            states.set(sent % PARTICIPANTS, sent < PARTICIPANTS ? State.PRECOMMITTED : State.COMMITTED);
        }
        // The termination rule: commit if any participant that answers is past its vote, else abort.
        return IntStream.range(0, PARTICIPANTS)
                .mapToObj(self -> IntStream.range(0, PARTICIPANTS)
                        .filter(other -> (side >> other & 1) == (side >> self & 1))
                        .anyMatch(other -> states.get(other) != State.PREPARED))
                .collect(Collectors.toSet());
    }

    @Test
    void survivesAnyCrashOfItsCoordinator() {
        for (int messages = 0; messages <= 2 * PARTICIPANTS; messages++) {
            assertEquals(1, outcomes(messages, 0).size());
        }
    }

    @Test
    void splitsWhenOnlyOneSideOfAPartitionHasPrecommitted() {
        assertEquals(Set.of(true, false), outcomes(1, 0b001));
    }

    /// The first participant is cut off from the others, at any moment, and the coordinator fails right afterwards.
    @Test
    void murmurProtocolDoesNotSplitInThatSituation() {
        for (int at = 0; at < 14; at++) {
            Scene scene = new Scene(Safeguards.ALL);
            var faults = Map.of(at, Scene.Fault.PARTITION, at + 1, Scene.Fault.CRASH);
            scene.run(CommitProtocol.THREE_PHASE, false, faults, Scene.Return.WITH_BLANK_DISK);
            assertNull(scene.violation(), faults::toString);
        }
    }
}
