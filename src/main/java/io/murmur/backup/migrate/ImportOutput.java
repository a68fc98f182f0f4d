package io.murmur.backup.migrate;

import io.murmur.backup.fit.Findings;
import io.murmur.backup.fit.FitReport;
import io.murmur.backup.load.LibraryLoader;
import io.murmur.backup.load.LoadResult;
import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.migrate.follow.Comparison;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Prints the result of each step of an import, and keeps the results for `--json`.
public final class ImportOutput {

    /// The document that `--json` prints. Steps that the import did not reach are omitted.
    ///
    /// @param error the reason why the import failed; null if it succeeded
    record Document(
            Survey.@Nullable Report report,
            @Nullable LoadResult load,
            @Nullable CutOverResult cutOver,
            Comparison.@Nullable Result comparison,
            @Nullable String error) {}

    /// The result of following the changes of Redis up to the cut-over.
    ///
    /// @param millis the time from the start of the cut-over until the cluster had every write
    /// @param skipped the changes that were left out because they did not fit
    record CutOverResult(long changes, long millis, List<Findings.Finding> skipped) {}

    private final ProgressLine progress;
    private Survey.@Nullable Report report;
    private @Nullable LoadResult load;
    private @Nullable CutOverResult cutOverResult;
    private Comparison.@Nullable Result comparison;

    public ImportOutput(PrintWriter out, boolean isTerminal) {
        this.progress = new ProgressLine(out, isTerminal);
    }

    public ProgressLine progress() {
        return progress;
    }

    public Document document(@Nullable String error) {
        return new Document(report, load, cutOverResult, comparison, error);
    }

    public void printLine(String line) {
        progress.printLine(line);
    }

    private static String formatKeyCount(long count) {
        return String.format(Locale.ROOT, count == 1 ? "%,d key" : "%,d keys", count);
    }

    private void printIfAny(long count, String text) {
        if (count > 0) {
            printLine("  " + formatKeyCount(count) + " " + text);
        }
    }

    private void printFindings(String heading, List<Findings.Finding> findings) {
        Findings.print(heading, findings, this::printLine);
    }

    /// Prints the result of the survey, which is the pass that checks all keys without writing.
    void printSurvey(String source, Survey.Report surveyReport, FitReport fit) {
        report = surveyReport;
        printLine(source + " has " + formatKeyCount(surveyReport.fittingKeys()) + " to import.");
        surveyReport.fitting().forEach((namespace, count) -> printIfAny(count, "for the namespace " + namespace));
        if (!surveyReport.libraries().isEmpty()) {
            printLine("  and " + LibraryLoader.count(surveyReport.libraries().size()));
        }
        fit.print();
        printFindings("These keys already exist:", surveyReport.existing());
    }

    void printLoadResult(LoadResult result, long startNanos) {
        load = result;
        printLine(String.format(
                Locale.ROOT, "Loaded %s in %.1f s.", formatKeyCount(result.loaded()), millisSince(startNanos) / 1e3));
        printIfAny(result.existed(), "left unchanged in the cluster");
        // The survey has already reported the keys that had expired by then.
        printIfAny(result.expired() - (report == null ? 0 : report.expired()), "expired since the check");
        printIfAny(result.refused(), "refused:");
        result.refusals().forEach(refusal -> printLine("      " + refusal.printable()));
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    void cutOver(long changes, long startNanos, List<Findings.Finding> skipped) {
        cutOverResult = new CutOverResult(changes, millisSince(startNanos), skipped);
        printLine(String.format(
                Locale.ROOT,
                "Cut over in %,d ms, after %,d %s. Point the clients at Murmur now.",
                cutOverResult.millis(),
                changes,
                changes == 1 ? "change" : "changes"));
        printFindings("These changes did not fit, and were left out:", skipped);
    }

    void printComparison(Comparison.Result result) {
        comparison = result;
        printLine("Compared with Redis: " + formatKeyCount(result.equal()) + " with equal values and expiry times.");
        if (result.equalLibraries() > 0) {
            printLine("  " + LibraryLoader.count(result.equalLibraries()) + " with equal code");
        }
        printIfAny(result.equalInLength(), "too large to compare, with equal lengths and expiry times");
        printIfAny(result.changedSince(), "expired, or written in the cluster since the import");
        printIfAny(result.evicted(), "missing in the cluster, where a size limit may evict them");
        printIfAny(result.onlyInCluster(), "only in the cluster, which was not empty before the import");
        printFindings("These keys differ:", result.differences());
        if (!result.isCertain() && !result.differences().isEmpty()) {
            printLine("Not all writes to the cluster could be tracked, so these may be writes of its clients.");
        }
    }
}
