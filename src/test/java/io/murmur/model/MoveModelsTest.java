package io.murmur.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Full;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that no state of the move models breaks a guarantee, and that some state does if any single [MoveRule] is
/// left out.
@Execution(ExecutionMode.CONCURRENT)
@Full
class MoveModelsTest {

    private static final Set<MoveRule> ALL = EnumSet.allOf(MoveRule.class);
    private static final int TERMS = Integer.getInteger("murmur.terms", 2);
    private static final int ENTRIES = Integer.getInteger("murmur.entries", 2);

    private static final List<Epoch> MOVE = Epoch.move(Epoch.FIRST, 2);
    /// The plans to check: a move after an aborted move, and two plans in which the old replica returns, replacing
    /// either the new replica or another one.
    private static final List<List<Epoch>> PLANS =
            List.of(Epoch.move(Epoch.abort(Epoch.FIRST, 2), 2), Epoch.move(MOVE, 3), Epoch.move(MOVE, 0));

    private final TreeSet<Integer> epochsSeen = new TreeSet<>();

    private static Set<MoveRule> without(MoveRule off) {
        return EnumSet.complementOf(EnumSet.of(off));
    }

    private QuorumMoveModel.@Nullable State missedWrite(List<Epoch> plan, int w, int r, Set<MoveRule> rules) {
        QuorumMoveModel model = new QuorumMoveModel(plan, w, r, rules);
        return new StateSearch<>(model::next).first(QuorumMoveModel.BEGIN, state -> {
            epochsSeen.add(state.isReading() ? state.epoch() : 0);
            return model.missesWrite(state);
        });
    }

    @ParameterizedTest
    @CsvSource({"2,2", "3,1", "1,3"})
    void readFindsAcknowledgedWrite(int w, int r) {
        for (List<Epoch> plan : PLANS) {
            epochsSeen.clear();
            assertNull(missedWrite(plan, w, r, ALL));
            assertEquals(plan.size(), epochsSeen.size(), "reads under every epoch");
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "COMMIT_WHILE_MOVING")
    void readMissesWriteWithoutRule(MoveRule off) {
        assertTrue(PLANS.stream().anyMatch(plan -> missedWrite(plan, 2, 2, without(off)) != null));
    }

    private RaftMoveModel.@Nullable State brokenLog(List<Epoch> plan, Set<MoveRule> rules) {
        RaftMoveModel model = new RaftMoveModel(plan, TERMS, ENTRIES, rules);
        return new StateSearch<>(model::next).first(RaftMoveModel.BEGIN, state -> {
            epochsSeen.add(state.decided());
            return state.isBroken();
        });
    }

    @Test
    void eachTermHasOneLeaderWithAllCommittedEntries() {
        assertNull(brokenLog(MOVE, ALL));
        assertEquals(MOVE.size(), epochsSeen.size(), "the move ends");
    }

    @ParameterizedTest
    @EnumSource(names = {"ASK_BOTH_LISTS", "COMMIT_WHILE_MOVING"})
    void logBreaksWithoutRule(MoveRule off) {
        assertNotNull(brokenLog(MOVE, without(off)));
    }
}
