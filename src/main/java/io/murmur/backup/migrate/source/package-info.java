/// Reads from Redis for an import: snapshots, the replication stream, and individual keys.
///
/// [SourceServers] finds the servers, [ReplicationLink] replicates from a server, and [SourceKeys] reads keys with
/// `SCAN` and `DUMP`. This package does not know the target cluster.
@NullMarked
package io.murmur.backup.migrate.source;

import org.jspecify.annotations.NullMarked;
