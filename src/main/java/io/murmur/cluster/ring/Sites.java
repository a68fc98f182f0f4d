package io.murmur.cluster.ring;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A summary of the link times that is small enough for an epoch. Nodes that are close to each other form a *site*,
/// and only the round trips between sites are kept. Sites are measured, whereas zones are declared. Immutable.
public final class Sites {

    /// No node has a site.
    public static final Sites NONE = new Sites(new TreeMap<>(), new int[0][]);

    /// The result of [#siteOf] for a node without a site.
    static final int UNKNOWN = -1;

    /// The round trip to a node that has no site or is assumed to be down. It is longer than any real one.
    static final int FAR_MICROS = 1_000_000_000;

    /// Nodes with at most this round trip are in the same site.
    private static final long NEAR_MICROS = 2_000;

    private static final int SITES_MAX = 64;
    private static final int NODES_MAX = 1 << 16;

    private final SortedMap<NodeId, Integer> sitesByNode;
    /// The row of a site has its round trips to all sites with a lower number.
    private final int[][] micros;

    private Sites(SortedMap<NodeId, Integer> sitesByNode, int[][] micros) {
        this.sitesByNode = sitesByNode;
        this.micros = micros;
    }

    /// Groups nodes into sites. The first node of each site represents it. Returns null if the time of a link to such
    /// a node is not known.
    public static @Nullable Sites measure(List<NodeId> nodes, LinkTimes times) {
        List<NodeId> representatives = new ArrayList<>();
        SortedMap<NodeId, Integer> sitesByNode = new TreeMap<>();
        List<int[]> rows = new ArrayList<>();
        for (NodeId node : nodes) {
            if (!representatives.stream().allMatch(other -> times.isKnown(node, other))) {
                return null;
            }
            int[] row = representatives.stream()
                    .mapToInt(other -> (int) Math.min(FAR_MICROS, times.roundTripMicros(node, other)))
                    .toArray();
            int nearest = indexOfSmallest(row);
            if (nearest == UNKNOWN || (row[nearest] > NEAR_MICROS && rows.size() < SITES_MAX)) {
                sitesByNode.put(node, rows.size());
                representatives.add(node);
                rows.add(row);
            } else {
                sitesByNode.put(node, nearest);
            }
        }
        return new Sites(sitesByNode, rows.toArray(int[][]::new));
    }

    private static int indexOfSmallest(int[] values) {
        int smallest = UNKNOWN;
        for (int index = 0; index < values.length; index++) {
            smallest = smallest == UNKNOWN || values[index] < values[smallest] ? index : smallest;
        }
        return smallest;
    }

    /// Returns the number of sites.
    public int count() {
        return micros.length;
    }

    /// Returns the nodes that have a site, ascending.
    public Set<NodeId> nodes() {
        return Collections.unmodifiableSet(sitesByNode.keySet());
    }

    int siteOf(NodeId node) {
        return sitesByNode.getOrDefault(node, UNKNOWN);
    }

    /// Returns the round trip between two nodes, which is 0 within a site.
    long roundTripMicros(NodeId a, NodeId b) {
        int lower = Math.min(siteOf(a), siteOf(b));
        int higher = Math.max(siteOf(a), siteOf(b));
        if (lower == UNKNOWN) {
            return a.equals(b) ? 0 : FAR_MICROS;
        }
        return lower == higher ? 0 : micros[higher][lower];
    }

    public void writeTo(BytesWriter out) {
        out.varint(micros.length);
        for (int[] row : micros) {
            Arrays.stream(row).forEach(out::varint);
        }
        out.varint(sitesByNode.size());
        sitesByNode.forEach((node, site) -> out.i64(node.bits()).varint(site));
    }

    /// Decodes sites.
    ///
    /// @throws MalformedBytes if the bytes are not valid
    public static Sites readFrom(BytesReader in) {
        int[][] micros = new int[in.count(SITES_MAX)][];
        for (int site = 0; site < micros.length; site++) {
            micros[site] = new int[site];
            Arrays.setAll(micros[site], _ -> in.count(FAR_MICROS));
        }
        SortedMap<NodeId, Integer> sitesByNode = new TreeMap<>();
        for (int remaining = in.count(NODES_MAX); remaining > 0; remaining--) {
            NodeId node = new NodeId(in.i64());
            int site = in.count(SITES_MAX);
            if (site >= micros.length
                    || (!sitesByNode.isEmpty() && sitesByNode.lastKey().compareTo(node) >= 0)) {
                throw new MalformedBytes("the nodes of a placement are not ascending, or are in an unknown site");
            }
            sitesByNode.put(node, site);
        }
        return new Sites(sitesByNode, micros);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Sites that
                && sitesByNode.equals(that.sitesByNode)
                && Arrays.deepEquals(micros, that.micros);
    }

    @Override
    public int hashCode() {
        return 31 * sitesByNode.hashCode() + Arrays.deepHashCode(micros);
    }

    @Override
    public String toString() {
        return "Sites[" + sitesByNode + ", micros=" + Arrays.deepToString(micros) + "]";
    }
}
