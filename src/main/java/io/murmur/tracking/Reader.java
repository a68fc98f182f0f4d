package io.murmur.tracking;

import io.murmur.machine.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One connection from `CLIENT TRACKING ON` until it stops tracking. Thread-safe.
public final class Reader {

    /// A replica that stores an older leaderless write causes an invalidation in spite of `NOLOOP`.
    private static final int OWN_WRITES_MAX = 512;

    /// Where the invalidations go.
    ///
    /// @param own of the connection itself
    /// @param target the same, or those of the connection that `REDIRECT` names
    /// @param mayRead whether the user of the connection may read a key
    /// @param needsReminders see [Reminders]
    public record Outlet(Invalidations own, Invalidations target, Predicate<Value> mayRead, boolean needsReminders) {}

    private final Tracking tracking;
    private final long id;
    private final SequencedSet<Long> ownWrites = new LinkedHashSet<>();
    private volatile TrackingOptions options;

    /// Null once it has stopped. The table may keep this object for long, and must not keep its connection.
    private volatile @Nullable Outlet outlet;

    private volatile boolean isRedirectBroken;

    /// @param id unique in the cluster
    Reader(Tracking tracking, long id, TrackingOptions options) {
        this.tracking = tracking;
        this.id = id;
        this.options = options;
    }

    public TrackingOptions options() {
        return options;
    }

    /// Whether an invalidation was dropped because the connection that `REDIRECT` names is closed.
    public boolean isRedirectBroken() {
        return isRedirectBroken;
    }

    /// Marks the commands of this connection on their way to a leader or proposer; 0 if they need no mark. See
    /// [Tracking#changed].
    public long writer() {
        return options.skipsOwnWrites() && tracking.isSupportedByAll() ? id : 0;
    }

    /// The connection begins a leaderless write, which replicas will report under `writer`.
    public synchronized void beginWrite(long writer) {
        if (options.skipsOwnWrites() && ownWrites.add(writer) && ownWrites.size() > OWN_WRITES_MAX) {
            ownWrites.removeFirst();
        }
    }

    /// Must be called before a read looks at the keys. [#endRead] must follow.
    public List<Watch> beginRead(List<Value> names) {
        return tracking.beginRead(
                isBroadcast() ? names.stream().filter(options::hasPrefixOf).toList() : names);
    }

    /// The reply of a read was written or dropped. Keys that have changed since it began are invalidated now.
    public void endRead(List<Watch> watches) {
        tracking.endRead(this, watches);
    }

    /// Ends tracking for the connection.
    public void stop() {
        tracking.stop(this);
    }

    void set(TrackingOptions chosen, @Nullable Outlet to) {
        options = chosen;
        outlet = to;
        isRedirectBroken = false;
    }

    boolean isBroadcast() {
        return options.mode() == TrackingOptions.Mode.BCAST;
    }

    boolean hasStopped() {
        return outlet == null;
    }

    boolean needsReminders() {
        Outlet to = outlet;
        return to != null && to.needsReminders();
    }

    boolean skips(long writer) {
        return writer != 0 && options.skipsOwnWrites() && (writer == id || hasWritten(writer));
    }

    private synchronized boolean hasWritten(long writer) {
        return ownWrites.contains(writer);
    }

    /// @param name null for all keys
    void invalidate(@Nullable Value name) {
        Outlet to = outlet;
        if (to == null || (name != null && isBroadcast() && !to.mayRead().test(name))) {
            return;
        }
        if (to.target().isClosed()) {
            isRedirectBroken = true;
            to.own().addRedirectBroken(options.redirect());
        } else if (name == null) {
            to.target().addEverything();
        } else {
            to.target().add(name);
        }
    }
}
