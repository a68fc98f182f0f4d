package io.murmur.storage.rocks;

import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.StorageFailure;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/// Settings of a committer.
///
/// @param queueMax maximum number of queued requests
/// @param hasRoomFor whether the disk has room for a write of so many bytes; asked before each write
/// @param safeguards all of them in production
/// @param fatal called once, on the committer's thread, when a write failed: the node must stop at once
public record CommitterRules(
        int queueMax, LongPredicate hasRoomFor, Safeguards safeguards, Consumer<StorageFailure> fatal) {}
