/// The command `KV.BACKUP`, with which `bin/murmur backup` and `bin/murmur export` read a running cluster.
///
/// The node that the tool is connected to keeps no state for the backup, so the tool can continue at any other node.
/// [io.murmur.server.redis.backup.BackupCommands] handles the subcommands. See `src/docs/internals/backup.md` for the
/// design.
@NullMarked
package io.murmur.server.redis.backup;

import org.jspecify.annotations.NullMarked;
