/// The benchmark `load-tests/run transfers`: bank transfers with Murmur's commit protocols beside etcd's
/// transactions, and `paxos` writes beside etcd's puts.
///
/// [Transfers] is the command line. Each [Bank] runs each [Shape] of transfer, and [TransferTable] judges the rounds.
@NullMarked
package io.murmur.load.transfers;

import org.jspecify.annotations.NullMarked;
