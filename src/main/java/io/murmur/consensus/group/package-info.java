/// The keys of one group of a `raft` namespace, and the commands that work on them.
///
/// Entry classes: [GroupReplica], which has the keys and, while it leads, runs commands; [GroupCaller], which
/// brings the commands of a node's clients to whoever leads, and the answers back.
///
/// The leader runs a command once, on the newest state, and its log gets what came out: rows and answers, never
/// commands. So time, random numbers and scripts are decided in one place. An answer waits until everything that the
/// command has seen is committed.
///
/// Invariants: what was answered stays; a command that is sent again takes effect once; commands of one connection take
/// effect in order.
@NullMarked
package io.murmur.consensus.group;

import org.jspecify.annotations.NullMarked;
