package io.murmur.cluster.bootstrap.durable;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;

/// The persistent bootstrap phase of a data directory. A node reports a phase to other nodes only after it is
/// durable.
public sealed interface BootstrapPhase {

    /// The data directory is new.
    record Blank() implements BootstrapPhase {}

    /// The data directory has proposed a cluster. The proposal also counts as its only vote.
    record Proposed(Proposal proposal, ClusterTerms terms) implements BootstrapPhase {}

    /// The data directory has cast its only vote. It can join that cluster, and no other.
    record Voted(Proposal proposal, ClusterTerms terms) implements BootstrapPhase {}

    /// A cluster exists in which another data directory has this node's name. This data directory can therefore
    /// neither join that cluster nor help to form another one.
    ///
    /// @param missing the id of the data directory that the cluster expects
    record Barred(ClusterId cluster, NodeId missing) implements BootstrapPhase {}

    /// The data directory belongs to a cluster.
    record Member(FormedCluster formed) implements BootstrapPhase {}

    default void writeTo(BytesWriter out) {
        switch (this) {
            case Blank _ -> out.u8(Tags.BLANK);
            case Proposed(var proposal, var terms) -> {
                proposal.writeTo(out.u8(Tags.PROPOSED));
                terms.writeTo(out);
            }
            case Voted(var proposal, var terms) -> {
                proposal.writeTo(out.u8(Tags.VOTED));
                terms.writeTo(out);
            }
            case Barred(var cluster, var missing) -> {
                cluster.writeTo(out.u8(Tags.BARRED));
                out.i64(missing.bits());
            }
            case Member(var formed) ->
                ClusterFormat.write(formed, out.u8(formed.epoch() == 1 ? Tags.MEMBER : Tags.MEMBER_LATER));
        }
    }

    /// Decodes a phase.
    ///
    /// @throws MalformedBytes when the bytes are not a phase
    static BootstrapPhase readFrom(BytesReader in) {
        int tag = in.u8();
        return switch (tag) {
            case Tags.BLANK -> new Blank();
            case Tags.PROPOSED -> new Proposed(Proposal.readFrom(in), ClusterTerms.readFrom(in));
            case Tags.VOTED -> new Voted(Proposal.readFrom(in), ClusterTerms.readFrom(in));
            case Tags.BARRED -> new Barred(ClusterId.readFrom(in), new NodeId(in.i64()));
            case Tags.MEMBER, Tags.MEMBER_LATER -> new Member(ClusterFormat.read(in));
            default -> throw new MalformedBytes("bootstrap phases of kind " + tag + " are not known to this version");
        };
    }

    /// The first byte of each encoded phase.
    final class Tags {
        static final int BLANK = 0;
        static final int PROPOSED = 1;
        static final int VOTED = 2;
        static final int BARRED = 3;
        static final int MEMBER = 4;

        /// A member in an epoch after the first. The separate tag makes versions without epochs reject the record
        /// with a clear error.
        static final int MEMBER_LATER = 5;

        private Tags() {}
    }
}
