package io.murmur.messaging.pubsub;

import io.murmur.resp.ByteSink;
import io.murmur.resp.RespVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The queue of pushes (messages and confirmations) that wait to be written to one connection. Used only on the
/// connection's event loop.
public final class Mailbox {

    /// A queue that grew beyond this length is replaced once it is empty, because an `ArrayDeque` never shrinks.
    private static final int SHORT_QUEUE_MAX = 64;

    private final LongConsumer memoryListener;
    private ArrayDeque<Push> ready = new ArrayDeque<>(2);
    /// The messages that must wait for pending confirmations, or null if no confirmations are pending.
    private @Nullable List<Push> heldMessages;
    /// The number of bytes of the first push that are already written.
    private int offset;
    private long written;
    private long bytes;
    private boolean wasLong;

    /// @param memoryListener receives each change of the memory in use, in bytes
    Mailbox(LongConsumer memoryListener) {
        this.memoryListener = memoryListener;
    }

    void add(Push push) {
        bytes += push.weight();
        memoryListener.accept(push.retain());
        if (heldMessages == null) {
            ready.add(push);
        } else {
            heldMessages.add(push);
        }
    }

    /// Holds back further messages until [#confirm] is called.
    void hold() {
        heldMessages = new ArrayList<>();
    }

    /// Adds confirmations, followed by the messages that were held back.
    void confirm(List<Push> confirmations) {
        List<Push> released = heldMessages;
        heldMessages = null;
        confirmations.forEach(this::add);
        if (released != null) {
            ready.addAll(released);
        }
    }

    /// Returns the memory of the queued pushes, counted as if none were shared.
    public long bytes() {
        return bytes;
    }

    /// Returns the number of pushes that were written completely.
    public long written() {
        return written;
    }

    /// Returns whether a push is partly written. Nothing else may then be written to the connection before the rest
    /// of it.
    public boolean hasPartialPush() {
        return offset > 0;
    }

    /// Returns the value that [#written] will have after all currently ready pushes are written.
    public long writtenAfterReady() {
        return written + ready.size();
    }

    /// Writes pushes until [#written] reaches `until` or `bytesMax` bytes are written. May stop in the middle of a
    /// push.
    public void writeTo(ByteSink sink, RespVersion protocol, long until, int bytesMax) {
        wasLong |= ready.size() > SHORT_QUEUE_MAX;
        int remainingBytes = bytesMax;
        while (written < until && remainingBytes > 0) {
            Push first = ready.element();
            if (offset == 0) {
                // A push is encoded once for all subscribers. Only its first byte depends on the protocol of the
                // connection.
                sink.put(protocol == RespVersion.RESP3 ? '>' : '*');
                offset++;
                remainingBytes--;
            }
            int length = Math.min(remainingBytes, first.length() - offset);
            first.writeTo(sink, offset, length);
            offset += length;
            remainingBytes -= length;
            if (offset == first.length()) {
                removeFirst();
            }
        }
        if (wasLong && ready.isEmpty()) {
            wasLong = false;
            ready = new ArrayDeque<>(2);
        }
    }

    private void removeFirst() {
        Push push = ready.remove();
        offset = 0;
        written++;
        bytes -= push.weight();
        memoryListener.accept(-push.release());
    }

    void discard() {
        // Move the held messages to the queue, so that they are released too.
        confirm(List.of());
        while (!ready.isEmpty()) {
            removeFirst();
        }
    }
}
