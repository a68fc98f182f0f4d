package io.murmur.membership.peers;

import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps the members of a rebuilt region from exchanging messages with a member that still has its old data.
/// Thread-safe.
///
/// A node reports the epoch of a rebuild, or a later one, only after it has discarded its data and taken a new
/// incarnation. So an incarnation that has reported such an epoch is admitted, and no other.
public final class RebuildFence {

    private final Safeguards safeguards;
    private final Map<NodeId, Long> renewedIncarnations = new ConcurrentHashMap<>();
    private volatile long rebuildEpoch;

    public RebuildFence(Safeguards safeguards) {
        this.safeguards = safeguards;
    }

    /// Sets the epoch of the region's last rebuild, or 0 if there was none. A node restarts when that changes.
    public void require(long epoch) {
        rebuildEpoch = safeguards.has(Safeguard.REBUILD_FENCES_OLD_DATA) ? epoch : 0;
    }

    /// Records the epoch that another node has reported with a heartbeat.
    public void record(NodeId node, long incarnation, long epoch) {
        if (rebuildEpoch != 0 && epoch >= rebuildEpoch) {
            renewedIncarnations.put(node, incarnation);
        }
    }

    public boolean admits(NodeId node, long incarnation) {
        return rebuildEpoch == 0 || Long.valueOf(incarnation).equals(renewedIncarnations.get(node));
    }
}
