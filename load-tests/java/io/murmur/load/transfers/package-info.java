/// The benchmark of bank transfers (`load-tests/transfers`): Murmur's commit protocols beside etcd's transactions.
///
/// [Transfers] is the command line. Each [Bank] runs each [Shape] of transfer, and [TransferTable] judges the rounds.
@NullMarked
package io.murmur.load.transfers;

import org.jspecify.annotations.NullMarked;
