package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;

/// The pages of one large collection that have come over a link, and wait on a replica's disk until the last one is
/// there too. Readers, repair and purging do not see them.
///
/// @param stored the number of pages that have arrived
/// @param merged the number of pages that are merged, and no longer on disk
/// @param changedMillis the wall time of the last change
public record Spool(Id id, State state, int stored, int merged, long changedMillis) {

    /// A spool that has not changed for this long is discarded, unless it has its last page.
    public static final long IDLE_MILLIS_MAX = 3_600_000;

    /// @param source the linked cluster that sends the pages
    /// @param gateway the node that fetches them
    /// @param number distinguishes the spools of that node
    public record Id(ClusterId source, NodeId gateway, long number) {

        /// Returns whether the same node fetches both spools from the same cluster.
        public boolean hasSameRouteAs(Id other) {
            return source.equals(other.source) && gateway.equals(other.gateway);
        }

        public void writeTo(BytesWriter out) {
            source.writeTo(out);
            out.i64(gateway.bits()).i64(number);
        }

        public static Id readFrom(BytesReader in) {
            return new Id(ClusterId.readFrom(in), new NodeId(in.i64()), in.i64());
        }
    }

    /// A spool on a gateway stays [#MERGED] or [#FAILED] until the pull has asked for that result. The order of the
    /// constants is part of the format.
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
        out.u8(state.ordinal()).varint(stored).varint(merged).i64(changedMillis);
    }

    static Spool readFrom(BytesReader in) {
        return new Spool(
                Id.readFrom(in),
                State.values()[in.u8()],
                Math.toIntExact(in.varint()),
                Math.toIntExact(in.varint()),
                in.i64());
    }
}
