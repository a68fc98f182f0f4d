/// The interfaces through which the shard uses the rest of the node: its thread ([ShardLoop]), its disk
/// ([ShardDisk]), the network ([ShardLinks]) and the clients ([ShardClients]). The simulator implements the same
/// interfaces. The shard's settings are here too.
@NullMarked
package io.murmur.shard.context;

import org.jspecify.annotations.NullMarked;
