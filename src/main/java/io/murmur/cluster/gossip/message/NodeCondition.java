package io.murmur.cluster.gossip.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;

/// The load and state of one node, as the node itself reports them. No value except the digest is negative.
///
/// @param partitionMapEpoch the latest epoch that the node knows
/// @param settingsVersion the version of the cluster's settings on the node
/// @param clocksDigest a digest of the partition clocks of the node's replicas; equal for equal clocks
/// @param operationsPerSecond the recent rate of client operations
/// @param waiting the number of client operations in flight
/// @param freeDiskBytes the free space in the file system of the data directory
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

    /// Returns this condition, with the values of `before` wherever they have hardly changed. Otherwise every round
    /// would cause a new report, even in an idle cluster.
    public NodeCondition steadiedBy(NodeCondition before) {
        return new NodeCondition(
                partitionMapEpoch,
                settingsVersion,
                clocksDigest,
                steady(before.operationsPerSecond, operationsPerSecond, OPERATIONS_STEP),
                // Other nodes give priority to client operations, so they must learn when there are none.
                waiting == 0 ? 0 : steady(before.waiting, waiting, WAITING_STEP),
                steady(before.freeDiskBytes, freeDiskBytes, DISK_STEP));
    }

    /// Returns whether the change since `before` must be reported without the usual pause.
    public boolean isUrgentAfter(NodeCondition before) {
        return partitionMapEpoch != before.partitionMapEpoch || settingsVersion != before.settingsVersion;
    }

    /// Returns `before` if `now` differs from it by at most an eighth or at most `step`, and otherwise `now`.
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
