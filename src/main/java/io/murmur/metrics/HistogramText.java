package io.murmur.metrics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Formats the [Histogram]s of one metric in the Prometheus text format, with the same series as a Micrometer timer.
/// Collecting the values is quick, so that only [#format] needs to run outside the lock of the histograms.
final class HistogramText {
    private static final double NANOS_PER_SECOND = 1e9;

    private record Series(String labels, List<Long> boundsNanos, List<Long> buckets, double sumNanos, long maxNanos) {}

    private final List<Series> allSeries = new ArrayList<>();

    /// Adds a copy of the values of one histogram.
    ///
    /// @param buckets the number of durations in each bucket. The last bucket has no bound
    void add(String labels, long[] boundsNanos, long[] buckets, double sumNanos, long maxNanos) {
        allSeries.add(new Series(labels, listOf(boundsNanos), listOf(buckets), sumNanos, maxNanos));
    }

    private static List<Long> listOf(long[] numbers) {
        return Arrays.stream(numbers).boxed().toList();
    }

    /// Returns the lines of the histogram `name` and of the gauge with its maximum.
    String format(String name, String description) {
        StringBuilder text = new StringBuilder(header(name, description, "histogram"));
        for (Series series : allSeries) {
            long count = 0;
            List<Long> boundsNanos = series.boundsNanos();
            for (int i = 0; i < series.buckets().size(); i++) {
                count += series.buckets().get(i);
                String bound = i < boundsNanos.size() ? seconds((double) boundsNanos.get(i)) : "+Inf";
                text.append(line(name + "_bucket", series.labels() + ",le=\"" + bound + "\"", Long.toString(count)));
            }
            text.append(line(name + "_count", series.labels(), Long.toString(count)));
            text.append(line(name + "_sum", series.labels(), seconds(series.sumNanos())));
        }
        text.append(header(name + "_max", description, "gauge"));
        for (Series series : allSeries) {
            text.append(line(name + "_max", series.labels(), seconds((double) series.maxNanos())));
        }
        return text.toString();
    }

    private static String header(String name, String description, String type) {
        return "# HELP " + name + " " + description + "\n# TYPE " + name + " " + type + "\n";
    }

    private static String line(String name, String labels, String value) {
        return name + "{" + labels + "} " + value + "\n";
    }

    private static String seconds(double nanos) {
        return Double.toString(nanos / NANOS_PER_SECOND);
    }
}
