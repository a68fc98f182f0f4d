package io.murmur.metrics;

import java.util.ArrayList;
import java.util.List;

/// Formats the [Histogram]s of one metric in the Prometheus text format, with the same series as a Micrometer timer.
/// Collecting the values is quick, so that only [#format] needs to run outside the lock of the histograms.
final class HistogramText {
    private static final double NANOS_PER_SECOND = 1e9;

    @SuppressWarnings("ArrayRecordComponent") // Series are never compared.
    private record Series(String labels, long[] boundsNanos, long[] buckets, double sumNanos, long maxNanos) {}

    private final List<Series> allSeries = new ArrayList<>();

    /// Adds the values of one histogram.
    ///
    /// @param buckets the number of durations in each bucket. The last bucket has no bound
    void add(String labels, long[] boundsNanos, long[] buckets, double sumNanos, long maxNanos) {
        allSeries.add(new Series(labels, boundsNanos, buckets, sumNanos, maxNanos));
    }

    /// Returns the lines of the histogram `name` and of the gauge with its maximum.
    String format(String name, String description) {
        StringBuilder text = new StringBuilder(header(name, description, "histogram"));
        for (Series series : allSeries) {
            long count = 0;
            for (int i = 0; i < series.buckets().length; i++) {
                count += series.buckets()[i];
                String bound = i < series.boundsNanos().length ? seconds((double) series.boundsNanos()[i]) : "+Inf";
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
