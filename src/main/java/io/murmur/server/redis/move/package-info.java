/// A node's part in moving the keys of a namespace to another protocol.
///
/// The mover (`backup.move`) drives it with [MoveCommands]. [ChangedKeys] notes what must be copied again, and
/// [CommandGate] decides which commands of clients must wait. `cluster.plan.KeyMoves` has the phases.
@NullMarked
package io.murmur.server.redis.move;

import org.jspecify.annotations.NullMarked;
