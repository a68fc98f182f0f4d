/// `KV.BACKUP`, with which `bin/murmur backup` and `export` read a running cluster.
///
/// A node keeps no state for a backup, so the command can continue at any other node.
/// [io.murmur.server.redis.backup.BackupCommands]
/// registers the subcommands. See `src/docs/design-backup.md`.
@NullMarked
package io.murmur.server.redis.backup;

import org.jspecify.annotations.NullMarked;
