/// Implements the commands about connections, the node and the cluster, such as `CLIENT`, `INFO` and `CLUSTER`.
/// Clients typically send them before their first command on a key. No command in this package reads or writes a key.
///
/// The replies follow Redis 7. Start reading at [io.murmur.server.redis.admin.AdminCommands].
@NullMarked
package io.murmur.server.redis.admin;

import org.jspecify.annotations.NullMarked;
