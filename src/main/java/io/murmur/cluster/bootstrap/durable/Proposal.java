package io.murmur.cluster.bootstrap.durable;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;

/// A data directory's proposal to form a cluster. Each vote names one proposal. If the proposer's data directory is
/// lost, the votes for it therefore do not count for its successor.
///
/// @param cluster the id of the proposed cluster
/// @param proposer the name of the proposing node
/// @param proposerId the id of that node's data directory, which can propose only one cluster
public record Proposal(ClusterId cluster, String proposer, NodeId proposerId) {

    void writeTo(BytesWriter out) {
        cluster.writeTo(out);
        Texts.write(out, proposer);
        out.i64(proposerId.bits());
    }

    static Proposal readFrom(BytesReader in) {
        return new Proposal(ClusterId.readFrom(in), Texts.read(in), new NodeId(in.i64()));
    }

    @Override
    public String toString() {
        return "cluster " + cluster + " proposed by node " + proposer + " with id " + proposerId;
    }
}
