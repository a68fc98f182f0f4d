package io.murmur.cluster.load;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands of one node's clients in the last seconds, by namespace, estimated from samples. Immutable.
///
/// @param millis the length of the period; 0 if the node does not sample, or has only just begun
public record Samples(int millis, List<Row> rows) {

    public static final Samples NONE = new Samples(0, List.of());

    private static final int WRITES = 1;
    private static final int HAS_NAMESPACE = 2;

    /// The reads or the writes of one namespace, in the buckets of [DelayScale#FINE].
    ///
    /// @param namespace null for commands that name no key themselves, such as `EXEC`
    public record Row(@Nullable String namespace, boolean writes, Tally tally) {}

    public Samples {
        rows = List.copyOf(rows);
    }

    void writeTo(BytesWriter out) {
        out.varint(millis).varint(rows.size());
        for (Row row : rows) {
            String namespace = row.namespace();
            out.varint((row.writes() ? WRITES : 0) | (namespace == null ? 0 : HAS_NAMESPACE));
            if (namespace != null) {
                Names.write(namespace, out);
            }
            row.tally().writeTo(out);
        }
    }

    static Samples readFrom(BytesReader in) {
        int millis = in.count(Integer.MAX_VALUE);
        List<Row> rows = new ArrayList<>();
        for (int left = in.count(in.remaining()); left > 0; left--) {
            int flags = in.count(WRITES | HAS_NAMESPACE);
            String namespace = (flags & HAS_NAMESPACE) == 0 ? null : Names.read(in);
            rows.add(new Row(namespace, (flags & WRITES) != 0, Tally.readFrom(in)));
        }
        if (millis == 0 && !rows.isEmpty()) {
            throw new MalformedBytes("samples need a period");
        }
        return new Samples(millis, rows);
    }
}
