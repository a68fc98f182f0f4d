package io.murmur.load.bench;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// Compares the results of each [Workload] with its goal, and formats them as Markdown.
final class WorkloadTable {

    private final Results<Workload> results;
    private final boolean hasBefore;

    /// @param hasBefore whether another build was measured, too
    WorkloadTable(Results<Workload> results, boolean hasBefore) {
        this.results = results;
        this.hasBefore = hasBefore;
    }

    /// Returns whether every row reached its required ratio without a failed request.
    boolean passes() {
        return results.steps().stream().allMatch(row -> isValid(row) && ratio(row, row.store()) >= row.required());
    }

    String text() {
        String figures = " op/s | CPU us/op | p99 ms |";
        StringBuilder text = new StringBuilder("| workload | Murmur" + figures + " busiest thread | peer" + figures)
                .append(hasBefore ? " before" + figures + " busiest thread | before's ratio |" : "")
                .append(" ratio | in single rounds | required | aim | failed | verdict |\n|---|")
                .append("--:|".repeat(hasBefore ? 17 : 12))
                .append("---|\n");
        results.steps().forEach(row -> text.append(line(row)));
        return text.toString();
    }

    private String line(Workload row) {
        String before = row.store() + Workload.BEFORE;
        double[] single = IntStream.range(0, rounds(row, row.store()).size())
                .mapToDouble(round -> rounds(row, row.store()).get(round).perSecond()
                        / rounds(row, row.peer()).get(round).perSecond())
                .sorted()
                .toArray();
        return String.format(
                Locale.ROOT,
                "| %s | %s | %s | %s |%s %s | %.2f to %.2f | %.2f | %.2f | %,d | %s |\n",
                row.title(),
                figures(row, row.store()),
                busiestThread(row, row.store()),
                figures(row, row.peer()),
                hasBefore
                        ? " " + figures(row, before) + " | " + busiestThread(row, before) + " | "
                                + shownRatio(row, before) + " |"
                        : "",
                shownRatio(row, row.store()),
                single[0],
                single[single.length - 1],
                row.required(),
                row.aim(),
                failures(row, row.store()) + failures(row, row.peer()),
                verdict(row));
    }

    private String figures(Workload row, String store) {
        return String.format(
                Locale.ROOT,
                "%,.0f | %.1f | %.1f",
                results.median(row, store, Measurement::perSecond),
                results.median(row, store, Measurement::serverMicrosPerOperation),
                results.median(row, store, Measurement::p99Millis));
    }

    /// Shows the round with the median share, because the thread may differ from round to round.
    private String busiestThread(Workload row, String store) {
        List<BusiestThread> threads = rounds(row, store).stream()
                .map(Measurement::busiestThread)
                .sorted(Comparator.comparingDouble(BusiestThread::share))
                .toList();
        BusiestThread median = threads.get(threads.size() / 2);
        return String.format(Locale.ROOT, "%.0f%% %s", 100 * median.share(), median.name());
    }

    private String shownRatio(Workload row, String store) {
        return isValid(row, store) && isValid(row, row.peer())
                ? String.format(Locale.ROOT, "%.2f", ratio(row, store))
                : "none";
    }

    private String verdict(Workload row) {
        if (!isValid(row)) {
            return "NO RESULT";
        }
        double ratio = ratio(row, row.store());
        return ratio >= row.aim() ? "aim reached" : ratio >= row.required() ? "required reached" : "MISSED";
    }

    private double ratio(Workload row, String store) {
        return results.median(row, store, Measurement::perSecond)
                / results.median(row, row.peer(), Measurement::perSecond);
    }

    private boolean isValid(Workload row) {
        return isValid(row, row.store()) && isValid(row, row.peer());
    }

    private boolean isValid(Workload row, String store) {
        return rounds(row, store).stream().allMatch(round -> round.failures() == 0 && round.operations() > 0);
    }

    private long failures(Workload row, String store) {
        return rounds(row, store).stream().mapToLong(Measurement::failures).sum();
    }

    private List<Measurement> rounds(Workload row, String store) {
        return results.of(row).getOrDefault(store, List.of());
    }
}
