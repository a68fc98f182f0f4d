package io.murmur.load.bench;

import java.util.List;

/// The parameters of the comparison.
///
/// @param warmUpSeconds of each store, divided among its kinds of load
/// @param rounds measured rounds of each scenario and store
/// @param seconds recorded time of a round
/// @param readPercents kinds of load: 0 writes, 100 reads, between them a mixture
/// @param looseReads whether reads that one server answers alone are measured, too
/// @param openShares rates of open loops, as shares of what the slowest store reaches in a closed loop
/// @param openRates rates of open loops, in requests per second
record Settings(
        long keys,
        int valueBytes,
        int warmUpSeconds,
        int rounds,
        double seconds,
        int threads,
        List<Integer> connections,
        List<Integer> readPercents,
        boolean looseReads,
        List<Double> openShares,
        List<Double> openRates) {}
