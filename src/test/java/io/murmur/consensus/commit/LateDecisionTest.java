package io.murmur.consensus.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Transactions whose outcome is decided long after their groups have prepared.
final class LateDecisionTest {

    /// The number of the delivery that follows three requests to prepare and two votes.
    private static final int LAST_VOTE = 5;

    private final Scene scene = new Scene(Safeguards.ALL);

    @Test
    void repliesUnknownOnceIfTheDecisionIsNotSyncedInTime() {
        scene.stallDisk();
        scene.run(CommitProtocol.TWO_PHASE, false, Map.of(), Scene.Return.WITH_DISK);
        assertEquals(1, scene.replies);
        assertEquals("unknown", scene.told);
        assertFalse(scene.isWritten());

        scene.resumeDisk();
        assertTrue(scene.isWritten());
        assertNull(scene.violation());
        assertEquals(1, scene.replies);
    }

    /// The second node still lists the transaction as blocked.
    @Test
    void reportsNoAbortForACommitThatIsForgotten() {
        scene.stallDisk();
        scene.run(CommitProtocol.TWO_PHASE, false, Map.of(), Scene.Return.WITH_DISK);

        assertEquals(List.of(Resolution.COMMITTED), scene.resolveAt(1));
        assertEquals(List.of(Resolution.ENDED), scene.resolveAt(2));
        assertTrue(scene.isWritten());
        assertEquals(1, scene.count(CommitMeter.Event.RECOVERED));
    }

    /// The last vote is lost, and an operator commits while the coordinator still waits for it. When the coordinator
    /// proposes an abort, the home group has already forgotten the transaction.
    @ParameterizedTest
    @CsvSource({"true, unknown", "false, aborted"})
    void reportsAnAbortOnlyIfTheHomeGroupProvesIt(boolean hasSafeguard, String told) {
        Scene late = new Scene(hasSafeguard ? Safeguards.ALL : Safeguards.without(Safeguard.PROVE_ABORT));
        late.pauseTimers();
        late.run(CommitProtocol.TWO_PHASE, false, Map.of(LAST_VOTE, Scene.Fault.LOSE), Scene.Return.WITH_DISK);
        assertEquals(List.of(Resolution.COMMITTED), late.resolveAt(1));

        late.resumeTimers();
        assertTrue(late.isWritten());
        assertEquals(1, late.replies);
        assertEquals(told, late.told);
    }
}
