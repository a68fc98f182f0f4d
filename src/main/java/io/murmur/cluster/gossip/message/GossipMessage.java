package io.murmur.cluster.gossip.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The messages of a gossip exchange. The node that opens the exchange with a summary chooses the `correlation`,
/// which all messages of the exchange carry.
public sealed interface GossipMessage extends Message {

    /// Returns the number that identifies the exchange.
    long correlation();

    /// Describes all reports that the sender knows.
    ///
    /// @param hash the hash of all reports, including `recentReports`
    /// @param buckets the bucket hashes in a reply; [BucketHashes#NONE] in the first message
    /// @param recentReports recent reports that the receiver probably lacks
    record Summary(long correlation, long hash, BucketHashes buckets, List<AgedReport> recentReports)
            implements GossipMessage {
        public Summary {
            recentReports = List.copyOf(recentReports);
        }

        /// Returns whether this message opens an exchange.
        public boolean isOpening() {
            return buckets.count() == 0;
        }

        public void writeTo(BytesWriter out) {
            buckets.writeTo(out.i64(correlation).i64(hash));
            out.varint(recentReports.size());
            recentReports.forEach(report -> report.writeTo(out));
        }

        /// Decodes a summary.
        ///
        /// @throws MalformedBytes when the bytes are not a summary
        public static Summary readFrom(BytesReader in) {
            return new Summary(
                    in.i64(),
                    in.i64(),
                    BucketHashes.readFrom(in),
                    readList(in, AgedReport.BYTES_MIN, AgedReport::readFrom));
        }
    }

    /// Lists the versions of all reports in some buckets.
    ///
    /// @param count the total number of buckets, a power of two
    /// @param buckets the indexes of the listed buckets, sorted
    record Digest(long correlation, int count, List<Integer> buckets, List<ReportVersion> versions)
            implements GossipMessage {
        public Digest {
            buckets = List.copyOf(buckets);
            versions = List.copyOf(versions);
        }

        public void writeTo(BytesWriter out) {
            out.i64(correlation).varint(count).varint(buckets.size());
            buckets.forEach(out::varint);
            out.varint(versions.size());
            versions.forEach(version -> version.writeTo(out));
        }

        /// Decodes a digest.
        ///
        /// @throws MalformedBytes when the bytes are not a digest
        public static Digest readFrom(BytesReader in) {
            long correlation = in.i64();
            int count = in.count(BucketHashes.BUCKETS_MAX);
            BucketHashes.checkCount(count);
            List<Integer> buckets = readList(in, 1, source -> source.count(BucketHashes.BUCKETS_MAX));
            for (int i = 0; i < buckets.size(); i++) {
                if (buckets.get(i) >= count || (i > 0 && buckets.get(i) <= buckets.get(i - 1))) {
                    throw new MalformedBytes("the buckets of a digest are not ascending numbers below " + count);
                }
            }
            return new Digest(
                    correlation, count, buckets, readList(in, ReportVersion.BYTES_MIN, ReportVersion::readFrom));
        }
    }

    /// Contains reports that the receiver lacks, and names the nodes whose reports the sender wants.
    record Delta(long correlation, List<AgedReport> reports, List<NodeId> wanted) implements GossipMessage {
        public Delta {
            reports = List.copyOf(reports);
            wanted = List.copyOf(wanted);
        }

        public void writeTo(BytesWriter out) {
            out.i64(correlation).varint(reports.size());
            reports.forEach(report -> report.writeTo(out));
            out.varint(wanted.size());
            wanted.forEach(node -> out.i64(node.bits()));
        }

        /// Decodes a delta.
        ///
        /// @throws MalformedBytes when the bytes are not a delta
        public static Delta readFrom(BytesReader in) {
            long correlation = in.i64();
            List<AgedReport> reports = readList(in, AgedReport.BYTES_MIN, AgedReport::readFrom);
            return new Delta(correlation, reports, readList(in, Long.BYTES, source -> new NodeId(source.i64())));
        }
    }

    private static <T> List<T> readList(BytesReader in, int elementBytesMin, Function<BytesReader, T> reader) {
        // Limiting the count by the remaining bytes keeps a corrupt message from causing a huge allocation.
        int count = in.count(in.remaining() / elementBytesMin);
        List<T> elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            elements.add(reader.apply(in));
        }
        return elements;
    }
}
