package io.murmur.cluster.bootstrap.durable;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The other clusters with which a cluster shares its leaderless data (`src/docs/internals/links.md`).
///
/// @param current the linked clusters
/// @param ended the clusters that were unlinked. They never return once they have had a key, because they may hold
///     values that were purged since
/// @param lost the nodes of those clusters, which count as lost writers
/// @param isCopying whether this cluster was empty when it was linked, and has not copied all data yet
public record Links(List<Link> current, List<ClusterId> ended, List<NodeId> lost, boolean isCopying, Origin origin) {

    public static final Links NONE = new Links(List.of(), List.of(), List.of(), false, Origin.NONE);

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

    /// Where a cluster's leaderless data comes from (feature level 20).
    ///
    /// @param source the cluster from which the first copy is taken. It is [ClusterId#NONE] if any linked
    ///     cluster will do, and once the copy is complete
    /// @param id the id under which other clusters link this one since it was rebuilt, or [ClusterId#NONE]
    /// @param epoch the epoch of that rebuild, or 0
    public record Origin(ClusterId source, ClusterId id, long epoch) {

        public static final Origin NONE = new Origin(ClusterId.NONE, ClusterId.NONE, 0);

        public void writeTo(BytesWriter out) {
            source.writeTo(out);
            id.writeTo(out);
            out.varint(epoch);
        }

        public static Origin readFrom(BytesReader in) {
            return new Origin(ClusterId.readFrom(in), ClusterId.readFrom(in), in.varint());
        }
    }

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

    /// Returns whether `murmur rebuild-region` has renewed this cluster.
    public boolean isRebuilt() {
        return !origin.id().isNone();
    }

    /// Returns the id under which other clusters link this one, whose own id is `cluster`.
    public ClusterId idOf(ClusterId cluster) {
        return isRebuilt() ? origin.id() : cluster;
    }

    public Links withCopying(boolean copies) {
        return new Links(current, ended, lost, copies, origin).withSource(copies ? origin.source() : ClusterId.NONE);
    }

    public Links withSource(ClusterId source) {
        return withOrigin(new Origin(source, origin.id(), origin.epoch()));
    }

    public Links withOrigin(Origin next) {
        return new Links(current, ended, lost, isCopying, next);
    }

    /// Returns these links with `cluster` no longer among the unlinked ones.
    public Links withoutEnded(ClusterId cluster) {
        return new Links(
                current, ended.stream().filter(other -> !other.equals(cluster)).toList(), lost, isCopying, origin);
    }

    /// Returns these links with `nodes` no longer among the lost ones.
    public Links withoutLost(Collection<NodeId> nodes) {
        return new Links(
                current,
                ended,
                lost.stream().filter(node -> !nodes.contains(node)).toList(),
                isCopying,
                origin);
    }

    /// Adds a link, or replaces the one to the same cluster.
    public Links with(Link link) {
        List<Link> next = new ArrayList<>(current);
        next.removeIf(other -> other.cluster().equals(link.cluster()));
        next.add(link);
        next.sort(Comparator.comparing(Link::name));
        return new Links(next, ended, lost, isCopying, origin);
    }

    /// Writes all but the [Origin], which follows elsewhere because release 0.7 does not know it.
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
                in.count(1) == 1,
                Origin.NONE);
    }
}
