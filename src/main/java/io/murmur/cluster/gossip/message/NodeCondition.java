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
/// @param operationsInFlight the number of client operations in flight
/// @param freeDiskBytes the free space in the file system of the data directory
public record NodeCondition(
        long partitionMapEpoch,
        long settingsVersion,
        long clocksDigest,
        long operationsPerSecond,
        long operationsInFlight,
        long freeDiskBytes) {

    static final int BYTES_MAX = 58;
    static final int BYTES_MIN = 13;

    private static final int OPERATIONS_STEP = 5;
    private static final int IN_FLIGHT_STEP = 4;

    /// A change of the free disk space up to this size is not reported.
    public static final long DISK_STEP_BYTES = 64 << 20;

    /// Returns this condition, with the values of `previous` wherever they have hardly changed. Otherwise every round
    /// would cause a new report, even in an idle cluster.
    public NodeCondition ignoringSmallChangesSince(NodeCondition previous) {
        return new NodeCondition(
                partitionMapEpoch,
                settingsVersion,
                clocksDigest,
                ignoreSmallChange(previous.operationsPerSecond, operationsPerSecond, OPERATIONS_STEP),
                // Other nodes give priority to client operations, so they must learn when there are none.
                operationsInFlight == 0
                        ? 0
                        : ignoreSmallChange(previous.operationsInFlight, operationsInFlight, IN_FLIGHT_STEP),
                ignoreSmallChange(previous.freeDiskBytes, freeDiskBytes, DISK_STEP_BYTES));
    }

    /// Returns whether the change since `previous` must be reported without the usual pause.
    public boolean isUrgentAfter(NodeCondition previous) {
        return partitionMapEpoch != previous.partitionMapEpoch || settingsVersion != previous.settingsVersion;
    }

    /// Returns `previous` if `current` differs from it by at most an eighth or at most `step`, and otherwise `current`.
    static long ignoreSmallChange(long previous, long current, long step) {
        return Math.abs(current - previous) <= Math.max(step, previous / 8) ? previous : current;
    }

    void writeTo(BytesWriter out) {
        out.varint(partitionMapEpoch).varint(settingsVersion).i64(clocksDigest);
        out.varint(operationsPerSecond).varint(operationsInFlight).varint(freeDiskBytes);
    }

    static NodeCondition readFrom(BytesReader in) {
        long epoch = readNonNegative(in);
        long settings = readNonNegative(in);
        long clocks = in.i64();
        return new NodeCondition(
                epoch, settings, clocks, readNonNegative(in), readNonNegative(in), readNonNegative(in));
    }

    static long readNonNegative(BytesReader in) {
        long value = in.varint();
        if (value < 0) {
            throw new MalformedBytes("an amount is " + Long.toUnsignedString(value) + ", beyond 63 bits");
        }
        return value;
    }
}
