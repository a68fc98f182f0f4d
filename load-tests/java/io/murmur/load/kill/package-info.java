/// Checks the guarantees for clients while nodes are killed (`load-tests/run kill-test`). No acknowledged write may
/// be lost, no deleted or superseded value may come back, and service must resume soon. This covers the guarantees of
/// durability, quorum reads, superseding writes, deletes that stay deleted, and availability.
///
/// Start reading at [KillTest]. [KillDrill] kills and restarts nodes under load. Afterwards it reads every key, also
/// with each pair of nodes running alone.
@NullMarked
package io.murmur.load.kill;

import org.jspecify.annotations.NullMarked;
