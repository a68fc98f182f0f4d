/// The *shard*: one thread that runs all Raft and Paxos replicas of a node, with one shared log and one shared row
/// store. In Murmur, "shard" does not mean a part of the key space.
///
/// The protocols themselves are pure state machines in `consensus`. This package does their I/O. Its entry class is
/// [Shard], which has three parts:
/// - [BatchLoop] handles all messages that arrive together as one `Batch`. A batch causes one frame to each node, one
///   log record and one sync.
/// - `ShardFiles` owns the log and the rows. Changed rows stay in memory until the `Checkpointer` writes them to
///   RocksDB. At startup, it reads the last checkpoint and replays the log from there.
/// - `GroupTable` holds the groups. It sees a replica only as a `HostedGroup`, and its protocol only as a
///   `GroupProtocol`. The subpackages `raft` and `paxos` implement these two interfaces.
///
/// A client's `SET` takes this path:
/// 1. [ClientCommands] passes it from the client's connection to the shard's thread.
/// 2. [Shard#call] gives it to the group's `CalledGroup`, which sends it to the leader or proposer.
/// 3. On that node, `GroupTable` delivers it to the replica, which writes to the log through its `GroupHost`.
/// 4. When a majority has synced the write, the replica sends the reply, and [ClientCommands] passes it to the
///    client.
///
/// Invariants: only the protocols decide what is committed and when a reply is sent. A failed write to disk stops the
/// node.
@NullMarked
package io.murmur.shard;

import org.jspecify.annotations.NullMarked;
