/// Tracks the state of the other nodes' shards: which ones are busy with a long command ([BusyNodes]), which ones
/// have a full disk ([DiskStates]), and which ones can be reached only through a third node ([Detours]).
@NullMarked
package io.murmur.shard.peers;

import org.jspecify.annotations.NullMarked;
