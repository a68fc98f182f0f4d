package io.murmur.cluster.gossip.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;

/// How one node is doing, by its own account. None of it is negative.
///
/// @param partitionMapEpoch the latest it has heard of
/// @param settingsVersion of its cluster's settings
/// @param clocksDigest of what its replicas have applied: equal for equal clocks
/// @param operationsPerSecond of its clients, lately
/// @param waiting operations of its clients under way
/// @param freeDiskBytes of the file system of its data directory
public record NodeCondition(
        long partitionMapEpoch,
        long settingsVersion,
        long clocksDigest,
        long operationsPerSecond,
        long waiting,
        long freeDiskBytes) {

    static final int BYTES_MAX = 58;
    static final int BYTES_MIN = 13;

    private static final int OPERATIONS_STEP = 5;
    private static final int WAITING_STEP = 4;
    private static final long DISK_STEP = 64 << 20;

    /// This condition, but what has hardly moved since `before` as it was: else every report is news, and an idle
    /// cluster never stops talking.
    public NodeCondition steadiedBy(NodeCondition before) {
        return new NodeCondition(
                partitionMapEpoch,
                settingsVersion,
                clocksDigest,
                steady(before.operationsPerSecond, operationsPerSecond, OPERATIONS_STEP),
                // Others make way for clients: they have to know when there are none.
                waiting == 0 ? 0 : steady(before.waiting, waiting, WAITING_STEP),
                steady(before.freeDiskBytes, freeDiskBytes, DISK_STEP));
    }

    /// Whether others should not wait for the difference.
    public boolean isUrgentAfter(NodeCondition before) {
        return partitionMapEpoch != before.partitionMapEpoch || settingsVersion != before.settingsVersion;
    }

    /// `before`, as long as the value is within an eighth of it, or within `step`.
    static long steady(long before, long now, long step) {
        return Math.abs(now - before) <= Math.max(step, before / 8) ? before : now;
    }

    void writeTo(BytesWriter out) {
        out.varint(partitionMapEpoch).varint(settingsVersion).i64(clocksDigest);
        out.varint(operationsPerSecond).varint(waiting).varint(freeDiskBytes);
    }

    static NodeCondition readFrom(BytesReader in) {
        long epoch = amount(in);
        long settings = amount(in);
        long clocks = in.i64();
        return new NodeCondition(epoch, settings, clocks, amount(in), amount(in), amount(in));
    }

    static long amount(BytesReader in) {
        long value = in.varint();
        if (value < 0) {
            throw new MalformedBytes("an amount is " + Long.toUnsignedString(value) + ", beyond 63 bits");
        }
        return value;
    }
}
