package io.murmur.leaderless.replica.event;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import java.util.List;

/// Records how and when a replica got the current state of a key. It is shown to operators, and eviction takes
/// the time as a hint. No guarantee depends on it.
///
/// @param wallMillis the time of arrival, by the clock of the replica's node
public record Provenance(Source source, long wallMillis) {

    private static final List<Source> SOURCES = List.of(Source.values());

    public Provenance {
        // A wrong clock may show a time before 1970.
        wallMillis = Math.max(0, wallMillis);
    }

    /// The way in which the last change of a key reached the replica.
    public enum Source {
        /// This node coordinated the write.
        WRITTEN(0),
        /// The coordinator of the write sent the change.
        SENT(1),
        /// A read or a write found this replica out of date and repaired it, or the change came by hinted handoff.
        BROUGHT(2),
        /// This node fetched the change, either in an anti-entropy exchange or after a notice of an asynchronous
        /// write.
        FETCHED(3),
        /// The row was damaged, and was restored from other replicas.
        RESTORED(4);

        private final int code;

        Source(int code) {
            this.code = code;
        }

        private static Source of(int code) {
            for (Source source : SOURCES) {
                if (source.code == code) {
                    return source;
                }
            }
            throw new MalformedBytes("arrivals of kind " + code + " are not known to this version");
        }
    }

    public void writeTo(BytesWriter out) {
        out.u8(source.code).varint(wallMillis);
    }

    /// Decodes a provenance.
    ///
    /// @throws MalformedBytes when this version does not know the encoded kind
    public static Provenance readFrom(BytesReader in) {
        return new Provenance(Source.of(in.u8()), in.varint());
    }
}
