package io.murmur.sim.check;

import io.murmur.sim.History;
import java.util.List;

/// Checks the first half of at-most-once execution. A write that fails with an error other than "outcome unknown" was
/// not executed and never will be. Alternatively the write was undone, and no read that begins after the reply shows
/// it.
public final class RefusedMeansNotExecuted implements Checker {

    private final boolean readsMeetWrites;

    /// Creates a checker for one run.
    ///
    /// @param readsMeetWrites whether every read overlaps the write that undid a change. If not, only the final
    ///     reads that ask all replicas are checked (seed 4,102,150).
    public RefusedMeansNotExecuted(boolean readsMeetWrites) {
        this.readsMeetWrites = readsMeetWrites;
    }

    @Override
    public void check(History history) {
        for (History.Operation operation : history.operations()) {
            if (operation.isSurelyNotExecuted()) {
                List<History.Creating> events = history.creationsOf(operation.key()).stream()
                        .filter(creating -> creating.operation().equals(operation.write()))
                        .toList();
                if (!events.isEmpty() && history.wasWithdrawn(events.getFirst().operation())) {
                    checkTakenBack(history, operation);
                } else {
                    history.judged("RefusedMeansNotExecuted.refused");
                    events.forEach(event ->
                            history.violate("carried out as " + event.dot() + " though it was refused: " + operation));
                }
            }
        }
    }

    private void checkTakenBack(History history, History.Operation refused) {
        for (History.Operation read : history.operations()) {
            var seen = readsMeetWrites || read.asksAll() ? read.seen() : null;
            if (seen != null && read.key().equals(refused.key()) && refused.endedBefore(read)) {
                history.judged("RefusedMeansNotExecuted.takenBack");
                seen.siblings().stream()
                        .filter(sibling ->
                                sibling.isValue() && sibling.operation().equals(refused.write()))
                        .forEach(sibling ->
                                history.violate("shown by " + read + " though it was taken back: " + refused));
            }
        }
    }
}
