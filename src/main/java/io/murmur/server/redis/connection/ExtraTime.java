package io.murmur.server.redis.connection;

import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.execution.Program;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import java.util.Set;

/// Computes the time that a large leaderless write gets in addition to `murmur.redis.command-timeout`. The rates are
/// those of nodes that have just started, and whose code is not compiled yet.
final class ExtraTime {
    /// No operation may last longer than the greatest `command-timeout`, on which the restore of rows relies.
    static final long TIMEOUT_MILLIS_MAX = 600_000;

    private static final long MILLIS_MAX = 60_000;

    /// The size for which the timeout itself is enough.
    private static final int FREE_ELEMENTS = 1_000;

    private static final int FREE_BYTES = 1 << 20;
    private static final int BYTES_PER_MILLI = 1 << 10;

    /// The size of a small element in an encoded collection.
    private static final int ELEMENT_BYTES = 8;

    /// Commands whose requests do not show how many elements they write.
    private static final Set<String> STORES = Set.of(
            "SUNIONSTORE",
            "SINTERSTORE",
            "SDIFFSTORE",
            "ZUNIONSTORE",
            "ZINTERSTORE",
            "ZDIFFSTORE",
            "ZRANGESTORE",
            "GEOSEARCHSTORE",
            "RENAMENX");

    private ExtraTime() {}

    /// @param command the name of the operation's command
    static long millisFor(ClientOperation operation, String command) {
        if (operation instanceof ClientOperation.Put put) {
            return millisFor(put.mutation());
        }
        if (!(operation instanceof ClientOperation.Execute(_, var program, _))) {
            return 0;
        }
        if (STORES.contains(command)) {
            return MILLIS_MAX;
        }
        return program.length() <= FREE_ELEMENTS
                ? 0
                : millisFor(
                        PendingCommand.COPY_COMMANDS.contains(command)
                                ? program.length() / ELEMENT_BYTES
                                : Program.countWords(program),
                        program.length());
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
