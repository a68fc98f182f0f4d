/// The Raft replicated log (Ongaro and Ousterhout, 2014). One leader decides the order of the entries, and an entry
/// is committed when a majority of the replicas has it on disk. This package does not interpret the entries.
///
/// The entry class is [RaftReplica], one replica of one log. It does no I/O: it hands the records to write and the
/// messages to send to a [RaftStep].
///
/// A node has many logs, so an idle log must cost nothing. Leaders send no heartbeats, and a leader is elected only
/// when one is needed.
///
/// Invariants:
///
/// - Each term has at most one leader.
/// - A committed entry is in the log of every later leader.
/// - A replica sends an acknowledgement or a vote only after the entry or the vote is on disk.
@NullMarked
package io.murmur.consensus.raft;

import org.jspecify.annotations.NullMarked;
