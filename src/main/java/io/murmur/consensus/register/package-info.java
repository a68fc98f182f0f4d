/// A register that is written once, by a majority of its acceptors and without a leader (Lamport, Paxos Made Simple,
/// 2001). It decides each epoch of the partition map.
///
/// Entry classes: [Proposer] and [Acceptor], both immutable. Whoever runs them sends requests again until they are
/// answered, and stores an acceptor before he sends its answer.
///
/// Invariant: all proposers that learn a value learn the same, and one of them has proposed it.
@NullMarked
package io.murmur.consensus.register;

import org.jspecify.annotations.NullMarked;
