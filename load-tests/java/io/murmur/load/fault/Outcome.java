package io.murmur.load.fault;

import io.murmur.load.scene.Fault;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/// The result of one fault.
///
/// @param acknowledged writes acknowledged during the fault, with a majority as W
/// @param bothSides the same for writes with W = 1
/// @param increments of counters, acknowledged during the fault
/// @param unknown writes of both kinds without an answer
/// @param gapSeconds the longest time without an acknowledged write for clients of a node that should have
///     served
/// @param servedSeconds from the end of the fault until every node had acknowledged a write
/// @param firstSeconds from the end of the fault until each node showed a write from each other side of the
///     network partition
/// @param allSeconds from the end of the fault until every node showed all earlier writes with W = 1
/// @param agreedSeconds from the end of the load until the replicas agreed
/// @param conflicts keys with several concurrent values
/// @param reads that were checked
/// @param errors that clients got, by their first word, during the whole load
/// @param cut Murmur's own report of a network partition; empty if there was none
/// @param violations of guarantees about values, a sentence each
/// @param faults other wrong results, a sentence each
record Outcome(
        Fault fault,
        long acknowledged,
        long bothSides,
        long increments,
        long unknown,
        double gapSeconds,
        OptionalDouble servedSeconds,
        OptionalDouble firstSeconds,
        OptionalDouble allSeconds,
        OptionalDouble agreedSeconds,
        int conflicts,
        long reads,
        Map<String, Integer> errors,
        String cut,
        List<String> violations,
        List<String> faults) {

    Outcome {
        errors = Collections.unmodifiableMap(new TreeMap<>(errors));
        violations = List.copyOf(violations);
        faults = List.copyOf(faults);
    }

    boolean allKept() {
        return violations.isEmpty() && faults.isEmpty();
    }

    /// The head of a table of [#line].
    static String head() {
        return String.format(
                Locale.ROOT,
                "%-14s %9s %9s %9s %8s %8s %8s %8s %8s %8s %9s %8s  %s",
                "fault",
                "writes",
                "W=1",
                "incr",
                "unknown",
                "gap s",
                "served s",
                "first s",
                "all s",
                "agreed s",
                "conflicts",
                "reads",
                "broken  errors");
    }

    String line() {
        return String.format(
                Locale.ROOT,
                "%-14s %9d %9d %9d %8d %8.1f %8s %8s %8s %8s %9d %8d %7d  %s",
                fault.name(),
                acknowledged,
                bothSides,
                increments,
                unknown,
                gapSeconds,
                seconds(servedSeconds),
                seconds(firstSeconds),
                seconds(allSeconds),
                seconds(agreedSeconds),
                conflicts,
                reads,
                violations.size() + faults.size(),
                errors.isEmpty() ? "" : errors);
    }

    private static String seconds(OptionalDouble seconds) {
        return seconds.isPresent() ? String.format(Locale.ROOT, "%.1f", seconds.getAsDouble()) : "-";
    }
}
