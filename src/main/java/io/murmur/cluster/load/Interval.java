package io.murmur.cluster.load;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;

/// The requests that one node finished in about ten seconds. Immutable.
///
/// @param endMillis the end, on the monotonic clock of the node that holds this record. In a message, it is relative
///     to the time of the reply, and so never positive.
/// @param members the number of members that the cluster had at that time
/// @param encoded the [RequestCounts], which need far less memory in this form
public record Interval(long endMillis, int lengthMillis, int members, Value encoded) {

    /// The usual length.
    public static final int MILLIS = 10_000;

    private static final int LENGTH_MILLIS_MIN = MILLIS / 2;
    private static final int LENGTH_MILLIS_MAX = MILLIS + MILLIS / 2;

    public static Interval of(long endMillis, int lengthMillis, int members, RequestCounts counts) {
        return new Interval(endMillis, lengthMillis, members, counts.encode());
    }

    /// Returns whether a period is close enough to the usual length to stand for one point of a chart.
    static boolean isUsable(long lengthMillis) {
        return lengthMillis >= LENGTH_MILLIS_MIN && lengthMillis <= LENGTH_MILLIS_MAX;
    }

    public RequestCounts counts() {
        return RequestCounts.decode(encoded);
    }

    long middleMillis() {
        return endMillis - lengthMillis / 2;
    }

    boolean contains(long millis) {
        return millis > endMillis - lengthMillis && millis <= endMillis;
    }

    Interval shiftedBy(long millis) {
        return new Interval(endMillis + millis, lengthMillis, members, encoded);
    }

    void writeTo(BytesWriter out) {
        out.varint(-endMillis).varint(lengthMillis).varint(members).bytes(encoded.bytes());
    }

    static Interval readFrom(BytesReader in) {
        int ageMillis = in.count(Integer.MAX_VALUE);
        int lengthMillis = in.count(LENGTH_MILLIS_MAX);
        if (!isUsable(lengthMillis)) {
            throw new MalformedBytes("an interval of " + lengthMillis + " ms is too short");
        }
        int members = in.count(Integer.MAX_VALUE);
        return of(-ageMillis, lengthMillis, members, RequestCounts.decode(Value.ofOwned(in.bytes())));
    }
}
