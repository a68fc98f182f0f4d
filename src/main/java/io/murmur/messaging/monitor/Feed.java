package io.murmur.messaging.monitor;

import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The numbered lines that this node sends to one other node. Not thread-safe.
final class Feed {

    /// The most that a feed sends between two ticks. Once that is used up, it drops all lines until the next tick.
    static final int BYTES_PER_TICK = 1 << 20;

    /// The number of ticks without a probe after which a feed ends.
    static final int TIMEOUT_TICKS = 30;

    private final long id;
    private final Consumer<MonitorMessage> link;
    private List<byte[]> unsent = new ArrayList<>();
    private int unsentBytes;
    private int unsentCount;
    private long firstUnsent;
    private long remainingBytes = BYTES_PER_TICK;
    private int ticksSinceProbe;

    /// @param id differs from the ids of all other feeds of this node, also of earlier processes
    Feed(long id, Consumer<MonitorMessage> link) {
        this.id = id;
        this.link = link;
    }

    void add(byte[] text, int count) {
        remainingBytes -= text.length;
        if (remainingBytes >= 0) {
            unsent.add(text);
            unsentBytes += text.length;
            unsentCount += count;
        } else {
            // The lines of a message are consecutive, so the gap must come after the unsent ones.
            flush();
            firstUnsent += count;
        }
    }

    void flush() {
        if (unsentCount > 0) {
            send();
        }
    }

    /// Prolongs the feed. The reply is sent even without lines, so that the loss of the last lines is noticed.
    void onProbe() {
        ticksSinceProbe = 0;
        send();
    }

    private void send() {
        byte[] text = new byte[unsentBytes];
        int offset = 0;
        for (byte[] part : unsent) {
            System.arraycopy(part, 0, text, offset, part.length);
            offset += part.length;
        }
        link.accept(new MonitorMessage.Lines(id, firstUnsent, unsentCount, Value.ofOwned(text)));
        firstUnsent += unsentCount;
        unsent = new ArrayList<>();
        unsentBytes = 0;
        unsentCount = 0;
    }

    void tick() {
        flush();
        remainingBytes = BYTES_PER_TICK;
        ticksSinceProbe++;
    }

    boolean hasExpired() {
        return ticksSinceProbe > TIMEOUT_TICKS;
    }
}
