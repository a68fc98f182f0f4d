package io.murmur.cluster.selfrepair;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.durable.Texts;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What one member knows about the subject of an [Inquiry], and about itself.
///
/// @param epoch the member's epoch
/// @param settings the member's own settings
/// @param hearsSubject whether a message of the subject has arrived in the last seconds
/// @param silentMillis for how long the member has listened without a message from the subject
/// @param empty the node that asks this member to join in the subject's place; null if there is none
public record AbsenceReport(
        Inquiry inquiry,
        long epoch,
        SelfRepairSettings settings,
        boolean hearsSubject,
        long silentMillis,
        @Nullable EmptyNode empty,
        NodeHealth health) {

    private static final int NAMESPACES_MAX = 1_000;

    /// A node with an empty data directory that has the name and the address of a member.
    ///
    /// @param askingMillis for how long it has asked to join, without interruption
    public record EmptyNode(NodeId node, long askingMillis) {}

    public void writeTo(BytesWriter out) {
        inquiry.writeTo(out);
        out.varint(epoch).u8(settings.isEnabled() ? 1 : 0);
        out.i64(settings.rebuildAfterMillis()).i64(settings.replaceAfterMillis());
        out.u8(hearsSubject ? 1 : 0).varint(silentMillis).u8(empty == null ? 0 : 1);
        if (empty != null) {
            out.i64(empty.node().bits()).varint(empty.askingMillis());
        }
        out.u8(health.isIntact() ? 1 : 0).varint(health.storedBytes()).varint(health.spareBytes());
        out.u8(health.isDiskFull() ? 1 : 0).varint(health.weakNamespaces().size());
        health.weakNamespaces().forEach(name -> Texts.write(out, name));
    }

    /// Decodes a report.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not a report
    public static AbsenceReport readFrom(BytesReader in) {
        // Java evaluates arguments from left to right, which is the order of the fields.
        return new AbsenceReport(
                Inquiry.readFrom(in),
                in.varint(),
                new SelfRepairSettings(in.count(1) == 1, in.i64(), in.i64()),
                in.count(1) == 1,
                in.varint(),
                in.count(1) == 0 ? null : new EmptyNode(new NodeId(in.i64()), in.varint()),
                new NodeHealth(in.count(1) == 1, in.varint(), in.varint(), in.count(1) == 1, readNames(in)));
    }

    private static List<String> readNames(BytesReader in) {
        List<String> names = new ArrayList<>();
        for (int remaining = in.count(NAMESPACES_MAX); remaining > 0; remaining--) {
            names.add(Texts.read(in));
        }
        return names;
    }
}
