package io.murmur.load.absence;

/// The parameters of the absence test.
///
/// @param servesAlone whether a node serves without the others
/// @param story what is written, and when
/// @param connections of the clients that write most keys, and of those that read all keys at the end
/// @param window requests under way on one of these connections
/// @param perSecond requests of the light load
/// @param lightKeys number of keys of the light load
/// @param steadyMillis how long only the light load runs, at the beginning and at the end
/// @param graceMillis how long only the light load runs after the kill; its failures are counted in that time,
///     but allowed
/// @param limitMillis for the returned node to serve, and for the replicas to agree
/// @param rssMibMax the most memory that a node may ever use
record AbsencePlan(
        boolean servesAlone,
        Story story,
        int connections,
        int window,
        double perSecond,
        long lightKeys,
        long steadyMillis,
        long graceMillis,
        long limitMillis,
        long rssMibMax) {

    AbsencePlan {
        if (connections < 1 || window < 1 || perSecond <= 0 || lightKeys < 1) {
            throw new IllegalArgumentException(
                    "needs a connection, a request under way on it, and a light load with a key: at least 1 of each,"
                            + " and some requests per second");
        }
    }
}
