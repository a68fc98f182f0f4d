/// Load on real processes: the benchmark with other stores, and the tests that kill nodes and cause network
/// partitions.
///
/// `generator` creates load with a `codec` for each store. `target` starts the stores, with `peer` for those
/// that take more to start, and `meter` reads their counters. `bench` compares stores, `large` does so
/// with data larger than the caches, and `cost` compares commands at two sizes. `report` runs all load
/// tests and writes a page, and `profile` shows where CPU time goes. `kill`, `fault` and `raft` break nodes and
/// check the guarantees for clients. `upgrade` and `moves` do so while versions and members change.
/// `absence` measures how a node catches up with many missed writes, `crowd` the
/// effect of thousands of clients on a server, and `background` that of repair on clients. `clients` runs
/// clients in other languages, and `javaclient` Murmur's own client beside Lettuce.
/// `storage` measures one data directory without a cluster, `drill` has common
/// parts, and `fake` is a store for the tests of these tests. None of this is part of the program. The commands
/// are in `load-tests/`.
@NullMarked
package io.murmur.load;

import org.jspecify.annotations.NullMarked;
