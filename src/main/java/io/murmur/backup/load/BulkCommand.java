package io.murmur.backup.load;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.tool.CommandFailed;
import java.util.Collection;

/// Sends a command that takes only a key, such as `DEL`, for many keys over several connections. Not thread-safe.
public final class BulkCommand implements AutoCloseable {

    private final KeyLoader loader;

    /// @param command must be safe to execute twice
    public BulkCommand(TargetCluster cluster, String command) {
        this.loader = KeyLoader.forCommand(cluster, command);
    }

    /// Returns when the command has succeeded for all keys.
    public void send(Collection<Key> keys) throws CommandFailed, InterruptedException {
        for (Key key : keys) {
            loader.add(new DumpedKey(key, DumpedKey.NEVER, LoadingMark.PLACEHOLDER_PAYLOAD));
        }
        loader.finish().requireAccepted();
    }

    @Override
    public void close() {
        loader.close();
    }
}
