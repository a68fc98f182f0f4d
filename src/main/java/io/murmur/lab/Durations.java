package io.murmur.lab;

/// The duration of each step of the lab, in milliseconds.
///
/// @param warmUpMillis the warm-up of each protocol
/// @param latencyMillis the latency measurement of each protocol
/// @param throughputMillis the throughput measurement of each protocol
/// @param costMillis the count of messages and syncs, for each protocol and location
/// @param contentionMillis the measurement at each level of contention
/// @param faultMillis how long a node is cut off or down
public record Durations(
        long warmUpMillis,
        long latencyMillis,
        long throughputMillis,
        long costMillis,
        long contentionMillis,
        long faultMillis) {

    public static final Durations QUICK = new Durations(2_000, 4_000, 2_000, 800, 1_500, 6_000);
    public static final Durations LATENCY_ONLY = new Durations(2_000, 12_000, 0, 0, 0, 0);
    public static final Durations FULL = new Durations(15_000, 20_000, 10_000, 3_000, 10_000, 12_000);
}
