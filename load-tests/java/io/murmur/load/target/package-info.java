/// Starts, kills and measures the stores under load. Each store is a cluster of three processes on this machine.
///
/// Every process that this package starts is also stopped, even if the run is interrupted. The processes use free
/// loopback ports, and keep their data in the run's directory. To add a store, implement [Target] and start it in
/// `bench.Stores`.
@NullMarked
package io.murmur.load.target;

import org.jspecify.annotations.NullMarked;
