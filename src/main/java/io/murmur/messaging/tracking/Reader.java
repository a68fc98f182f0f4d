package io.murmur.messaging.tracking;

import io.murmur.machine.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The tracking state of one connection, from `CLIENT TRACKING ON` until it stops tracking. Thread-safe.
public final class Reader {

    /// The number of recent leaderless writes that are remembered for `NOLOOP`. If a replica stores an older write,
    /// the connection gets an invalidation for it.
    private static final int OWN_WRITES_MAX = 512;

    /// The destination of a connection's invalidations.
    ///
    /// @param ownQueue the connection's own queue
    /// @param targetQueue the queue of the connection that `REDIRECT` names, or else the same as `ownQueue`
    /// @param mayRead tests whether the connection's user may read a key
    /// @param needsReminders whether invalidations must be sent twice, see [Reminders]
    public record Outlet(
            Invalidations ownQueue, Invalidations targetQueue, Predicate<Value> mayRead, boolean needsReminders) {}

    private final Tracking tracking;
    private final long id;
    private final SequencedSet<Long> ownWrites = new LinkedHashSet<>();
    private volatile TrackingOptions options;

    /// The destination, or null after tracking has stopped. The [TrackingTable] may keep this reader for a long time,
    /// and must not keep its connection alive.
    private volatile @Nullable Outlet outlet;

    private volatile boolean isRedirectBroken;

    /// @param id an id that is unique in the cluster
    Reader(Tracking tracking, long id, TrackingOptions options) {
        this.tracking = tracking;
        this.id = id;
        this.options = options;
    }

    public TrackingOptions options() {
        return options;
    }

    /// Returns whether an invalidation was dropped because the connection that `REDIRECT` names is closed.
    public boolean isRedirectBroken() {
        return isRedirectBroken;
    }

    /// Returns the writer id to attach to this connection's commands for a leader or proposer, or 0 if none is
    /// needed. See [Tracking#changed].
    public long writer() {
        return options.skipsOwnWrites() && tracking.isSupportedByAll() ? id : 0;
    }

    /// Records that the connection begins a leaderless write, which replicas will report under the id `writer`.
    public synchronized void beginWrite(long writer) {
        if (options.skipsOwnWrites() && ownWrites.add(writer) && ownWrites.size() > OWN_WRITES_MAX) {
            ownWrites.removeFirst();
        }
    }

    /// Starts watching keys. Must be called before a read accesses them, and must be followed by [#endRead].
    public List<TrackedKey> beginRead(List<Value> names) {
        return tracking.beginRead(
                isBroadcast() ? names.stream().filter(options::hasPrefixOf).toList() : names);
    }

    /// Ends a read after its reply was written or dropped. Invalidates the keys that have changed since the read
    /// began.
    public void endRead(List<TrackedKey> trackedKeys) {
        tracking.endRead(this, trackedKeys);
    }

    /// Ends tracking for the connection.
    public void stop() {
        tracking.stop(this);
    }

    void configure(TrackingOptions newOptions, @Nullable Outlet currentOutlet) {
        options = newOptions;
        outlet = currentOutlet;
        isRedirectBroken = false;
    }

    boolean isBroadcast() {
        return options.mode() == TrackingOptions.Mode.BCAST;
    }

    boolean hasStopped() {
        return outlet == null;
    }

    boolean needsReminders() {
        Outlet currentOutlet = outlet;
        return currentOutlet != null && currentOutlet.needsReminders();
    }

    boolean skipsWriter(long writer) {
        return writer != 0 && options.skipsOwnWrites() && (writer == id || hasWritten(writer));
    }

    private synchronized boolean hasWritten(long writer) {
        return ownWrites.contains(writer);
    }

    /// Queues an invalidation for the client.
    ///
    /// @param name the key's name, or null for all keys
    void invalidate(@Nullable Value name) {
        Outlet currentOutlet = outlet;
        // In broadcast mode, the client must not learn the names of keys that its user may not read.
        if (currentOutlet == null
                || (name != null && isBroadcast() && !currentOutlet.mayRead().test(name))) {
            return;
        }
        if (currentOutlet.targetQueue().isClosed()) {
            isRedirectBroken = true;
            currentOutlet.ownQueue().addRedirectBroken(options.redirect());
        } else if (name == null) {
            currentOutlet.targetQueue().addEverything();
        } else {
            currentOutlet.targetQueue().add(name);
        }
    }
}
