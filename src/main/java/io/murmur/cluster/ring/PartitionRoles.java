package io.murmur.cluster.ring;

import io.murmur.machine.NodeId;

/// The two facts of a [PartitionMap] that a node checks for every request. They are in flat arrays, because the map's
/// own objects are rarely in the processor's cache. Immutable.
final class PartitionRoles {
    private final long[] epochs;
    private final boolean[] isReplica;

    PartitionRoles(NodeId self, PartitionMap map) {
        this.epochs = new long[map.partitions().count()];
        this.isReplica = new boolean[epochs.length];
        for (int partition = 0; partition < epochs.length; partition++) {
            epochs[partition] = map.epochOf(partition);
            isReplica[partition] = map.isReplica(self, partition);
        }
    }

    /// Returns 0 if the partition does not exist.
    long epochOf(int partition) {
        return exists(partition) ? epochs[partition] : 0;
    }

    boolean isReplica(int partition) {
        return exists(partition) && isReplica[partition];
    }

    private boolean exists(int partition) {
        return partition >= 0 && partition < epochs.length;
    }
}
