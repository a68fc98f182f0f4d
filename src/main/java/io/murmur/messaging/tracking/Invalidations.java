package io.murmur.messaging.tracking;

import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicLong;

/// The invalidations that wait to be written to one connection. Thread-safe.
///
/// Their order does not matter, and each key name is queued at most once. If a client reads too slowly, its names are
/// replaced by one message that invalidates everything.
public final class Invalidations {

    /// The estimated memory overhead of a queued name. It is lower than in the [TrackingTable], so that all keys of a
    /// full table fit into the queues.
    private static final int NAME_OVERHEAD_BYTES = 56;

    /// The memory that a connection may always use, regardless of other connections.
    private static final int GUARANTEED_BYTES = 16 << 10;

    private static final int NAMES_PER_MESSAGE = 256;

    /// A message to the client.
    public sealed interface Message {
        /// These keys may have changed.
        record Keys(List<Value> names) implements Message {}

        /// Any key may have changed.
        record Everything() implements Message {}

        /// The connection that should get the invalidations is closed.
        record RedirectBroken(long id) implements Message {}
    }

    private final AtomicLong totalBytes;
    private final long totalBytesMax;
    private final Runnable wake;
    private SequencedSet<Value> names = new LinkedHashSet<>();
    private long bytes;
    private boolean invalidatesAll;
    private long brokenRedirect;
    private boolean isClosed;
    private volatile boolean isEmpty = true;

    /// @param totalBytes the total memory of the queued names of all connections
    /// @param wake asks the connection to call [#take]
    Invalidations(AtomicLong totalBytes, long totalBytesMax, Runnable wake) {
        this.totalBytes = totalBytes;
        this.totalBytesMax = totalBytesMax;
        this.wake = wake;
    }

    public boolean isEmpty() {
        return isEmpty;
    }

    synchronized boolean isClosed() {
        return isClosed;
    }

    synchronized void add(Value name) {
        if (!isClosed && names.add(name)) {
            addBytes(NAME_OVERHEAD_BYTES + name.length());
            if (bytes > GUARANTEED_BYTES && totalBytes.get() > totalBytesMax) {
                dropNames();
                invalidatesAll = true;
            }
            markNonEmpty();
        }
    }

    synchronized void addEverything() {
        invalidatesAll = true;
        markNonEmpty();
    }

    synchronized void addRedirectBroken(long id) {
        brokenRedirect = id;
        markNonEmpty();
    }

    private void markNonEmpty() {
        if (isEmpty && !isClosed) {
            isEmpty = false;
            wake.run();
        }
    }

    /// Removes and returns the next message. The queue must not be empty.
    public synchronized Message take() {
        Message next;
        if (brokenRedirect != 0) {
            next = new Message.RedirectBroken(brokenRedirect);
            brokenRedirect = 0;
        } else if (invalidatesAll) {
            next = new Message.Everything();
            invalidatesAll = false;
        } else {
            next = takeNames();
        }
        isEmpty = !invalidatesAll && names.isEmpty();
        return next;
    }

    private Message takeNames() {
        List<Value> batch = new ArrayList<>();
        while (!names.isEmpty() && batch.size() < NAMES_PER_MESSAGE) {
            batch.add(names.removeFirst());
            addBytes(-NAME_OVERHEAD_BYTES - batch.getLast().length());
        }
        if (names.isEmpty()) {
            // Replace the set, because a large set never shrinks.
            dropNames();
        }
        return new Message.Keys(batch);
    }

    /// Discards the queue after the connection has closed.
    public synchronized void close() {
        isClosed = true;
        isEmpty = true;
        dropNames();
    }

    private void dropNames() {
        names = new LinkedHashSet<>();
        addBytes(-bytes);
    }

    private void addBytes(long delta) {
        bytes += delta;
        totalBytes.addAndGet(delta);
    }
}
