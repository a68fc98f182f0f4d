package io.murmur.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Visits every reachable state of a model.
public final class StateSearch<S> {

    private static final int STATES_MAX = Integer.getInteger("murmur.states", 500_000);

    private final Function<S, List<S>> next;
    private int states;

    public StateSearch(Function<S, List<S>> next) {
        this.next = next;
    }

    /// Returns the first state in breadth-first order that matches `isBad`, or null if there is none.
    public @Nullable S first(S begin, Predicate<S> isBad) {
        Set<S> seen = new LinkedHashSet<>();
        ArrayDeque<S> left = new ArrayDeque<>();
        left.add(begin);
        seen.add(begin);
        while (!left.isEmpty()) {
            S state = left.remove();
            if (isBad.test(state)) {
                return state;
            }
            for (S after : next.apply(state)) {
                // Many steps change nothing. Comparing is quicker than hashing, since the two states share their parts.
                if (!after.equals(state) && seen.add(after)) {
                    left.add(after);
                }
            }
            states = seen.size();
            assertTrue(states < STATES_MAX, "the model is too large to go through");
        }
        return null;
    }

    public int states() {
        return states;
    }
}
