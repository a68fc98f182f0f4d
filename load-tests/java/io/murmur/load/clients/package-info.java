/// Clients in other languages against real nodes. Each is a small program with the same steps
/// (`load-tests/checks/clients.d`). The test starts it, kills a node while it runs, and checks what it printed.
/// `Recorder` records the handshakes of clients. Command: `load-tests/run clients`.
/// `CachingTest` (`load-tests/run client-caching`) does the same for their client-side caches.
///
/// The steps cover 300 keys, a pipeline, multi-key commands, expiry, counters, collections, `SCAN` over all nodes, a
/// refused command, a session, a rate limiter and clearing a cache. hiredis has no cluster support, so its program
/// fails over by itself.
@NullMarked
package io.murmur.load.clients;

import org.jspecify.annotations.NullMarked;
