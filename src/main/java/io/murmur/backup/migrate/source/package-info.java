/// Reads from Redis: snapshots, the stream of changes that a replica gets, and single keys.
///
/// [io.murmur.backup.migrate.source.SourceServers] finds the servers. This package does not know the target cluster.
@NullMarked
package io.murmur.backup.migrate.source;

import org.jspecify.annotations.NullMarked;
