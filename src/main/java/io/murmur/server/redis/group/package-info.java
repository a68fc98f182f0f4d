/// Commands on keys of `raft` and `paxos` namespaces, and transactions. Each such key belongs to a consensus *group*,
/// a set of replicas that agree on its value.
///
/// A `SET` takes this path:
///
/// 1. [GroupRouter] finds the group of the key.
/// 2. The handler from [GroupHandlers] builds the request for that group.
/// 3. [GroupSender] passes the request to the shard, the thread that runs all groups of this node.
/// 4. The group executes the command with `engine`, and [GroupSender] delivers the reply to the connection.
///
/// [TransactionCommands] and [GroupTransactions] handle `MULTI`, `WATCH` and `EXEC`. [GroupListing] serves commands
/// that iterate over all keys. This package neither executes commands on keys nor replicates them.
@NullMarked
package io.murmur.server.redis.group;

import org.jspecify.annotations.NullMarked;
