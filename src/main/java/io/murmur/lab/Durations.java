package io.murmur.lab;

/// How long each step of the lab takes, in milliseconds.
///
/// @param warmUp for each protocol, as are the next two
/// @param cost for each protocol and location
/// @param contention for each level
/// @param fault how long a node is cut off, or down
public record Durations(long warmUp, long latency, long throughput, long cost, long contention, long fault) {

    public static final Durations QUICK = new Durations(2_000, 4_000, 2_000, 800, 1_500, 6_000);
    public static final Durations FULL = new Durations(15_000, 20_000, 10_000, 3_000, 10_000, 12_000);
}
