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
/// @param acknowledged the number of majority writes that were acknowledged during the fault
/// @param bothSides the number of writes with W = 1 that were acknowledged during the fault
/// @param increments the number of counter increments that were acknowledged during the fault
/// @param unknown the number of writes of both kinds that got no reply
/// @param gapSeconds the longest time without an acknowledged write on a node that should have served
/// @param servedSeconds the time from the end of the fault until every node had acknowledged a write
/// @param firstSeconds the time from the end of the fault until each node returned a write from each other side of
///     the network partition
/// @param allSeconds the time from the end of the fault until every node returned all earlier writes with W = 1
/// @param agreedSeconds the time from the end of the load until the replicas agreed
/// @param conflicts the number of keys with several concurrent values
/// @param reads the number of checked reads
/// @param errors the number of client errors during the whole load, by error code
/// @param cut Murmur's own report of a network partition; empty if there was none
/// @param violations one message for each violated guarantee about values
/// @param faults one message for each other failed check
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

    /// Returns the header of the table whose rows [#line] formats.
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
