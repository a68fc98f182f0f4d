package io.murmur.server.http.regions;

import io.murmur.server.http.status.RegionsDocument.Advice;
import io.murmur.server.http.status.RegionsDocument.Gain;
import io.murmur.server.http.status.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// The effect of one change on the expected latency of one namespace. Negligible and unknown differences are left out.
/// Immutable.
record Gains(List<Gain> all) {

    static final Gains NONE = new Gains(List.of());

    static final String READS = "reads";
    static final String WRITES = "writes";

    /// The maximum number of nodes that a sentence names for one operation.
    private static final int NAMED_MAX = 5;

    /// Compares the latency of one operation for the clients of each node.
    static Gains of(
            Scenario scenario,
            String operation,
            List<String> clients,
            ToDoubleFunction<String> before,
            ToDoubleFunction<String> after) {
        String namespace = scenario.namespace().name();
        return new Gains(clients.stream()
                .map(node ->
                        new Gain(namespace, node, operation, before.applyAsDouble(node), after.applyAsDouble(node)))
                .filter(gain -> Math.abs(savedBy(gain)) >= NetworkTimes.NEGLIGIBLE_SECONDS)
                .toList());
    }

    /// Compares the reads and writes of two scenarios.
    static Gains between(Scenario before, Scenario after, List<String> clients) {
        if (before.namespace().isLeaderless() || before.namespace().staleReads()) {
            return of(before, READS, clients, before::read, after::read)
                    .plus(of(before, WRITES, clients, before::write, after::write));
        }
        return of(before, "reads and writes", clients, before::write, after::write);
    }

    Gains plus(Gains other) {
        return new Gains(Stream.concat(all.stream(), other.all.stream()).toList());
    }

    private static double savedBy(Gain gain) {
        return gain.beforeSeconds() - gain.afterSeconds();
    }

    /// Returns the sum of all gains, minus the losses.
    double savedSeconds() {
        return all.stream().mapToDouble(Gains::savedBy).sum();
    }

    /// Returns whether the gains outweigh the losses.
    boolean helps() {
        return savedSeconds() >= NetworkTimes.NEGLIGIBLE_SECONDS;
    }

    /// Returns an advice with these gains.
    Advice advise(String kind, String text, List<String> commands) {
        return new Advice(kind, text, commands, describe(), all);
    }

    private String describe() {
        Map<String, List<Gain>> byOperation = new LinkedHashMap<>();
        all.forEach(gain -> byOperation
                .computeIfAbsent(gain.operation(), _ -> new ArrayList<>())
                .add(gain));
        List<String> parts = new ArrayList<>();
        byOperation.forEach((operation, gains) -> parts.add(operation + " " + describe(gains)));
        return all.isEmpty() ? "" : "Expected in " + all.getFirst().namespace() + ": " + String.join("; ", parts) + ".";
    }

    private static String describe(List<Gain> gains) {
        List<String> parts = gains.stream()
                .sorted(Comparator.comparingDouble(gain -> -Math.abs(savedBy(gain))))
                .limit(NAMED_MAX)
                .map(gain -> "at " + gain.node() + " from " + Texts.latency(gain.beforeSeconds()) + " to "
                        + Texts.latency(gain.afterSeconds()))
                .toList();
        return String.join(", ", parts)
                + (gains.size() > NAMED_MAX ? ", and " + (gains.size() - NAMED_MAX) + " more" : "");
    }
}
