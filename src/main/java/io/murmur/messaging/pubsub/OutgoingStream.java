package io.murmur.messaging.pubsub;

import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.operation.message.BrokerFrame;
import io.murmur.machine.Value;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A reliable stream of [Update]s to one node. The updates are split into numbered segments. A segment is kept until
/// it is acknowledged, and resending starts at the first missing segment (go-back-N). Not thread-safe.
///
/// A segment is a sequence of pieces. Each piece has all or part of an update, followed by a flag that says whether
/// the update ends there.
final class OutgoingStream {

    private static final int SEGMENT_BYTES = 32 << 10;
    /// The maximum number of segments in flight. More would delay the replication that shares the connection.
    private static final int WINDOW_SEGMENTS = 16;
    /// The estimated memory overhead of a queued update.
    private static final int UPDATE_OVERHEAD_BYTES = 32;

    /// A part of the stream.
    record Segment(long sequence, Value bytes) {}

    private final long number;
    private final ArrayDeque<byte[]> waiting = new ArrayDeque<>();
    private final ArrayDeque<Segment> inFlight = new ArrayDeque<>();
    /// The number of bytes of the first queued update that are already in segments.
    private int offset;
    private long waitingBytes;
    private long nextSequence;
    private long updates;
    private long appliedUpdates;

    OutgoingStream(long number) {
        this.number = number;
    }

    long number() {
        return number;
    }

    void add(byte[] update) {
        waiting.add(update);
        waitingBytes += UPDATE_OVERHEAD_BYTES + update.length;
        updates++;
    }

    long waitingBytes() {
        return waitingBytes;
    }

    /// Returns the number of updates that were added.
    long updates() {
        return updates;
    }

    /// Returns the number of updates that have taken effect at the receiver.
    long appliedUpdates() {
        return appliedUpdates;
    }

    /// Returns the next segment to send, or null if nothing is queued or the window is full.
    @Nullable
    Segment next() {
        if (waiting.isEmpty() || inFlight.size() >= WINDOW_SEGMENTS) {
            return null;
        }
        BytesWriter out = new BytesWriter((int) Math.min(waitingBytes, SEGMENT_BYTES + UPDATE_OVERHEAD_BYTES));
        while (!waiting.isEmpty() && out.size() < SEGMENT_BYTES) {
            byte[] update = waiting.element();
            int length = Math.min(update.length - offset, SEGMENT_BYTES - out.size());
            boolean isLastPiece = offset + length == update.length;
            out.varint(length).raw(update, offset, length).u8(isLastPiece ? 1 : 0);
            offset = isLastPiece ? 0 : offset + length;
            if (isLastPiece) {
                waitingBytes -= UPDATE_OVERHEAD_BYTES + waiting.remove().length;
            }
        }
        Segment segment = new Segment(nextSequence++, Value.ofOwned(out.toByteArray()));
        inFlight.add(segment);
        return segment;
    }

    /// Returns the segments that were sent and are not acknowledged yet.
    List<Segment> inFlight() {
        return List.copyOf(inFlight);
    }

    /// Processes a receipt, and returns whether it shows progress.
    boolean acknowledge(BrokerFrame.Receipt receipt) {
        if (receipt.stream() != number) {
            return false;
        }
        boolean hasProgressed = receipt.updates() > appliedUpdates;
        appliedUpdates = Math.max(appliedUpdates, receipt.updates());
        while (!inFlight.isEmpty() && inFlight.element().sequence() < receipt.segments()) {
            inFlight.remove();
            hasProgressed = true;
        }
        return hasProgressed;
    }
}
