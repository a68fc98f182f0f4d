/// The workload of commands, transactions and scripts that the engine executes at a replica of a leaderless key, and
/// the record of what they did. The record holds only what clients see: requests, replies and times.
@NullMarked
package io.murmur.sim.execution;

import org.jspecify.annotations.NullMarked;
