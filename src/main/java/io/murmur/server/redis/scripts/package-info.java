/// Keeps the scripts that `EVALSHA` runs on leaderless keys, and handles `SCRIPT` in a cluster without groups.
///
/// A replica stores no scripts. Instead, the client's node replaces `EVALSHA` by `EVAL` with the source from its
/// memory. Start at [NodeScripts]. Raft and Paxos groups store their own scripts, in the package `script`.
@NullMarked
package io.murmur.server.redis.scripts;

import org.jspecify.annotations.NullMarked;
