package io.murmur.load.regions;

import io.murmur.lab.Figures;
import java.util.List;
import java.util.stream.DoubleStream;

/// A part of the failover drill. The times come from [System#nanoTime].
record Period(long fromNanos, long untilNanos) {

    private static final double NANOS_PER_MILLI = 1e6;

    /// Returns the median and the longest of the waits that overlap this period, as text in milliseconds.
    ///
    /// @param isClipped whether to ignore the part of a wait before this period. Use it for the clients of a node
    ///     that was down until then
    String describe(List<SiteClient.Wait> waits, boolean isClipped) {
        double[] millis = waits.stream()
                .filter(wait -> wait.endNanos() > fromNanos && wait.startNanos() < untilNanos)
                .mapToLong(wait ->
                        wait.endNanos() - (isClipped ? Math.max(fromNanos, wait.startNanos()) : wait.startNanos()))
                .mapToDouble(nanos -> nanos / NANOS_PER_MILLI)
                .toArray();
        return millis.length == 0
                ? "-"
                : Figures.formatBrief(Figures.quantile(DoubleStream.of(millis), 0.5)) + " / "
                        + Figures.formatBrief(Figures.quantile(DoubleStream.of(millis), 1));
    }
}
