/// A write-once register that a majority of its acceptors decides without a leader. This is single-decree Paxos
/// (Lamport, Paxos Made Simple, 2001). One such register decides each epoch of the cluster.
///
/// The entry classes are [Proposer] and [Acceptor], which are both immutable. The code that uses them must resend
/// requests until they have a reply, and must persist an acceptor's state before it sends that acceptor's reply.
///
/// Invariant: all proposers that learn a value learn the same value, and some proposer has proposed it.
@NullMarked
package io.murmur.consensus.register;

import org.jspecify.annotations.NullMarked;
