/// Benchmarks, drills and checks that put load on real processes. `load-tests/run` lists and starts them. None of
/// this code is part of the program.
///
/// | packages | purpose |
/// |---|---|
/// | `generator`, `codec` | create load, in the protocol of each store |
/// | `target`, `peer` | start the stores; `peer` has those with a more complex setup |
/// | `meter`, `profile` | read the stores' counters, and show where CPU time goes |
/// | `bench`, `large`, `transfers` | compare stores, also with data larger than the caches and with transactions |
/// | `cost` | compares the cost of commands at two sizes |
/// | `crowd`, `background` | measure how thousands of clients, or background repair, affect regular clients |
/// | `latency` | measures small requests beside bulk work, and beside writes to a slow disk |
/// | `machine` | measures starts and restarts under load, and checks the setting for a node's memory |
/// | `storage`, `backup`, `delay` | measure one data directory, backups, and the latency breakdown |
/// | `report` | runs many load tests and writes an HTML page |
/// | `kill`, `fault`, `raft` | inject faults and check the guarantees for clients |
/// | `upgrade`, `moves`, `operator` | check the guarantees during upgrades, membership changes and mistakes |
/// | `cache` | measures caches with a size limit, and overflows one beside a job queue |
/// | `absence` | measures how a node catches up on many missed writes |
/// | `clients`, `programs`, `javaclient` | run Redis libraries, programs for Redis, and Murmur's Java client |
/// | `drill`, `scene`, `history`, `sides` | provide the options, faults and checkers that the drills share |
/// | `fake` | provides a fake store for the unit tests of the load tests |
@NullMarked
package io.murmur.load;

import org.jspecify.annotations.NullMarked;
