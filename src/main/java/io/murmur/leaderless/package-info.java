/// The leaderless replication protocols, `active` and `passive`, in the style of Amazon's Dynamo.
///
/// Each key has N replicas, and any of them can coordinate a read or a write. In an `active` namespace, a write waits
/// for a quorum of replicas. In a `passive` namespace, it waits for one replica, and the others fetch it later.
/// Concurrent writes are kept as *siblings*, and replicas converge by merging their states.
///
/// The protocols are pure state machines. The actors in `io.murmur.actor` run them and do all I/O.
///
/// | package | responsibility |
/// |---|---|
/// | `operation` | coordinates a client's read or write, and waits for the quorum |
/// | `replica` | executes the coordinator's requests on one replica |
/// | `value` | the state of a key, its merge, and the data types |
/// | `rows` | stores each element of a large collection in a row of its own |
/// | `execution` | runs scripts, transactions and other commands with the engine |
/// | `eviction` | counts the size of keys, and evicts keys above a limit |
/// | `version` | event ids (dots), version vectors and clocks |
/// | `antientropy` | compares replicas in the background, and fetches missing writes |
/// | `merkle` | the Merkle trees and sketches with which replicas are compared |
/// | `handoff` | delivers the writes that a fallback node stored for unreachable replicas |
/// | `purge` | removes deleted and expired keys from disk once all replicas agree |
/// | `conversion` | moves the elements of an oversized collection into rows once all replicas agree |
/// | `repair` | finds corrupt rows, and restores them from other replicas |
/// | `audit` | checks that all replicas hold the same data, for `murmur verify` |
/// | `outage` | records network partitions and their conflicts, for operators |
///
/// To follow a `SET`, read these classes in order:
///
/// 1. [io.murmur.leaderless.operation.CoordinatorMachine] receives the operation and selects the replicas.
/// 2. `Runs`, in the same package, has the local replica create an event and sends it to the other replicas.
/// 3. [io.murmur.leaderless.replica.LaneDecider] creates or merges the event on each replica.
/// 4. [io.murmur.leaderless.value.StoredObject] is the resulting state of the key.
///
/// The design is explained in `src/docs/internals/replication.md` and `src/docs/internals/types.md`, and the terms in
/// `src/docs/reference/glossary.md`.
@NullMarked
package io.murmur.leaderless;

import org.jspecify.annotations.NullMarked;
