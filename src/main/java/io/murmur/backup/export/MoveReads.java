package io.murmur.backup.export;

import io.murmur.backup.load.NodeRotation;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetSession;
import io.murmur.encoding.rdb.DumpedKey;

/// Chooses the node and the size for each read of a move. Not thread-safe.
///
/// Under load, a request mostly waits, so small keys are read in large batches. A backup cannot do that, because it
/// does not notice when it delays clients.
final class MoveReads implements AutoCloseable {

    private static final int SMALL_KEYS_AT_ONCE = 256;
    private static final int SMALL_BYTES_MAX = 4 << 10;

    private final NodeRotation nodes;
    private long smallKeysInARow;

    MoveReads(TargetCluster cluster) {
        this.nodes = new NodeRotation(cluster);
    }

    TargetSession nextSession() {
        return nodes.next();
    }

    int keysAtOnce() {
        return smallKeysInARow >= SMALL_KEYS_AT_ONCE ? SMALL_KEYS_AT_ONCE : PagedReader.CONCURRENT_READS;
    }

    void onRead(DumpedKey key) {
        smallKeysInARow = key.payload().length() <= SMALL_BYTES_MAX ? smallKeysInARow + 1 : 0;
    }

    @Override
    public void close() {
        nodes.close();
    }
}
