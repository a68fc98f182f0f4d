package io.murmur.consensus.commit;

import io.murmur.consensus.group.TransactionHeader;

/// A two-phase transaction that all participants have prepared, and whose coordinator does not end it.
///
/// @param sinceMillis the wall time at which this node first heard of that
public record BlockedTransaction(TransactionHeader header, long sinceMillis) {}
