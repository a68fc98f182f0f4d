package io.murmur.load.moves;

import io.murmur.load.history.Load;
import java.util.Set;

/// The parameters of a run.
///
/// @param load of the clients of each namespace
/// @param partitions of the cluster
/// @param steadyMillis how long the load is measured before any move; it warms the nodes up for as long before that
/// @param cutMillis how long the network partition lasts
/// @param cutOff the nodes on one side of it
/// @param ratio limit of p99 during moves, divided by p99 before
record MovesPlan(Load load, int partitions, long steadyMillis, long cutMillis, Set<Integer> cutOff, double ratio) {}
