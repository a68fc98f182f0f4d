/// Tests Redis client libraries of several languages against real nodes (`load-tests/run clients`).
///
/// Each library has a small program in `load-tests/checks/clients.d`, and all programs run the same steps.
/// [ClientsTest] starts a program, kills a node while it runs, and checks its output. `Recorder` records the
/// handshakes of clients. `CachingTest` (`load-tests/run clients caching`) tests client-side caches in the same way.
///
/// The steps cover 300 keys, a pipeline, multi-key commands, expiry, counters, collections, `SCAN` over all nodes, a
/// rejected command, a session, a rate limiter and clearing a cache. hiredis has no cluster support, so its program
/// fails over by itself.
@NullMarked
package io.murmur.load.clients;

import org.jspecify.annotations.NullMarked;
