package io.murmur.load.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/// The measurements of all rounds, grouped by step and store. Steps and stores keep the order in which they were
/// added.
///
/// @param <S> the type of a step: a kind of load, or a point on a curve
public final class Results<S> {

    private final Map<S, Map<String, List<Measurement>>> rounds = new LinkedHashMap<>();

    public void add(S step, String target, Measurement measurement) {
        rounds.computeIfAbsent(step, _ -> new LinkedHashMap<>())
                .computeIfAbsent(target, _ -> new ArrayList<>())
                .add(measurement);
    }

    /// Adds the steps of other results, which must be new.
    void addAll(Results<S> other) {
        rounds.putAll(other.rounds);
    }

    public Set<S> steps() {
        return rounds.keySet();
    }

    public Map<String, List<Measurement>> of(S step) {
        return rounds.getOrDefault(step, Map.of());
    }

    public double median(S step, String target, ToDoubleFunction<Measurement> figure) {
        return Measurement.median(of(step).getOrDefault(target, List.of()), figure);
    }
}
