package io.murmur.storage.rocks;

import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.StorageFailure;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/// The settings of a [Committer].
///
/// @param queueMax the maximum number of queued requests
/// @param hasSpaceFor tests whether the disk has space for a given number of bytes; called before each write
/// @param safeguards the enabled safety rules. Only tests disable any
/// @param onFatalFailure called once, on the committer's thread, when a write has failed. The node must then stop at
///     once
public record CommitterRules(
        int queueMax, LongPredicate hasSpaceFor, Safeguards safeguards, Consumer<StorageFailure> onFatalFailure) {}
