package io.murmur.load.crowd;

import io.murmur.load.codec.KeySpace;

/// The parameters of the test.
///
/// @param space keys of the regular clients
/// @param connections of the regular clients
/// @param perSecond reads and writes of the regular clients, half of each
/// @param crowd number of idle clients; the other crowds are smaller ([Manner#sizeOf])
/// @param phaseMillis how long each crowd stays
/// @param rssMibMax the most memory that the node may ever use
/// @param waitMillisMax the longest time that a regular client may wait for an answer
record CrowdPlan(
        KeySpace space,
        int connections,
        double perSecond,
        int crowd,
        long warmUpMillis,
        long phaseMillis,
        long rssMibMax,
        double waitMillisMax) {

    CrowdPlan {
        if (connections < 1 || perSecond <= 0 || crowd < 1 || phaseMillis < 1) {
            throw new IllegalArgumentException("needs a crowd, others, and time for them");
        }
    }
}
