package io.murmur.load.moves;

import io.murmur.load.history.Load;
import java.util.Set;

/// The parameters of the membership drill.
///
/// @param load the load of the clients of each namespace
/// @param partitions the number of partitions of the cluster
/// @param steadyMillis how long the load is measured before any move. An equally long warm-up comes first
/// @param cutMillis how long the network partition lasts
/// @param cutOff the nodes on one side of the network partition
/// @param ratio the limit for p99 during moves, divided by p99 before them
record MovesPlan(Load load, int partitions, long steadyMillis, long cutMillis, Set<Integer> cutOff, double ratio) {}
