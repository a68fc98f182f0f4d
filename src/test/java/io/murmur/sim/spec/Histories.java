package io.murmur.sim.spec;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The histories that fit all replies so far. Their number can grow exponentially, and the first one nearly always fits
/// the next reply too. So the others are computed only when they are needed. Not thread-safe.
final class Histories {
    private final @Nullable Histories earlier;
    private final Function<List<Event>, Stream<List<Event>>> continuations;
    private final List<List<Event>> found = new ArrayList<>();
    private Iterator<List<Event>> candidates = Collections.emptyIterator();
    private int nextEarlier;

    private Histories(@Nullable Histories earlier, Function<List<Event>, Stream<List<Event>>> continuations) {
        this.earlier = earlier;
        this.continuations = continuations;
    }

    /// Returns only the history without events.
    static Histories initial() {
        var initial = new Histories(null, Stream::of);
        initial.found.add(List.of());
        return initial;
    }

    /// Replaces each history with its continuations, which may be none.
    Histories then(Function<List<Event>, Stream<List<Event>>> next) {
        return new Histories(this, next);
    }

    boolean isEmpty() {
        return !has(0);
    }

    Stream<List<Event>> stream() {
        return IntStream.iterate(0, this::has, index -> index + 1).mapToObj(found::get);
    }

    private boolean has(int index) {
        while (found.size() <= index) {
            if (candidates.hasNext()) {
                List<Event> candidate = candidates.next();
                if (!found.contains(candidate)) {
                    found.add(candidate);
                }
            } else if (earlier != null && earlier.has(nextEarlier)) {
                candidates =
                        continuations.apply(earlier.found.get(nextEarlier++)).iterator();
            } else {
                return false;
            }
        }
        return true;
    }
}
