package io.murmur.backup.move;

import io.murmur.backup.load.TargetNamespace;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.util.Map;

/// Estimates the time and the disk space for the copy of a namespace.
///
/// @param bytes the size of the names and the values
record Forecast(long keys, long bytes) {

    /// What a replica stores for a key besides its name and its value.
    private static final int KEY_OVERHEAD_BYTES = 60;

    // Three nodes and the mover reach about these rates on two shared cores.
    private static final double BYTES_PER_SECOND = 10 << 20;
    private static final double KEYS_PER_SECOND = 5_000;
    private static final double PAXOS_KEYS_PER_SECOND = 2_000;

    /// The time for the epochs of a move, and for the pause.
    private static final double FIXED_SECONDS = 5;

    /// Extrapolates from the keys in a part of the namespace.
    static Forecast of(long keys, long bytes, double fractionRead) {
        double factor = fractionRead > 0 ? 1 / fractionRead : 1;
        return new Forecast(Math.round(keys * factor), Math.round(bytes * factor));
    }

    double seconds(TargetNamespace target) {
        double keysPerSecond = target.isRaft() || target.isLeaderless() ? KEYS_PER_SECOND : PAXOS_KEYS_PER_SECOND;
        return FIXED_SECONDS + keys / keysPerSecond + bytes / BYTES_PER_SECOND;
    }

    /// Returns the space that the copy takes on a node with replicas of it.
    long bytesPerNode(TargetNamespace target, int replicas, int nodes) {
        long total = bytes + keys * KEY_OVERHEAD_BYTES;
        return target.isRaft() && target.together() ? total : total * Math.min(replicas, nodes) / nodes;
    }

    /// Throws if the copy would fill a disk. That node would refuse the writes of all namespaces.
    ///
    /// @param roomByNode the bytes that each node can store before it refuses writes
    void requireRoom(long bytesPerNode, Map<String, Long> roomByNode) throws CommandFailed {
        for (Map.Entry<String, Long> room : roomByNode.entrySet()) {
            if (keys > 0 && room.getValue() < bytesPerNode) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "the copy needs about " + Texts.bytes(bytesPerNode) + " on each node, but the disk of "
                                + room.getKey() + " has room for " + Texts.bytes(Math.max(0, room.getValue()))
                                + "; free some space, or add --skip-disk-check if the values compress well");
            }
        }
    }
}
