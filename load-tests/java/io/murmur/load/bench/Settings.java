package io.murmur.load.bench;

import java.util.List;

/// The parameters of the comparison.
///
/// @param largeKeys the number of keys of the workload `large-reads`
/// @param warmUpSeconds the warm-up time of each store, which is divided among the kinds of load
/// @param rounds the number of measured rounds for each scenario and store
/// @param seconds the measured time of a round
/// @param readPercents the kinds of load: 0 for writes, 100 for reads, and other values for a mix
/// @param looseReads whether reads from a single server are measured too
/// @param openShares the rates of open loops, as fractions of the slowest store's closed-loop rate
/// @param openRates the rates of open loops, in requests per second
/// @param commands further Redis commands, each of which gets closed loops
record Settings(
        long keys,
        long largeKeys,
        int valueBytes,
        int warmUpSeconds,
        int rounds,
        double seconds,
        int threads,
        List<Integer> connections,
        List<Integer> readPercents,
        boolean looseReads,
        List<Double> openShares,
        List<Double> openRates,
        List<String> commands) {}
