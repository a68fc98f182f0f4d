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
/// | `crowd`, `latency` | measure small requests beside thousands of clients, and beside bulk work |
/// | `machine`, `storage` | check the memory and the disk use of nodes |
/// | `links` | measures and drills linked regions |
/// | `backup`, `membership`, `regions` | measure backups, failure detection, and latency across regions |
/// | `delay` | checks the latency breakdown |
/// | `faults` | injects faults, changes the membership, and checks the guarantees for clients |
/// | `upgrade`, `operator` | check the guarantees during upgrades and an operator's mistakes |
/// | `cache` | measures caches with a size limit, and overflows one beside a job queue |
/// | `clients`, `programs`, `javaclient` | run Redis libraries, programs for Redis, and Murmur's Java client |
/// | `drill`, `scene`, `history`, `sides` | provide the options, faults and checkers that the drills share |
/// | `twin` | compares random leaderless commands with a real Redis |
/// | `fake` | provides a fake store for the unit tests of the load tests |
@NullMarked
package io.murmur.load;

import org.jspecify.annotations.NullMarked;
