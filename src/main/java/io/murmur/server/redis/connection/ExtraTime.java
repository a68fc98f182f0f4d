package io.murmur.server.redis.connection;

import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.execution.Program;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.replica.message.ExtendedTime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;

/// Computes the time that a large leaderless request gets in addition to `murmur.redis.command-timeout`, so that it can
/// reach its replica. The replica then gives it an [ExtendedTime], unless some members run an earlier release.
final class ExtraTime {
    private static final long MILLIS_MAX = 60_000;

    /// The size for which the timeout itself is enough.
    private static final int FREE_ELEMENTS = 1_000;

    private static final int FREE_BYTES = 1 << 20;
    private static final int BYTES_PER_MILLI = 1 << 10;

    private ExtraTime() {}

    static long millisFor(ClientOperation operation) {
        if (operation instanceof ClientOperation.Put put) {
            return millisFor(put.mutation());
        }
        return operation instanceof ClientOperation.Execute(_, var program, _)
                        && program.length() > FREE_ELEMENTS
                ? millisFor(Program.countWords(program), program.length())
                : 0;
    }

    private static long millisFor(Mutation write) {
        if (write instanceof WriteContent content
                && WriteContent.elementsOf(content.content()) instanceof Content.Elements(_, var entries)) {
            return millisFor(entries.size(), write.addedBytes());
        } else if (write instanceof PutElements put) {
            return millisFor(put.entries().size(), write.addedBytes());
        }
        return write instanceof RemoveElements removal
                ? millisFor(removal.names().size(), 0)
                : 0;
    }

    private static long millisFor(long elements, long bytes) {
        return Math.min(
                MILLIS_MAX, Math.max(0, elements - FREE_ELEMENTS) + Math.max(0, bytes - FREE_BYTES) / BYTES_PER_MILLI);
    }
}
