package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.util.ArrayList;
import java.util.List;

/// An upper bound for the operation ids that a replica has seen. It has certainly never seen an id above it.
///
/// @param anyOrigin the sequence number up to which the ids of any origin may have been seen
/// @param latest for some origins, the id up to which that origin's ids may have been seen
public record OperationBounds(long anyOrigin, List<OperationId> latest) {

    /// The maximum number of origins with a bound of their own. Stored forms depend on it.
    public static final int ORIGINS_MAX = 256;

    public static final OperationBounds NONE = new OperationBounds(0, List.of());

    public OperationBounds {
        latest = List.copyOf(latest);
    }

    public void writeTo(BytesWriter out) {
        out.i64(anyOrigin).varint(latest.size());
        latest.forEach(operation -> operation.writeTo(out));
    }

    public static OperationBounds readFrom(BytesReader in) {
        long anyOrigin = in.i64();
        List<OperationId> latest = new ArrayList<>();
        for (int left = in.count(ORIGINS_MAX); left > 0; left--) {
            latest.add(OperationId.readFrom(in));
        }
        return new OperationBounds(anyOrigin, latest);
    }
}
