package io.murmur.server.redis.cluster;

/// Identifies the partitions that a scan lists, in a form that is short enough to fit into the cursor. It lets a scan
/// list the same partitions until its end, even if nodes become unreachable or come back meanwhile.
///
/// @param nodeIndex the index, among all members, of the node where the scan started
/// @param unusableNodeIndex the index of the only member that was unusable at that time, so that other nodes had its
///     slots. It equals `nodeIndex` if all members were usable
public record SlotShare(int nodeIndex, int unusableNodeIndex) {

    /// The share that covers all partitions.
    public static final SlotShare ALL = new SlotShare(-1, -1);
}
