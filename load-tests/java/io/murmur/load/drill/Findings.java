package io.murmur.load.drill;

import io.murmur.load.history.Checker;
import io.murmur.load.history.Event;
import io.murmur.load.history.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Collects the lines of a drill's report, the violations that the drill found, and the parts that it could not show.
public final class Findings {

    /// The exit code of a run that found no violation, but did not show all that it was meant to show.
    public static final int INCOMPLETE = 3;

    /// The errors that clients must expect when a node stops (`src/docs/develop/clients.md`, "Errors"). "no answer"
    /// stands for a lost connection.
    private static final Set<String> DOCUMENTED =
            Set.of("OVERLOADED", "TRYAGAIN", "CLUSTERDOWN", "UNKNOWN", "no answer");

    private static final int SHOWN_MAX = 200;
    private static final double NANOS_PER_MILLI = 1e6;

    private final List<String> lines = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private final List<String> notShown = new ArrayList<>();
    private final Consumer<String> progress;

    public Findings() {
        this(_ -> {});
    }

    /// @param progress receives each line of the report as soon as it is known, except for the verdict
    public Findings(Consumer<String> progress) {
        this.progress = progress;
    }

    public void say(String line) {
        lines.add(line);
        progress.accept(line);
    }

    public void fault(String message) {
        faults.add(message);
        if (faults.size() <= SHOWN_MAX) {
            progress.accept("BROKEN: " + message);
        }
    }

    public void faults(Collection<String> messages) {
        messages.forEach(this::fault);
    }

    /// Records that a part of the drill did not run, or did not bring about the situation that it tests.
    ///
    /// @param message the part and the reason
    public void notShown(String message) {
        notShown.add(message);
        progress.accept("NOT SHOWN: " + message);
    }

    /// Returns whether clients must expect this error code when a node stops.
    public static boolean isDocumented(String error) {
        return DOCUMENTED.contains(error);
    }

    /// Checks that clients got only the documented errors.
    public void errors(String stage, Map<String, Integer> errors) {
        say(stage + ": errors of clients: " + (errors.isEmpty() ? "none" : new TreeMap<>(errors)));
        errors.forEach((error, count) -> {
            if (!isDocumented(error)) {
                fault(stage + ": clients got " + count + " times " + error);
            }
        });
    }

    /// Checks how long the clients of each node waited for an acknowledged write.
    public void gaps(Service service, int nodes, List<Event> history, long gapMillis) {
        for (int node = 0; node < nodes; node++) {
            double millis = service.longestGapNanos(node, history) / NANOS_PER_MILLI;
            String gap = String.format(
                    Locale.ROOT,
                    "%s: clients of node %d without acknowledged writes for at most %.0f ms",
                    service.name(),
                    node,
                    millis);
            say(gap);
            if (millis > gapMillis) {
                fault(gap + ", more than " + gapMillis);
            }
        }
    }

    /// Checks every value that clients have read.
    ///
    /// @param keys the name that the report uses for the keys of these events
    public void history(String keys, List<Event> events) {
        Checker.Verdict verdict = Checker.check(events);
        long writes = events.stream()
                .filter(event -> event.isWrite() && event.isAcknowledged())
                .count();
        say(writes + " acknowledged writes of " + keys + ", " + verdict.reads() + " reads judged, " + verdict.late()
                + " returned a write without a reply after newer acknowledged writes (allowed)");
        verdict.violations().forEach(violation -> fault(keys + ": " + violation));
        if (writes == 0) {
            fault("no write was acknowledged: nothing was tested");
        }
    }

    public boolean allKept() {
        return faults.isEmpty();
    }

    public int exitCode() {
        return exitCode(allKept(), notShown.isEmpty());
    }

    /// Returns 1 after a violation, [#INCOMPLETE] if a part was not shown, and otherwise 0.
    public static int exitCode(boolean allKept, boolean allShown) {
        if (!allKept) {
            return 1;
        }
        return allShown ? 0 : INCOMPLETE;
    }

    /// Returns the lines of the report.
    public List<String> report() {
        List<String> report = new ArrayList<>(lines);
        notShown.forEach(part -> report.add("NOT SHOWN: " + part));
        faults.stream().limit(SHOWN_MAX).forEach(fault -> report.add("BROKEN: " + fault));
        report.add(faults.size() + " faults: " + verdict(exitCode()));
        return report;
    }

    /// Returns the last words of a report.
    public static String verdict(int exitCode) {
        return switch (exitCode) {
            case 0 -> "all guarantees held";
            case INCOMPLETE -> "INCOMPLETE";
            default -> "PROMISES BROKEN";
        };
    }
}
