package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;
import java.util.List;

/// The pages of one large collection that have come over a link, and wait on a replica's disk until the last one is
/// there too. Readers, repair and purging do not see them.
///
/// @param stored the number of pages that have arrived
/// @param merged the number of pages that are merged, and no longer on disk
/// @param changedMillis the wall time of the last change
public record Spool(Id id, State state, int stored, int merged, long changedMillis) {

    /// A spool that has not changed for this long is discarded, unless it has its last page.
    public static final long IDLE_MILLIS_MAX = 3_600_000;

    /// The states in the order of their stored numbers.
    private static final List<State> STATES =
            List.of(State.RECEIVING, State.MERGING, State.STALLED, State.MERGED, State.FAILED);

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
        /// The last page has arrived.
        MERGING,
        /// Merging waits for disk space, or for the repair of a row.
        STALLED,
        MERGED,
        FAILED
    }

    /// Returns whether all pages have arrived, and some are still to be merged.
    public boolean mustMerge() {
        return state == State.MERGING || state == State.STALLED;
    }

    public Spool with(State next) {
        return new Spool(id, next, stored, merged, changedMillis);
    }

    void writeTo(BytesWriter out) {
        id.writeTo(out);
        out.u8(STATES.indexOf(state)).varint(stored).varint(merged).i64(changedMillis);
    }

    static Spool readFrom(BytesReader in) {
        return new Spool(
                Id.readFrom(in),
                STATES.get(in.u8()),
                Math.toIntExact(in.varint()),
                Math.toIntExact(in.varint()),
                in.i64());
    }
}
