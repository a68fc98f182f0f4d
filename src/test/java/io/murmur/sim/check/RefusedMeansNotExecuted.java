package io.murmur.sim.check;

import io.murmur.sim.History;

/// Checks the first half of at-most-once execution. A write that fails with an error other than "outcome unknown" was
/// not executed and never will be.
public final class RefusedMeansNotExecuted implements Checker {

    @Override
    public void check(History history) {
        for (History.Operation operation : history.operations()) {
            if (operation.isSurelyNotExecuted()) {
                history.judged("RefusedMeansNotExecuted.refused");
                history.creationsOf(operation.key()).stream()
                        .filter(event -> event.operation().equals(operation.write()))
                        .forEach(event ->
                                history.violate("executed as " + event.dot() + " though it was refused: " + operation));
            }
        }
    }
}
