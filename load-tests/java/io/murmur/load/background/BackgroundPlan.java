package io.murmur.load.background;

import io.murmur.load.codec.KeySpace;

/// The parameters of the background test.
///
/// @param turns each cluster is measured once in each
/// @param missedKeys written while a node is paused
/// @param isOfClients whether these keys are also used by the load, so that reads find replicas that lack them
/// @param perSecond of the open loop; 0 for half of what a closed loop with as many connections reaches
/// @param warmUpMillis of load for each cluster, before the first measurement
/// @param phaseMillis duration of each measurement
/// @param ratioMax limit for the median p99 with background work, divided by the one without
record BackgroundPlan(
        int turns,
        KeySpace space,
        long missedKeys,
        boolean isOfClients,
        int connections,
        int readPercent,
        double perSecond,
        long warmUpMillis,
        long phaseMillis,
        double ratioMax) {

    BackgroundPlan {
        if (turns < 1 || missedKeys < 1 || connections < 1 || phaseMillis < 1) {
            throw new IllegalArgumentException("needs a turn, a connection, some time, and a key that is missed");
        }
    }
}
