package io.murmur.lab;

/// The duration of each step of the lab, in milliseconds.
///
/// @param warmUp the warm-up of each protocol
/// @param latency the latency measurement of each protocol
/// @param throughput the throughput measurement of each protocol
/// @param cost the count of messages and syncs, for each protocol and location
/// @param contention the measurement at each level of contention
/// @param fault how long a node is cut off or down
public record Durations(long warmUp, long latency, long throughput, long cost, long contention, long fault) {

    public static final Durations QUICK = new Durations(2_000, 4_000, 2_000, 800, 1_500, 6_000);
    public static final Durations FULL = new Durations(15_000, 20_000, 10_000, 3_000, 10_000, 12_000);
}
