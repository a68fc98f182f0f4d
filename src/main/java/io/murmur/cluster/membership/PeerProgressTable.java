package io.murmur.cluster.membership;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The progress of the other nodes' data directories, as this node knows it. The table is persisted, because after a
/// restart of all nodes it may be the only proof that a data directory is an old copy. Entries may be outdated, but
/// are never too high.
public record PeerProgressTable(SortedMap<NodeId, PeerProgress> byNode) implements MembershipNotice {

    public static final PeerProgressTable NONE = new PeerProgressTable(new TreeMap<>());

    private static final int FORMAT = 1;

    public PeerProgressTable {
        byNode = Collections.unmodifiableSortedMap(new TreeMap<>(byNode));
    }

    public PeerProgress progressOf(NodeId node) {
        return byNode.getOrDefault(node, PeerProgress.NOTHING);
    }

    public byte[] encode() {
        BytesWriter out = new BytesWriter(128);
        out.u8(FORMAT).varint(byNode.size());
        for (Map.Entry<NodeId, PeerProgress> entry : byNode.entrySet()) {
            out.i64(entry.getKey().bits());
            entry.getValue().writeTo(out);
        }
        return out.toByteArray();
    }

    /// Decodes a table.
    ///
    /// @throws MalformedBytes when the bytes are not a table
    public static PeerProgressTable decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        int format = in.u8();
        if (format != FORMAT) {
            throw new MalformedBytes("peer progress tables of format " + format + " are not known to this version");
        }
        SortedMap<NodeId, PeerProgress> entries = new TreeMap<>();
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
            entries.put(new NodeId(in.i64()), PeerProgress.readFrom(in));
        }
        in.expectEnd();
        return new PeerProgressTable(entries);
    }
}
