/// Implements the commands that copy the value of a leaderless (`active` or `passive`) key: to another key (`COPY`,
/// `RENAME`, `MOVE`), out of Murmur (`DUMP`) or into Murmur (`RESTORE`). Each read and each write is a separate
/// operation on one key.
///
/// The replies follow Redis 7. The design is described under "Copying keys" in `src/docs/internals/types.md`. Start
/// reading at [io.murmur.server.redis.leaderless.copy.CopyCommands]. The binary format of a dump is implemented in
/// `encoding.rdb`.
@NullMarked
package io.murmur.server.redis.leaderless.copy;

import org.jspecify.annotations.NullMarked;
