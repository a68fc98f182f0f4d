/// The stores under load: clusters of three processes on this machine, which are started, killed and measured
/// from here.
///
/// Every process started here is also stopped here, even if the run is interrupted. Ports are free ones of the
/// loopback address, and data is in a folder of the run. To add a store, implement [Target] and start it in
/// `bench.Stores`.
@NullMarked
package io.murmur.load.target;

import org.jspecify.annotations.NullMarked;
