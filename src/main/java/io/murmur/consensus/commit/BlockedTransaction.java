package io.murmur.consensus.commit;

import io.murmur.consensus.group.message.TransactionHeader;

/// A two-phase transaction that all participants have prepared, but that its coordinator has not ended.
///
/// @param sinceMillis the wall time at which this node first learned that the transaction is blocked
public record BlockedTransaction(TransactionHeader header, long sinceMillis) {}
