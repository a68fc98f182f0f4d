/// Assembles a node: creates its components in order, connects them and stops them.
///
/// The entry point is [io.murmur.node.MurmurNode]. At startup, it opens the data directory, forms or joins the
/// cluster, recovers the replicas and opens the servers. At shutdown, it does the reverse.
///
/// Only the command line depends on this package. The parts that it assembles are in `config`, `protection`,
/// `membership`, `replication`, `report`, `watch` and `server`.
@NullMarked
package io.murmur.node;

import org.jspecify.annotations.NullMarked;
