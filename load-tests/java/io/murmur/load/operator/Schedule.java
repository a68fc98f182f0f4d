package io.murmur.load.operator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Derives the sequence of steps from a seed. Actions are drawn like cards, so each action occurs once before any
/// action occurs again.
///
/// Each step has its own random generator, so the timing of one step does not change the choices of the next.
final class Schedule {

    /// @param random the generator for the choices within the step
    record Step(Action action, RandomGenerator random) {}

    private final List<Action> actions;
    private final SplittableRandom seeds;
    private final List<Action> deck = new ArrayList<>();

    Schedule(long seed, List<Action> actions) {
        this.actions = List.copyOf(actions);
        this.seeds = new SplittableRandom(seed);
    }

    /// Returns a generator for choices outside the steps.
    RandomGenerator split() {
        return seeds.split();
    }

    Step next() {
        if (deck.isEmpty()) {
            deck.addAll(actions);
            Collections.shuffle(deck, seeds);
        }
        return new Step(deck.removeLast(), seeds.split());
    }
}
