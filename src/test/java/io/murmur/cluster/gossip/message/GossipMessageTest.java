package io.murmur.cluster.gossip.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.gossip.Reports;
import io.murmur.testing.Seeds;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// Gossip messages are read as they were written, and malformed bytes are refused.
class GossipMessageTest {

    private static final Seeds SEEDS = Seeds.of(100, 500);

    private static byte[] bytes(Consumer<BytesWriter> write) {
        BytesWriter out = new BytesWriter(64);
        write.accept(out);
        return out.toByteArray();
    }

    private static <M> void assertRoundTrip(M message, byte[] bytes, Function<BytesReader, M> reader) {
        BytesReader in = new BytesReader(bytes);
        assertEquals(message, reader.apply(in));
        in.expectEnd();
        for (int length = 0; length < bytes.length; length++) {
            BytesReader truncated = new BytesReader(Arrays.copyOf(bytes, length));
            assertThrows(MalformedBytes.class, () -> reader.apply(truncated));
        }
    }

    @Test
    void readsTheBytesItWroteAndRefusesTruncatedOnes() {
        for (long seed : SEEDS.stream().toArray()) {
            Random random = new Random(seed);
            GossipMessage.Summary summary = GossipSamples.summary(random);
            assertRoundTrip(summary, bytes(summary::writeTo), GossipMessage.Summary::readFrom);
            GossipMessage.Digest digest = GossipSamples.digest(random);
            assertRoundTrip(digest, bytes(digest::writeTo), GossipMessage.Digest::readFrom);
            GossipMessage.Delta delta = GossipSamples.delta(random);
            assertRoundTrip(delta, bytes(delta::writeTo), GossipMessage.Delta::readFrom);
        }
    }

    @Test
    void encodedReportsStayWithinTheirMaximumSize() {
        for (long seed : SEEDS.stream().toArray()) {
            Random random = new Random(seed);
            for (AgedReport report : GossipSamples.delta(random).reports()) {
                assertTrue(bytes(report::writeTo).length <= report.bytesMax(), "seed " + seed);
            }
            for (ReportVersion heading : GossipSamples.digest(random).versions()) {
                assertTrue(bytes(heading::writeTo).length <= ReportVersion.BYTES_MAX, "seed " + seed);
            }
        }
    }

    @Test
    void refusesInvalidContent() {
        refuses(out -> out.i64(1).i64(2).varint(3).i32(0).i32(0).i32(0), GossipMessage.Summary::readFrom);
        refuses(out -> out.i64(1).varint(6).varint(0).varint(0), GossipMessage.Digest::readFrom);
        refuses(out -> out.i64(1).varint(4).varint(1).varint(4).varint(0), GossipMessage.Digest::readFrom);
        refuses(out -> out.i64(1).varint(4).varint(2).varint(1).varint(1).varint(0), GossipMessage.Digest::readFrom);
        refuses(out -> version(out, 0, 1), Version::readFrom);
        refuses(out -> version(out, 1L << 31, 1), Version::readFrom);
        refuses(out -> version(out, 1, -1), Version::readFrom);
        refuses(out -> out.varint(-1), NodeCondition::readNonNegative);
        refuses(GossipMessageTest::delaysOutOfOrder, Report::readFrom);
    }

    private static void version(BytesWriter out, long generation, long number) {
        out.varint(generation).i64(7).varint(number);
    }

    private static void delaysOutOfOrder(BytesWriter out) {
        out.i64(1);
        version(out, 1, 1);
        Reports.waiting(0).writeTo(out);
        out.varint(2).i64(5).varint(1).i64(5).varint(1);
    }

    private static void refuses(Consumer<BytesWriter> write, Function<BytesReader, ?> reader) {
        BytesReader in = new BytesReader(bytes(write));
        assertThrows(MalformedBytes.class, () -> reader.apply(in));
    }
}
