package io.murmur.load.fault;

import io.murmur.load.history.Load;

/// The parameters of a fault test.
///
/// @param load of the clients; each fault uses another key prefix
/// @param steadyMillis load before and after a fault
/// @param faultMillis how long a fault lasts
/// @param readyMillis limit for all nodes to serve again, and for all reads afterwards
/// @param agreeMillis limit for the replicas to agree once the load has stopped
/// @param firstMillis limit for the first write to reach the other side after a network partition; 0 for none
record FaultPlan(
        Load load, long steadyMillis, long faultMillis, long readyMillis, long agreeMillis, long firstMillis) {}
