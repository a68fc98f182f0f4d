package io.murmur.cluster.gossip.message;

import io.murmur.cluster.gossip.Reports;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Gossip messages for tests: fixed samples for golden files, and random messages.
public final class GossipSamples {

    private static final long CORRELATION = 0x0123_4567_89AB_CDE0L;

    private GossipSamples() {}

    /// The fixed samples by the names of their golden files.
    public static Map<String, Message> golden() {
        NodeId self = new NodeId(0x11);
        NodeId peer = new NodeId(0xF0F1_F2F3_F4F5_F6F7L);
        Version version = new Version(2, 0x0A0B_0C0D_0E0F_1011L, 300);
        NodeCondition condition = new NodeCondition(300, 1, -5, 1_234, 7, 1L << 40);
        AgedReport full = new AgedReport(
                new Report(
                        self, version, condition, List.of(new Delay(new NodeId(0x21), 850), new Delay(peer, 70_000))),
                2_500);
        AgedReport first = new AgedReport(
                new Report(peer, Version.ofBoot(-1).next(), new NodeCondition(0, 0, 0, 0, 0, 0), List.of()), 0);
        Map<String, Message> named = new LinkedHashMap<>();
        named.put(
                "gossip-summary-opening",
                new GossipMessage.Summary(CORRELATION, -3, BucketHashes.NONE, List.of(full, first)));
        named.put(
                "gossip-summary-answer",
                new GossipMessage.Summary(CORRELATION, 4, BucketHashes.of(new long[] {0, 1L << 40, -7, 9}), List.of()));
        named.put(
                "gossip-digest",
                new GossipMessage.Digest(
                        CORRELATION,
                        256,
                        List.of(3, 255),
                        List.of(
                                new ReportVersion(self, version),
                                new ReportVersion(peer, Version.ofBoot(-1).next()))));
        named.put("gossip-delta", new GossipMessage.Delta(CORRELATION, List.of(full), List.of(peer, self)));
        named.put("gossip-delta-empty", new GossipMessage.Delta(CORRELATION, List.of(), List.of()));
        return named;
    }

    /// A random message of a random type.
    public static Message next(Random random) {
        return switch (random.nextInt(3)) {
            case 0 -> summary(random);
            case 1 -> digest(random);
            default -> delta(random);
        };
    }

    static GossipMessage.Summary summary(Random random) {
        long[] hashes = random.longs(1L << random.nextInt(6)).toArray();
        BucketHashes buckets = random.nextInt(4) == 0 ? BucketHashes.NONE : BucketHashes.of(hashes);
        return new GossipMessage.Summary(random.nextLong(), random.nextLong(), buckets, reports(random));
    }

    static GossipMessage.Digest digest(Random random) {
        List<Integer> buckets = new ArrayList<>();
        for (int bucket = 0; bucket < 8; bucket++) {
            if (random.nextBoolean()) {
                buckets.add(bucket);
            }
        }
        List<ReportVersion> headings = new ArrayList<>();
        for (int i = random.nextInt(20); i > 0; i--) {
            headings.add(new ReportVersion(new NodeId(random.nextLong()), Reports.version(random)));
        }
        return new GossipMessage.Digest(random.nextLong(), 8, buckets, headings);
    }

    private static List<AgedReport> reports(Random random) {
        List<AgedReport> reports = new ArrayList<>();
        for (int i = random.nextInt(8); i > 0; i--) {
            Report report = Reports.of(new NodeId(random.nextLong()), Reports.version(random));
            reports.add(new AgedReport(report, random.nextLong(Long.MAX_VALUE) >>> random.nextInt(63)));
        }
        return reports;
    }

    static GossipMessage.Delta delta(Random random) {
        List<NodeId> wanted = new ArrayList<>();
        for (int i = random.nextInt(8); i > 0; i--) {
            wanted.add(new NodeId(random.nextLong()));
        }
        return new GossipMessage.Delta(random.nextLong(), reports(random), wanted);
    }
}
