/// Checks the guarantees for clients while nodes are killed: no acknowledged write is lost, no deleted or
/// superseded value comes back, and service resumes soon (guarantees: durability, quorum reads, superseding
/// writes, deletes stay deleted, availability).
///
/// [Drill] kills and starts nodes under load. Afterwards it reads every key, also with each pair of nodes
/// running alone. Entry: [KillTest].
@NullMarked
package io.murmur.load.kill;

import org.jspecify.annotations.NullMarked;
