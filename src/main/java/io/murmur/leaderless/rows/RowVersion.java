package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.version.VersionVector;

/// How much of a large collection a replica has. Replicas compare this instead of their rows.
///
/// @param head the context of the head
/// @param complete the events of the rows that the replica has merged without a gap. An event also counts if the
///     replica has merged one that supersedes it
/// @param newest covers all events in the replica's rows. It is beyond `complete` while some are missing
public record RowVersion(VersionVector head, VersionVector complete, VersionVector newest) {

    /// Returns whether this replica has everything that the other has.
    public boolean includes(RowVersion other) {
        return head.dominates(other.head) && complete.dominates(other.newest);
    }

    /// Returns whether the other replica has rows of which this one knows only from its head.
    public boolean awaitsRowsOf(RowVersion other) {
        return !complete.dominates(head.intersect(other.complete).intersect(other.newest));
    }

    public void writeTo(BytesWriter out) {
        head.writeTo(out);
        complete.writeTo(out);
        newest.writeTo(out);
    }

    public static RowVersion readFrom(BytesReader in) {
        return new RowVersion(VersionVector.readFrom(in), VersionVector.readFrom(in), VersionVector.readFrom(in));
    }
}
