package io.murmur.server.redis.cluster;

import io.murmur.machine.Key;
import org.jspecify.annotations.Nullable;

/// Caches the assignment of slots until the snapshot of the cluster changes. Thread-safe.
public final class ShownClusterCache {

    private final ClusterView view;
    private final ServerMode mode;
    private final OldMaps oldMaps;
    private volatile ShownCluster last;

    /// For the clients of one port.
    public ShownClusterCache(ClusterView view, ServerMode mode) {
        this.view = view;
        this.mode = mode;
        this.last = new ShownCluster(view.current(), mode);
        this.oldMaps = new OldMaps(last, System::nanoTime);
    }

    /// Notes each assignment from now on, even if no client asks this node: another one may send it to a client.
    public void open() {
        view.whenChanged(this::follow);
        follow(view.current());
        oldMaps.open();
    }

    /// How the port presents the server.
    public ServerMode mode() {
        return mode;
    }

    /// How many numbered databases the clients of the port can choose from.
    public int databases() {
        return mode == ServerMode.STANDALONE && view.hasDatabases() ? Key.DATABASES : 1;
    }

    /// See [ClusterView#hasSequencedOnce].
    public boolean hasSequencedOnce() {
        return view.hasSequencedOnce();
    }

    /// See [ClusterView#hasFenceBackups].
    public boolean hasFenceBackups() {
        return view.hasFenceBackups();
    }

    /// See [ClusterView#hasLocks].
    public boolean hasLocks() {
        return view.hasLocks();
    }

    /// The current assignment.
    @SuppressWarnings("ReferenceEquality") // The view promises the same object while nothing changes.
    public ShownCluster current() {
        ShownCluster shown = last;
        ClusterSnapshot snapshot = view.current();
        return shown.snapshot() == snapshot ? shown : follow(snapshot);
    }

    @SuppressWarnings("ReferenceEquality") // As above.
    private synchronized ShownCluster follow(ClusterSnapshot snapshot) {
        // Another thread may have brought a later snapshot already.
        if (last.snapshot() != snapshot
                && snapshot.configEpoch() >= last.snapshot().configEpoch()) {
            ShownCluster next = new ShownCluster(snapshot, mode);
            oldMaps.follow(next);
            last = next;
        }
        return last;
    }

    /// The current assignment, which is sent to a client as its slot map.
    public ShownCluster readBy(MapReader reader) {
        ShownCluster shown = current();
        oldMaps.read(reader, shown);
        return shown;
    }

    /// The assignment for a command that lists or deletes keys. It covers what the client may miss by an old map.
    public ShownCluster toList(MapReader reader) {
        ShownCluster shown = current();
        return mode == ServerMode.STANDALONE ? shown : oldMaps.toList(reader);
    }

    /// The same for a command that counts keys.
    public ShownCluster toCount(MapReader reader) {
        ShownCluster shown = current();
        return mode == ServerMode.STANDALONE ? shown : oldMaps.toCount(reader);
    }

    /// Slots of a node that has none in the map that this connection has read. Null if there are none, or if the
    /// connection has never asked for the map.
    public ShownCluster.@Nullable SlotRange unknownTo(MapReader reader) {
        MapReader.Reading reading = reader.reading();
        return reading == null
                ? null
                : current().ranges().stream()
                        .filter(range -> !reading.owners().contains(range.node().id()))
                        .findFirst()
                        .orElse(null);
    }
}
