package io.murmur.pubsub;

import io.murmur.resp.ByteSink;
import io.murmur.resp.RespVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The pushes that wait for one connection, in order. Used on its event loop only.
public final class Mailbox {

    /// A queue that was longer is replaced when it is empty, since it would never shrink.
    private static final int SHORT = 64;

    private final LongConsumer memory;
    private ArrayDeque<Push> ready = new ArrayDeque<>(2);
    /// Messages that must follow confirmations which are still to come; null if none are.
    private @Nullable List<Push> held;
    /// How much of the first push is written.
    private int offset;
    private long written;
    private long bytes;
    private boolean wasLong;

    /// @param memory is told each change of the memory in use
    Mailbox(LongConsumer memory) {
        this.memory = memory;
    }

    void add(Push push) {
        bytes += push.weight();
        memory.accept(push.retain());
        if (held == null) {
            ready.add(push);
        } else {
            held.add(push);
        }
    }

    /// Keeps further messages back until [#confirm].
    void hold() {
        held = new ArrayList<>();
    }

    /// Adds confirmations, then the messages that were kept back.
    void confirm(List<Push> confirmations) {
        List<Push> later = held;
        held = null;
        confirmations.forEach(this::add);
        if (later != null) {
            ready.addAll(later);
        }
    }

    /// The memory of its pushes, as if none were shared.
    public long bytes() {
        return bytes;
    }

    /// How many pushes were written whole.
    public long written() {
        return written;
    }

    /// Whether a push is written in part, so that nothing else may be written before its rest.
    public boolean isInPush() {
        return offset > 0;
    }

    /// What [#written] will be after all pushes that are ready now.
    public long end() {
        return written + ready.size();
    }

    /// Writes pushes until [#written] is `until`, or `bytesMax` are written. That may be in the middle of one.
    public void writeTo(ByteSink sink, RespVersion protocol, long until, int bytesMax) {
        wasLong |= ready.size() > SHORT;
        int room = bytesMax;
        while (written < until && room > 0) {
            Push first = ready.element();
            if (offset == 0) {
                sink.put(protocol == RespVersion.RESP3 ? '>' : '*');
                offset++;
                room--;
            }
            int length = Math.min(room, first.length() - offset);
            first.writeTo(sink, offset, length);
            offset += length;
            room -= length;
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
        memory.accept(-push.release());
    }

    void discard() {
        confirm(List.of());
        while (!ready.isEmpty()) {
            removeFirst();
        }
    }
}
