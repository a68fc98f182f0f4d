package io.murmur.load.upgrade;

import io.murmur.load.history.Load;

/// The parameters of an upgrade.
///
/// @param load of the clients whose history is judged
/// @param steadyMillis load before and after each replacement
/// @param readyMillis limit for a started node to serve, and for replicas to agree
/// @param gapMillis limit of the time without acknowledged writes, for clients of any node
/// @param copyMillis how long the copy of a running node is asked
/// @param settings of all nodes beside the usual ones
/// @param hasPlans see [Release#hasPlans]
/// @param allowsRollback see [Release#allowsRollback]
record Plan(
        Load load,
        long steadyMillis,
        long readyMillis,
        long gapMillis,
        long copyMillis,
        String settings,
        boolean hasPlans,
        boolean allowsRollback) {}
