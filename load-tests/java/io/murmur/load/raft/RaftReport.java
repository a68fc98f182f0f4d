package io.murmur.load.raft;

import io.murmur.load.scene.NodeFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The report of the drill. It has a line for each kind of fault and protocol, followed by the violations.
record RaftReport(List<Stage> stages, List<StageResult> results) {

    private static final double NANOS = 1e9;
    private static final int SHOWN_MAX = 20;

    RaftReport {
        stages = List.copyOf(stages);
        results = List.copyOf(results);
    }

    static RaftReport of(List<Stage> stages, RaftPlan plan) {
        return new RaftReport(
                stages,
                stages.stream()
                        .flatMap(stage ->
                                Stream.of(Protocol.values()).map(protocol -> StageResult.of(stage, protocol, plan)))
                        .toList());
    }

    boolean allKept() {
        return stages.stream().allMatch(stage -> stage.faults().isEmpty())
                && results.stream().allMatch(result -> result.broken().isEmpty());
    }

    /// Returns whether the checker reached a verdict on all histories.
    boolean isDecided() {
        return results.stream().allMatch(result -> result.undecided() == 0);
    }

    /// @param folder the directory of the histories, for the printed command that checks a history again
    List<String> lines(String folder) {
        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "%-12s %-8s %5s %9s %8s %8s %5s %6s %10s %7s %8s %9s",
                "fault",
                "protocol",
                "times",
                "answered",
                "refused",
                "unknown",
                "lost",
                "twice",
                "undecided",
                "wait s",
                "later s",
                "served s"));
        for (NodeFault hit : NodeFault.values()) {
            for (Protocol protocol : Protocol.values()) {
                List<StageResult> same = results.stream()
                        .filter(result -> result.stage().hit() == hit && result.protocol() == protocol)
                        .toList();
                if (!same.isEmpty()) {
                    lines.add(line(hit, same));
                }
            }
        }
        for (Stage stage : stages) {
            stage.faults().stream()
                    .limit(SHOWN_MAX)
                    .forEach(text -> lines.add("BROKEN: " + stage.name() + ": " + text));
        }
        for (StageResult result : results) {
            String name = result.stage().name();
            result.broken().stream()
                    .limit(SHOWN_MAX)
                    .forEach(text -> lines.add("BROKEN: " + name + ", " + result.protocol() + ": " + text));
            if (!result.broken().isEmpty() || result.undecided() > 0) {
                lines.add("  load-tests/run check-history " + folder + "/" + name + ".jsonl");
            }
        }
        lines.add(!allKept() ? "PROMISES BROKEN" : isDecided() ? "all guarantees held" : "SOME HISTORIES UNDECIDED");
        return lines;
    }

    private static String line(NodeFault hit, List<StageResult> same) {
        boolean isAnybodySpared = hit.silence() != NodeFault.Symptom.EVERYWHERE;
        return String.format(
                Locale.ROOT,
                "%-12s %-8s %5d %9d %8d %8d %5d %6d %10d %7s %8s %9s",
                hit.shownName(),
                same.getFirst().protocol(),
                same.size(),
                sum(same, StageResult::answered),
                sum(same, StageResult::refused),
                sum(same, StageResult::open),
                sum(same, result -> result.marks().lost()),
                sum(same, result -> result.marks().twice()),
                sum(same, StageResult::undecided),
                isAnybodySpared ? longest(same, StageResult::waitNanos) : "-",
                isAnybodySpared ? longest(same, StageResult::laterNanos) : "-",
                longest(
                        same,
                        result -> result.stage().servedNanos() - result.stage().healNanos()));
    }

    private static long sum(List<StageResult> same, ToLongFunction<StageResult> part) {
        return same.stream().mapToLong(part).sum();
    }

    private static String longest(List<StageResult> same, ToLongFunction<StageResult> part) {
        return String.format(
                Locale.ROOT, "%.2f", same.stream().mapToLong(part).max().orElse(0) / NANOS);
    }
}
