/// Commands that list, count and delete keys.
///
/// On the cluster port these commands cover the keys of this node, so that all nodes together list each key once. On
/// the port for single-server clients they cover all keys. Keys are sorted by partition and hash, so every node can
/// continue a scan. Entry: [io.murmur.server.redis.keyspace.KeyspaceCommands]. `leaderless.replica.RowPage` creates
/// the pages.
@NullMarked
package io.murmur.server.redis.keyspace;

import org.jspecify.annotations.NullMarked;
