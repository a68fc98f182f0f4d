package io.murmur.load.crowd;

import io.murmur.load.codec.KeySpace;

/// The parameters of the benchmark with many clients.
///
/// @param space the keys of the regular clients
/// @param connections the number of connections of the regular clients
/// @param perSecond the request rate of the regular clients, half reads and half writes
/// @param crowd the number of idle clients. Some other crowds are smaller ([CrowdBehaviour#sizeOf])
/// @param phaseMillis how long each crowd stays connected
/// @param rssMibMax the limit for the node's peak resident memory
/// @param waitMillisMax the longest time that a regular client may wait for a reply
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
            throw new IllegalArgumentException(
                    "the crowd, the regular clients and the duration must all be greater than 0");
        }
    }
}
