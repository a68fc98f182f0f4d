/// Compares bank transfers under Murmur's commit protocols with etcd's transactions, and `paxos` writes with etcd's
/// puts (`load-tests/run transfers`).
///
/// [Transfers] is the command. Each [Bank] runs each [Shape] of transfer, and [TransferTable] evaluates the rounds.
@NullMarked
package io.murmur.load.transfers;

import org.jspecify.annotations.NullMarked;
