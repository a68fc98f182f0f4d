/// Commands that list, count or delete all keys, such as `SCAN`, `DBSIZE` and `FLUSHALL`. The entry class is
/// [io.murmur.server.redis.keyspace.KeyspaceCommands].
///
/// On the cluster port, these commands cover the keys of this node, so that all nodes together list each key once. On
/// the plain port, they cover all keys. Keys are sorted by partition and hash, so any node can continue a scan. At a
/// leaderless replica, `leaderless.replica.RowPage` creates the pages.
@NullMarked
package io.murmur.server.redis.keyspace;

import org.jspecify.annotations.NullMarked;
