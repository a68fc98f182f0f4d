/// Moves the keys of a namespace to another protocol, for `murmur plan commit --move-keys`.
///
/// Start with [Mover]. `cluster.plan.KeyMoves` has the phases, and `server.redis.move` has the nodes' part.
/// `src/main/java/io/murmur/backup/move/DESIGN.md` explains why nothing is lost.
@NullMarked
package io.murmur.backup.move;

import org.jspecify.annotations.NullMarked;
