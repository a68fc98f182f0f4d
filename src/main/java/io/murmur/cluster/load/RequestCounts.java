package io.murmur.cluster.load;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;

/// The reads and writes of one node's clients, in the buckets of [DelayScale#COARSE]. Immutable.
public record RequestCounts(Tally reads, Tally writes) {

    public static final RequestCounts NONE = new RequestCounts(Tally.NONE, Tally.NONE);

    RequestCounts minus(RequestCounts earlier) {
        return new RequestCounts(reads.minus(earlier.reads), writes.minus(earlier.writes));
    }

    Value encode() {
        BytesWriter out = new BytesWriter(128);
        reads.writeTo(out);
        writes.writeTo(out);
        return Value.ofOwned(out.toByteArray());
    }

    static RequestCounts decode(Value encoded) {
        BytesReader in = new BytesReader(encoded.bytes());
        RequestCounts counts = new RequestCounts(Tally.readFrom(in), Tally.readFrom(in));
        in.expectEnd();
        return counts;
    }
}
