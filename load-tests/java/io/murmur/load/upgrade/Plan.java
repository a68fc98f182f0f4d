package io.murmur.load.upgrade;

import io.murmur.load.history.Load;

/// The parameters of the upgrade drill.
///
/// @param load the load of the clients whose history is checked
/// @param steadyMillis how long the load runs before and after each node is upgraded
/// @param readyMillis the timeout for a started node to serve, and for the replicas to agree
/// @param gapMillis the longest allowed time without an acknowledged write, for the clients of any node
/// @param copyMillis how long requests are sent to the copy of a running node
/// @param settings the settings of all nodes, in addition to the usual ones
/// @param hasPlans see [Release#hasPlans]
/// @param allowsRollback see [Release#allowsRollback]
/// @param hasOwnFeatureLevel see [Release#hasOwnFeatureLevel]
/// @param hasLeaderlessCommands see [Release#hasLeaderlessCommands]
/// @param hasLinks see [Release#hasLinks]
record Plan(
        Load load,
        long steadyMillis,
        long readyMillis,
        long gapMillis,
        long copyMillis,
        String settings,
        boolean hasPlans,
        boolean allowsRollback,
        boolean hasOwnFeatureLevel,
        boolean hasLeaderlessCommands,
        boolean hasLinks) {}
