/// Repairs objects that have outgrown the largest message. Merges can produce them, because they have no limit.
///
/// The replying node leaves such an object out of its reply ([PieceSource]). The requesting node fetches it in
/// pieces, and puts it back ([PieceMachine]). The protocol that has sent the request then gets its usual reply.
///
/// Invariants: a replica merges only whole objects. A partition with an object that was not fetched does not count as
/// caught up.
@NullMarked
package io.murmur.leaderless.antientropy.pieces;

import org.jspecify.annotations.NullMarked;
