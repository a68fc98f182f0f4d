package io.murmur.cluster.bootstrap.durable;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The other clusters with which a cluster shares its leaderless data (`src/docs/internals/links.md`).
///
/// @param current the linked clusters
/// @param ended the clusters that were unlinked. They never return, because they may hold values that were purged since
/// @param lost the nodes of those clusters, which count as lost writers
/// @param isCopying whether this cluster was empty when it was linked, and has not copied all data yet
public record Links(List<Link> current, List<ClusterId> ended, List<NodeId> lost, boolean isCopying) {

    public static final Links NONE = new Links(List.of(), List.of(), List.of(), false);

    /// The most clusters to which one cluster can be linked.
    public static final int COUNT_MAX = 7;

    /// A linked cluster.
    ///
    /// @param name the name that this cluster's operator has chosen
    /// @param address the URL of its Redis port
    /// @param ownRecovery the number of this cluster's last recovery when the link was made. Another recovery ends
    ///     the link
    /// @param peerRecovery the same number of the linked cluster
    public record Link(String name, String address, ClusterId cluster, long ownRecovery, long peerRecovery) {}

    public Links {
        current = List.copyOf(current);
        ended = List.copyOf(ended);
        lost = List.copyOf(lost);
    }

    public @Nullable Link named(String name) {
        return current.stream()
                .filter(link -> link.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    public @Nullable Link to(ClusterId cluster) {
        return current.stream()
                .filter(link -> link.cluster().equals(cluster))
                .findFirst()
                .orElse(null);
    }

    public boolean includes(ClusterId cluster) {
        return to(cluster) != null;
    }

    public Links withCopying(boolean copies) {
        return new Links(current, ended, lost, copies);
    }

    /// Adds a link, or replaces the one to the same cluster.
    public Links with(Link link) {
        List<Link> next = new ArrayList<>(current);
        next.removeIf(other -> other.cluster().equals(link.cluster()));
        next.add(link);
        next.sort(Comparator.comparing(Link::name));
        return new Links(next, ended, lost, isCopying);
    }

    public void writeTo(BytesWriter out) {
        ClusterFormat.writeAll(
                current,
                (link, _) -> {
                    Texts.write(out, link.name());
                    Texts.write(out, link.address());
                    link.cluster().writeTo(out);
                    out.varint(link.ownRecovery()).varint(link.peerRecovery());
                },
                out);
        ClusterFormat.writeAll(ended, ClusterId::writeTo, out);
        ClusterFormat.writeNodes(lost, out);
        out.u8(isCopying ? 1 : 0);
    }

    public static Links readFrom(BytesReader in) {
        return new Links(
                ClusterFormat.readAll(
                        in,
                        _ -> new Link(
                                Texts.read(in), Texts.read(in), ClusterId.readFrom(in), in.varint(), in.varint())),
                ClusterFormat.readAll(in, ClusterId::readFrom),
                ClusterFormat.readNodes(in),
                in.count(1) == 1);
    }
}
