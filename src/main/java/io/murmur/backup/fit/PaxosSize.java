package io.murmur.backup.fit;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.transport.redis.Resp;
import java.util.IntSummaryStatistics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Checks whether a key is within the size limit of a `paxos` namespace. The limit applies to the stored rows, which
/// can be much larger than the `DUMP` payload. For example, a sorted set stores each member twice.
final class PaxosSize {

    private static final int BYTES_MAX = 2 << 20;
    /// An upper bound on the number of times that any data type stores a string.
    private static final int COPIES_MAX = 8;

    /// An upper bound on the bytes that any data type adds to each string.
    private static final int STRING_OVERHEAD_MAX = 128;

    private final Engine engine = new Engine(Integer.MAX_VALUE);

    /// Returns whether the key is within the limit. The exact size is computed only if cheap bounds do not decide
    /// the case.
    ///
    /// @param stringLengths statistics on the lengths of all strings in the value
    boolean fits(DumpedKey key, IntSummaryStatistics stringLengths) {
        long upperBound = COPIES_MAX
                        * (stringLengths.getSum()
                                + key.payload().length()
                                + key.key().length())
                + STRING_OVERHEAD_MAX * stringLengths.getCount();
        // A value whose strings alone are far above the limit is rejected without being restored.
        return upperBound <= BYTES_MAX
                || (stringLengths.getSum() <= (long) COPIES_MAX * BYTES_MAX && storedBytes(key) <= BYTES_MAX);
    }

    /// Returns the size of the key's rows. To measure it, this method restores the key in memory with the same code
    /// that a node uses.
    private long storedBytes(DumpedKey key) {
        // An empty workspace, in which no key exists. The `RESTORE` uses a TTL of 0, which means no expiry.
        Workspace workspace = new Workspace(_ -> null, System.currentTimeMillis());
        engine.run(
                Resp.request("RESTORE", key.key().name(), 0, key.payload()),
                workspace,
                Client.forDatabase(key.key().database()));
        long bytes = 0;
        for (Map.Entry<Key, @Nullable Item> row : workspace.changes().entrySet()) {
            Item item = row.getValue();
            bytes += item == null ? 0 : row.getKey().length() + item.weight();
        }
        return bytes;
    }
}
