package io.murmur.messaging.monitor;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The lines that wait to be written to one connection in `MONITOR`. All readers share the arrays. Thread-safe.
public final class MonitorReader {

    /// The memory of unread lines at which a reader is dropped.
    static final long UNREAD_BYTES_MAX = 8L << 20;

    /// The estimated memory of a queued array besides its bytes.
    private static final int OVERHEAD_BYTES = 24;

    private final Monitors monitors;
    private final boolean showsAllNodes;
    private final Runnable wake;
    private ArrayDeque<byte[]> unread = new ArrayDeque<>();
    private long unreadBytes;
    private boolean hasOverflowed;

    MonitorReader(Monitors monitors, boolean showsAllNodes, Runnable wake) {
        this.monitors = monitors;
        this.showsAllNodes = showsAllNodes;
        this.wake = wake;
    }

    boolean showsAllNodes() {
        return showsAllNodes;
    }

    synchronized void add(byte[] text) {
        if (hasOverflowed) {
            return;
        }
        unread.add(text);
        unreadBytes += OVERHEAD_BYTES + text.length;
        if (unreadBytes > UNREAD_BYTES_MAX) {
            hasOverflowed = true;
            discard();
        }
        if (hasOverflowed || unread.size() == 1) {
            wake.run();
        }
    }

    private synchronized void discard() {
        unread = new ArrayDeque<>();
        unreadBytes = 0;
    }

    /// Removes and returns the oldest lines, until they have `bytes` or more. If lines remain, the connection is woken
    /// again.
    public synchronized List<byte[]> take(int bytes) {
        List<byte[]> taken = new ArrayList<>();
        long remainingBytes = unreadBytes - bytes;
        while (!unread.isEmpty() && unreadBytes > remainingBytes) {
            taken.add(unread.remove());
            unreadBytes -= OVERHEAD_BYTES + taken.getLast().length;
        }
        if (!unread.isEmpty()) {
            wake.run();
        }
        return taken;
    }

    public synchronized long unreadBytes() {
        return unreadBytes;
    }

    /// Returns whether the client has read too slowly. It gets no further line, and must be disconnected.
    public synchronized boolean hasOverflowed() {
        return hasOverflowed;
    }

    /// Ends the monitoring, and drops the unread lines.
    public void stop() {
        monitors.remove(this);
        discard();
    }
}
