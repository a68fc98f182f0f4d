package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The pages of one large collection that have come over a link, and wait on a replica's disk until the last one is
/// there too. Readers, repair and purging do not see them.
///
/// @param stored the number of pages that have arrived
/// @param merged the number of pages that are merged, and no longer on disk
/// @param changedMillis the wall time of the last change
/// @param firstHead the context of the first head in the pages that was new to this replica. Another replica that
///     merges the spool spreads at least these events
/// @param copies what the gateway knows of the other replicas, while the spool is [State#WHOLE]
public record Spool(
        Id id, State state, int stored, int merged, long changedMillis, VersionVector firstHead, Copies copies) {

    /// The progress of the other replicas.
    ///
    /// @param pages the number of pages that each replica has last reported
    /// @param repeats how often the gateway has asked again since one of those numbers has changed
    public record Copies(SortedMap<NodeId, Integer> pages, int repeats) {
        static final Copies NONE = new Copies(Collections.emptySortedMap(), 0);

        public Copies with(NodeId replica, int held) {
            SortedMap<NodeId, Integer> next = new TreeMap<>(pages);
            next.put(replica, held);
            return new Copies(next, 0);
        }

        public Copies repeated() {
            return new Copies(pages, repeats + 1);
        }

        private void writeTo(BytesWriter out) {
            out.varint(pages.size());
            pages.forEach((replica, held) -> out.i64(replica.bits()).varint(held));
            out.varint(repeats);
        }

        private static Copies readFrom(BytesReader in) {
            SortedMap<NodeId, Integer> pages = new TreeMap<>();
            for (long left = in.varint(); left > 0; left--) {
                pages.put(new NodeId(in.i64()), Math.toIntExact(in.varint()));
            }
            return new Copies(pages, Math.toIntExact(in.varint()));
        }
    }

    /// A spool that has not changed for this long is discarded, unless its merge has begun.
    public static final long IDLE_MILLIS_MAX = 3_600_000;

    /// The states in the order of their stored numbers.
    private static final List<State> STATES =
            List.of(State.RECEIVING, State.MERGING, State.STALLED, State.MERGED, State.FAILED, State.WHOLE);

    /// Identifies a spool among those of its collection.
    ///
    /// @param sourceHigh the first half of the id of the linked cluster that sends the pages
    /// @param gateway the node that fetches them
    /// @param number distinguishes the spools of that node
    public record Id(long sourceHigh, long sourceLow, NodeId gateway, long number) {

        /// Returns whether the same node fetches both spools from the same cluster.
        public boolean hasSameRouteAs(Id other) {
            return sourceHigh == other.sourceHigh && sourceLow == other.sourceLow && gateway.equals(other.gateway);
        }

        public void writeTo(BytesWriter out) {
            out.i64(sourceHigh).i64(sourceLow).i64(gateway.bits()).i64(number);
        }

        public static Id readFrom(BytesReader in) {
            return new Id(in.i64(), in.i64(), new NodeId(in.i64()), in.i64());
        }
    }

    /// A spool on a gateway stays [#MERGED] or [#FAILED] until the pull has asked for that result.
    public enum State {
        RECEIVING,
        /// The last page has arrived, but too few replicas are known to have all pages.
        WHOLE,
        MERGING,
        /// Merging waits for disk space, or for the repair of a row.
        STALLED,
        MERGED,
        FAILED
    }

    /// Returns whether the merge has begun, and some pages are still to be merged.
    public boolean mustMerge() {
        return state == State.MERGING || state == State.STALLED;
    }

    public Spool with(State next) {
        return new Spool(id, next, stored, merged, changedMillis, firstHead, Copies.NONE);
    }

    public Spool with(Copies next, long wallMillis) {
        return new Spool(id, state, stored, merged, wallMillis, firstHead, next);
    }

    void writeTo(BytesWriter out) {
        id.writeTo(out);
        out.u8(STATES.indexOf(state)).varint(stored).varint(merged).i64(changedMillis);
        firstHead.writeTo(out);
        copies.writeTo(out);
    }

    static Spool readFrom(BytesReader in) {
        return new Spool(
                Id.readFrom(in),
                STATES.get(in.u8()),
                Math.toIntExact(in.varint()),
                Math.toIntExact(in.varint()),
                in.i64(),
                VersionVector.readFrom(in),
                Copies.readFrom(in));
    }
}
