package io.murmur.leaderless.replica.model;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.model.StateSearch;
import io.murmur.testing.Full;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Visits every reachable state of [PurgeModel]. No purged value may come back in any of them.
@Full
@Execution(ExecutionMode.CONCURRENT)
class PurgeModelTest {

    private static final PurgeModel.Bounds SHORT = new PurgeModel.Bounds(2, 0, false);
    private static final PurgeModel.Bounds WRITES = new PurgeModel.Bounds(3, 0, false);
    private static final PurgeModel.Bounds EXCHANGES = new PurgeModel.Bounds(2, 1, false);
    private static final PurgeModel.Bounds LOSS = new PurgeModel.Bounds(2, 0, true);

    private int states;
    private int purged;

    private PurgeModel.@Nullable State firstBad(PurgeModel.Bounds bounds, Safeguards safeguards) {
        PurgeModel model = new PurgeModel(bounds, safeguards);
        var search = new StateSearch<PurgeModel.State>(model::next);
        PurgeModel.State bad = search.first(model.begin(), state -> {
            purged += state.purgedContext().equals(VersionVector.EMPTY) ? 0 : 1;
            return state.hasResurrected();
        });
        states = search.states();
        return bad;
    }

    private void assertNothingComesBack(PurgeModel.Bounds bounds) {
        PurgeModel.State bad = firstBad(bounds, Safeguards.ALL);
        assertFalse(bad != null, () -> "is back: " + bad);
        assertTrue(purged > 0 && purged < states, "a part of the states is behind a purge");
    }

    @Test
    void aLateFrameBringsBackNoPurgedValue() {
        assertNothingComesBack(SHORT);
    }

    @Test
    void anExchangeBringsBackNoPurgedValue() {
        assertNothingComesBack(EXCHANGES);
    }

    @Test
    void aLostRowBringsBackNoPurgedValue() {
        assertNothingComesBack(LOSS);
    }

    @Test
    void findsAPurgedValueWithoutEachSafeguard() {
        assertComesBackWithout(SHORT, Safeguard.PURGE_NEEDS_ALL);
        assertComesBackWithout(SHORT, Safeguard.REFUSE_SEEN_BEFORE);
        assertComesBackWithout(WRITES, Safeguard.PURGE_VOTE_WITHOUT_GAPS);
    }

    private void assertComesBackWithout(PurgeModel.Bounds bounds, Safeguard off) {
        assertNotNull(firstBad(bounds, Safeguards.without(off)), "nothing came back although " + off + " was off");
    }
}
