package io.murmur.cluster.linked;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.durable.ClusterFormat;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What one process regularly tells all nodes of a linked cluster. Immutable.
///
/// @param cluster the sender's cluster
/// @param progress the history of the sender's data directory
/// @param hasGoneBack whether the sender knows that its region has lost writes
/// @param admitted the processes of the receiving cluster whose messages the sender accepts
/// @param refused the boot numbers of the processes of the receiving cluster that serve although they have lost writes
/// @param failure why the sender cannot connect to the receiving cluster, or null. Such a heartbeat can only arrive as
///     the reply to another one
/// @param refusesRegion whether the sender refuses the receiving cluster for lost writes. `refused` is empty if the
///     sender knows that only from one of that cluster's members
public record RegionHeartbeat(
        ClusterId cluster,
        Introduction sender,
        OwnProgress progress,
        boolean hasGoneBack,
        List<Admitted> admitted,
        List<Long> refused,
        @Nullable Failure failure,
        boolean refusesRegion) {

    /// A process whose messages the sender accepts.
    ///
    /// @param isMutual whether that process accepts the sender's messages too
    public record Admitted(NodeId node, long boot, boolean isMutual) {}

    /// Why a node has no greeting from a linked cluster.
    public record Failure(LinkFault.Cause cause, String text) {}

    public RegionHeartbeat {
        admitted = List.copyOf(admitted);
        refused = List.copyOf(refused);
    }

    /// Returns whether the sender accepts the messages of this process.
    boolean admits(Introduction process) {
        return admitted.stream()
                .anyMatch(entry -> entry.node().equals(process.node()) && entry.boot() == process.boot());
    }

    /// Returns whether the sender accepts the messages of another process with the same node id.
    boolean admitsRivalOf(Introduction process) {
        return admitted.stream()
                .anyMatch(entry -> entry.node().equals(process.node()) && entry.boot() != process.boot());
    }

    public byte[] encode() {
        BytesWriter out = new BytesWriter(512);
        cluster.writeTo(out);
        sender.writeTo(out);
        progress.writeTo(out);
        out.u8(hasGoneBack ? 1 : 0);
        ClusterFormat.writeAll(
                admitted,
                (entry, _) -> out.i64(entry.node().bits()).i64(entry.boot()).u8(entry.isMutual() ? 1 : 0),
                out);
        ClusterFormat.writeAll(refused, (boot, _) -> out.i64(boot), out);
        out.u8(failure == null ? 0 : 1);
        if (failure != null) {
            out.bytes(failure.cause().name().getBytes(StandardCharsets.UTF_8))
                    .bytes(failure.text().getBytes(StandardCharsets.UTF_8));
        }
        out.u8(refusesRegion ? 1 : 0);
        return out.toByteArray();
    }

    /// Decodes a heartbeat. Further bytes are ignored, so that later versions can append fields.
    ///
    /// @throws io.murmur.bytes.MalformedBytes if the bytes are not a heartbeat
    public static RegionHeartbeat decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        return new RegionHeartbeat(
                ClusterId.readFrom(in),
                Introduction.readFrom(in),
                OwnProgress.readFrom(in),
                in.count(1) == 1,
                ClusterFormat.readAll(in, _ -> new Admitted(new NodeId(in.i64()), in.i64(), in.count(1) == 1)),
                ClusterFormat.readAll(in, BytesReader::i64),
                readFailure(in),
                in.count(1) == 1);
    }

    private static @Nullable Failure readFailure(BytesReader in) {
        if (in.count(1) == 0) {
            return null;
        }
        String name = new String(in.bytes(), StandardCharsets.UTF_8);
        // A later version may know more causes. The text goes into this node's log.
        return new Failure(
                Stream.of(LinkFault.Cause.values())
                        .filter(cause -> cause.name().equals(name))
                        .findFirst()
                        .orElse(LinkFault.Cause.NETWORK),
                new String(in.bytes(), StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}", " "));
    }
}
