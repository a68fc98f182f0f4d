package io.murmur.leaderless.replica.model;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.model.StateSearch;
import io.murmur.testing.Full;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Visits every reachable state of [LossModel]. None may declare an event void that a replica holds, lose an
/// acknowledged event, or bring back a purged value.
@Full
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
class LossModelTest {

    private int purgedAfterLoss;

    private LossModel.@Nullable State firstBad(LossModel.Bounds bounds, Safeguards safeguards) {
        LossModel model = new LossModel(bounds, safeguards);
        var search = new StateSearch<LossModel.State>(model::next);
        return search.first(LossModel.begin(), state -> {
            boolean isPurged = !state.purgedContext().equals(VersionVector.EMPTY);
            purgedAfterLoss += state.isLost() && isPurged ? 1 : 0;
            return !state.flaw().isEmpty();
        });
    }

    private void assertNoFlaw(LossModel.Bounds bounds) {
        LossModel.State bad = firstBad(bounds, Safeguards.ALL);
        assertNull(bad, () -> bad == null ? "" : bad.flaw() + ": " + bad);
    }

    @Test
    void aKeyPurgedAfterDataLossStaysDeleted() {
        assertNoFlaw(new LossModel.Bounds(2, 1, true));
        assertTrue(purgedAfterLoss > 0, "keys are purged although a data directory was lost");
    }

    /// The event may have been a delete of a value that another replica holds.
    @Test
    void noEventIsVoidWhileAReplicaHoldsIt() {
        assertNoFlaw(new LossModel.Bounds(2, 2, false));
    }

    @Test
    void findsAFlawWithoutEachSafeguard() {
        for (Safeguard off :
                List.of(Safeguard.VOID_NEEDS_ENDED_WRITER, Safeguard.VOID_NEEDS_ALL, Safeguard.VOID_NEEDS_NO_COPIES)) {
            LossModel.State bad = firstBad(new LossModel.Bounds(1, 1, false), Safeguards.without(off));
            assertNotNull(bad, "nothing was wrong although " + off + " was off");
        }
    }
}
