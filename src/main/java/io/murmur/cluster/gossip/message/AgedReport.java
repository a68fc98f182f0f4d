package io.murmur.cluster.gossip.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;

/// A report in a message, with the time that it has spent on nodes since it was created. The age is a duration and
/// not a timestamp, because clocks differ. It excludes the time on the network, so the report may be older.
public record AgedReport(Report report, long ageMillis) {

    static final int BYTES_MIN = Report.BYTES_MIN + 1;

    private static final int AGE_BYTES_MAX = 9;

    /// Returns an upper bound for the encoded size.
    public int bytesMax() {
        return report.bytesMax() + AGE_BYTES_MAX;
    }

    void writeTo(BytesWriter out) {
        report.writeTo(out);
        out.varint(ageMillis);
    }

    static AgedReport readFrom(BytesReader in) {
        return new AgedReport(Report.readFrom(in), NodeCondition.readNonNegative(in));
    }
}
