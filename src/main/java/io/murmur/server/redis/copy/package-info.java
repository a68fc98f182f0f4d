/// Commands that carry what a key holds elsewhere: to another key (`COPY`, `RENAME`), out of Murmur (`DUMP`), into it
/// (`RESTORE`).
///
/// Source: the replies of Redis 7, and `src/docs/design-types.md`, "Copying keys". Entry:
/// [io.murmur.server.redis.copy.CopyCommands]. What is read and what is written are operations of their own, each on
/// one key. What is not here: the bytes of a dump (`encoding.rdb`).
@NullMarked
package io.murmur.server.redis.copy;

import org.jspecify.annotations.NullMarked;
