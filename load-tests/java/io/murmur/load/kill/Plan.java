package io.murmur.load.kill;

import io.murmur.load.history.Load;

/// The parameters of a kill test.
///
/// @param load the load of the clients
/// @param steadyMillis how long the load runs before, between and after the kills
/// @param downMillis how long a killed node stays down
/// @param awayMillis how long the last killed node stays down
/// @param readyMillis the timeout for a started node to serve
/// @param gapMillis the longest allowed time without service while a majority is up
record Plan(Load load, long steadyMillis, long downMillis, long awayMillis, long readyMillis, long gapMillis) {}
