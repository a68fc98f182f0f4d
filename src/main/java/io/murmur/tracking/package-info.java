/// Tells clients when keys that they cache have changed (`CLIENT TRACKING`). See `src/docs/client-side-caching.md`.
///
/// Replicas report each change to the [io.murmur.tracking.Tracking] of their node, which passes it to all nodes with
/// tracking clients. A node that cannot prove that it has received all changes tells its clients to drop everything.
///
/// Parsing the commands and writing to sockets is in `server.redis`.
@NullMarked
package io.murmur.tracking;

import org.jspecify.annotations.NullMarked;
