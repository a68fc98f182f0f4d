package io.murmur.storage.rocks;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// An atomic write in the queue of the committer.
///
/// @param operations the encoded operations; null for a barrier, which only completes after all requests before it
/// @param chainOffsets positions in `operations` where the chain number of a journal record belongs
/// @param sync whether the write must be synced before it completes
/// @param onWriteBegins called on the committer's thread when the write to the disk begins, with the monotonic time in
///     nanoseconds
/// @param done completed on the committer's thread
public record WriteRequest(
        @Nullable WriteOperations operations,
        ChainOffsets chainOffsets,
        boolean sync,
        LongConsumer onWriteBegins,
        CompletableFuture<Void> done) {

    public static WriteRequest of(WriteOperations operations, ChainOffsets chainOffsets, boolean sync) {
        return new WriteRequest(operations, chainOffsets, sync, _ -> {}, new CompletableFuture<>());
    }

    /// Returns a request that changes no row, and completes when all earlier writes are on disk.
    public static WriteRequest syncOnly() {
        return of(new WriteOperations(0), ChainOffsets.NONE, true);
    }

    public static WriteRequest barrier() {
        return new WriteRequest(null, ChainOffsets.NONE, false, _ -> {}, new CompletableFuture<>());
    }

    /// Returns this request with a callback that runs when the write begins. The callback must neither block nor
    /// throw.
    public WriteRequest withOnWriteBegins(LongConsumer callback) {
        return new WriteRequest(operations, chainOffsets, sync, callback, done);
    }
}
