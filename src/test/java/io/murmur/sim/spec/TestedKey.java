package io.murmur.sim.spec;

import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;

/// One key of a run. It draws the key's commands, and keeps its history for the report.
final class TestedKey {
    /// All expiry times are multiples of this time.
    static final long GRID_MILLIS = 100;

    /// The longest time to live, except for those that no run waits for.
    static final long LIFETIME_MILLIS_MAX = 2_500;

    private static final long LONG_LIFETIME_MILLIS = 500_000;
    private static final int COMMON_NAMES = 3;

    private final String name;
    private final Family family;
    private final List<Verb> verbs;
    private final SplittableRandom random;
    private final List<String> lines = new ArrayList<>();
    private final NavigableSet<Long> times = new TreeSet<>();
    private int commands;
    private int sketchAdditions;
    private boolean hasFieldTimes;
    private boolean isRetired;

    TestedKey(String name, Family family, SplittableRandom random) {
        this.name = name;
        this.family = family;
        this.verbs = family.verbs();
        this.random = random;
    }

    String name() {
        return name;
    }

    Key key() {
        return Key.of(name);
    }

    Family family() {
        return family;
    }

    /// Returns the expiry times that its commands have named.
    NavigableSet<Long> times() {
        return times;
    }

    boolean hasFieldTimes() {
        return hasFieldTimes;
    }

    /// Returns whether the state of the key is unknown or wrong, so that further checks would say nothing.
    boolean isRetired() {
        return isRetired;
    }

    void retire() {
        isRetired = true;
    }

    /// Draws one of the selected commands. The first one writes a value.
    Command draw(long nowMillis, Predicate<Verb> isSelected) {
        Verb verb;
        do {
            verb = verbs.get(random.nextInt(verbs.size()));
        } while (!isSelected.test(verb)
                || (commands == 0 && !writesValue(verb))
                || (verb == Verb.PFADD && family == Family.HYPERLOGLOG && sketchAdditions == OneRedis.NAMES.size()));
        commands++;
        long lifetime = GRID_MILLIS * random.nextLong(2, LIFETIME_MILLIS_MAX / GRID_MILLIS / (1 + random.nextInt(3)));
        long atMillis =
                nowMillis - nowMillis % GRID_MILLIS + lifetime + (random.nextInt(3) == 0 ? LONG_LIFETIME_MILLIS : 0);
        if (verb.hasTime()) {
            times.add(atMillis);
        }
        hasFieldTimes |= verb == Verb.HPEXPIREAT;
        // Sums show which increments they contain, and values are larger than most sums.
        long number = verb.group() == Verb.Group.INCREMENT
                ? 1L << commands % 16
                : 1_000_000L * random.nextInt(1, 10) + 100_000L * (commands % 10);
        return new Command(verb, drawNames(verb), number, atMillis);
    }

    private static boolean writesValue(Verb verb) {
        return switch (verb.group()) {
            case SET, SET_EXPIRING, INCREMENT, ADD -> true;
            case DELETE, EXPIRE, PERSIST, REMOVE -> false;
        };
    }

    /// Each `PFADD` has a new name, and they are too few to be combined.
    private List<String> drawNames(Verb verb) {
        if (verb == Verb.PFADD) {
            return List.of(OneRedis.NAMES.get(sketchAdditions++ % OneRedis.NAMES.size()));
        }
        return random.ints(verb.group() == Verb.Group.INCREMENT ? 1 : random.nextInt(1, 4), 0, COMMON_NAMES)
                .distinct()
                .sorted()
                .mapToObj(OneRedis.NAMES::get)
                .toList();
    }

    void log(long millis, String line) {
        lines.add(millis + " " + line);
    }

    List<String> lines() {
        return lines;
    }
}
