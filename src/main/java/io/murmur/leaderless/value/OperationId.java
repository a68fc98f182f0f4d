package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;
import io.murmur.leaderless.version.ActorId;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Identifies one operation of one client, so that a retry can be recognised.
///
/// @param origin 64 random bits that identify the client, or the node if the server created the id
/// @param sequence a number that increases with each operation of the origin. Its high 44 bits are the origin's
///     wall-clock time in milliseconds. This lets a replica tell an id that it has evicted from an id that it has
///     never seen, even if clocks differ
public record OperationId(long origin, long sequence) implements Comparable<OperationId> {

    /// Stands for the id of a program that only reads.
    public static final OperationId NONE = new OperationId(0, 0);

    /// The id that all removals of expired values share. They may be repeated, see also [#ofEvictions].
    public static final OperationId CLEANUP = new OperationId(0, 1);

    private static final int COUNTER_BITS = 20;

    /// The high 32 bits of the origin of a decision. Stored events contain it, so it must never change.
    private static final int DECISION_MARKER = 0xDEC1_DED0;

    /// Returns the first sequence number that an origin may use at `wallMillis`.
    public static long firstSequenceAt(long wallMillis) {
        return wallMillis << COUNTER_BITS;
    }

    /// Returns the id that all evictions of a writer share. Nothing retries an eviction, and distinct ids would
    /// displace those of clients from the replicas' windows.
    public static OperationId ofEvictions(ActorId writer) {
        return new OperationId(writer.incarnation(), 0);
    }

    /// Like [#ofEvictions], for the events with which a replica corrects a large collection.
    public static OperationId ofCorrections(ActorId writer) {
        return new OperationId(writer.incarnation(), 1);
    }

    /// Returns the id that stands for the ids of all clients in one namespace, in [OperationBounds]. No operation has
    /// it. Stored bounds contain its origin, so that must never change.
    public static OperationId ofNamespace(String name, long sequence) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return new OperationId(XxHash64.hash(bytes, 0, bytes.length, 0), sequence);
    }

    /// Returns the origin for those operations of `origin` that decide on a value that they have read, such as
    /// `SET NX`, a pop or a script. A marker replaces its high 32 bits.
    public static long originOfDecisions(long origin) {
        return (long) DECISION_MARKER << Integer.SIZE | Integer.toUnsignedLong((int) origin);
    }

    /// Returns whether the origin comes from [#originOfDecisions]. A random origin has the marker with a probability
    /// of 2^-32, so the result is good for reports, but no guarantee may depend on it.
    public boolean isDecision() {
        return (int) (origin >>> Integer.SIZE) == DECISION_MARKER;
    }

    /// Parses the text form, which is 32 hexadecimal digits.
    ///
    /// @throws IllegalArgumentException when `text` has any other form
    public static OperationId parse(String text) {
        if (text.length() != 32) {
            throw new IllegalArgumentException("an operation id has 32 hexadecimal digits, not " + text.length());
        }
        return new OperationId(HexFormat.fromHexDigitsToLong(text, 0, 16), HexFormat.fromHexDigitsToLong(text, 16, 32));
    }

    public void writeTo(BytesWriter out) {
        out.i64(origin).i64(sequence);
    }

    public static OperationId readFrom(BytesReader in) {
        return new OperationId(in.i64(), in.i64());
    }

    @Override
    public int compareTo(OperationId other) {
        int byOrigin = Long.compareUnsigned(origin, other.origin);
        return byOrigin != 0 ? byOrigin : Long.compareUnsigned(sequence, other.sequence);
    }

    /// Compares the fields directly. This method and `hashCode` are written by hand for speed, because every write
    /// compares and hashes ids several times.
    @Override
    public boolean equals(Object other) {
        return other instanceof OperationId that && sequence == that.sequence && origin == that.origin;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(origin) + Long.hashCode(sequence);
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(origin) + HexFormat.of().toHexDigits(sequence);
    }
}
