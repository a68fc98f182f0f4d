package io.murmur.load.absence;

/// The parameters of the catch-up drill.
///
/// @param servesAlone whether a node can serve reads while both other nodes are down
/// @param story the writes to each key
/// @param connections the number of connections for the bulk writes, and for reading all keys at the end
/// @param window the number of requests in flight on each of these connections
/// @param perSecond the request rate of the light load
/// @param lightKeys the number of keys of the light load
/// @param steadyMillis how long the light load runs alone, at the beginning and at the end
/// @param graceMillis how long the light load runs alone after the kill. Failures in that time are counted but
///     allowed
/// @param limitMillis the time limit for the restarted node to serve, and for the replicas to agree
/// @param rssMibMax the limit for the peak resident memory of a node
record CatchUpPlan(
        boolean servesAlone,
        WriteSchedule story,
        int connections,
        int window,
        double perSecond,
        long lightKeys,
        long steadyMillis,
        long graceMillis,
        long limitMillis,
        long rssMibMax) {

    CatchUpPlan {
        if (connections < 1 || window < 1 || perSecond <= 0 || lightKeys < 1) {
            throw new IllegalArgumentException(
                    "--connections, --window and --light-keys must be at least 1, and --rate must be " + "positive");
        }
    }
}
