package io.murmur.load.background;

import io.murmur.load.codec.KeySpace;

/// The parameters of the background work benchmark.
///
/// @param turns the number of measurements of each cluster
/// @param missedKeys the number of keys that are written while a node is paused
/// @param loadUsesMissedKeys whether the load also uses the missed keys, so that reads find replicas that lack them
/// @param perSecond the rate of the open loop; 0 for half the rate of a closed loop with the same connections
/// @param warmUpMillis the duration of the load on each cluster before the first measurement
/// @param phaseMillis the duration of each measurement
/// @param ratioMax the limit for the median p99 with background work, divided by the median p99 without it
record BackgroundPlan(
        int turns,
        KeySpace space,
        long missedKeys,
        boolean loadUsesMissedKeys,
        int connections,
        int readPercent,
        double perSecond,
        long warmUpMillis,
        long phaseMillis,
        double ratioMax) {

    BackgroundPlan {
        if (turns < 1 || missedKeys < 1 || connections < 1 || phaseMillis < 1) {
            throw new IllegalArgumentException("--turns, --missed, --connections and --seconds must be positive");
        }
    }
}
