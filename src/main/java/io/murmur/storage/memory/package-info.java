/// Native memory for the caches of leaderless objects and of Raft and Paxos rows.
@NullMarked
package io.murmur.storage.memory;

import org.jspecify.annotations.NullMarked;
