package io.murmur.sim.bootstrap;

import java.util.List;
import java.util.function.Consumer;

/// Checks one guarantee.
@FunctionalInterface
interface Checker {

    /// Passes a message for each violation to `violate`.
    void check(List<Fact> facts, Consumer<String> violate);
}
