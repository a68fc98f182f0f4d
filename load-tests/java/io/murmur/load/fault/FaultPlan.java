package io.murmur.load.fault;

import io.murmur.load.history.Load;

/// The parameters of a fault test.
///
/// @param load the load of the clients. Each fault uses its own key prefix
/// @param steadyMillis how long the load runs before and after a fault
/// @param faultMillis how long a fault lasts
/// @param readyMillis the timeout for all nodes to serve again, and for the final reads
/// @param agreeMillis the timeout for the replicas to agree after the load has stopped
/// @param firstMillis the time limit for the first write to cross a healed network partition, or 0 for no limit
record FaultPlan(
        Load load, long steadyMillis, long faultMillis, long readyMillis, long agreeMillis, long firstMillis) {}
