package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;

/// A node's own observation that a member does not reply to its heartbeats.
///
/// @param phi the strength of the suspicion, from 0 to [#PHI_MAX]. By the link's history, the chance that a heartbeat
///     is merely this late is 10 to the power of -phi
/// @param isUnreachable whether the node has stopped sending requests to the member
/// @param isRefuted whether the member still replies to another node, so that only the link is at fault
public record Suspicion(NodeId suspect, int phi, boolean isUnreachable, boolean isRefuted) {

    public static final int PHI_MAX = 99;

    private static final int UNREACHABLE = 1;
    private static final int REFUTED = 2;

    /// Returns whether the suspicion is neither refuted nor final.
    public boolean isOpen() {
        return !isUnreachable && !isRefuted;
    }

    void writeTo(BytesWriter out) {
        out.i64(suspect.bits()).varint(phi).varint((isUnreachable ? UNREACHABLE : 0) | (isRefuted ? REFUTED : 0));
    }

    static Suspicion readFrom(BytesReader in) {
        NodeId suspect = new NodeId(in.i64());
        int phi = in.count(PHI_MAX);
        int flags = in.count(UNREACHABLE | REFUTED);
        return new Suspicion(suspect, phi, (flags & UNREACHABLE) != 0, (flags & REFUTED) != 0);
    }
}
