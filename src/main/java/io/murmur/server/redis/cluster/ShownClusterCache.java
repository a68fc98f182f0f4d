package io.murmur.server.redis.cluster;

import io.murmur.machine.Key;
import org.jspecify.annotations.Nullable;

/// Gives the command handlers of one port their view of the cluster. It caches the assignment of slots
/// ([ShownCluster]) until the cluster's snapshot changes. Thread-safe.
public final class ShownClusterCache {

    private final ClusterView view;
    private final ServerMode mode;
    private final OldMaps oldMaps;
    private volatile ShownCluster cached;

    public ShownClusterCache(ClusterView view, ServerMode mode) {
        this.view = view;
        this.mode = mode;
        this.cached = new ShownCluster(view.current(), mode);
        this.oldMaps = new OldMaps(cached, System::nanoTime);
    }

    /// Starts recording every change of the assignment, even if no client asks this node for it. A client may get
    /// that assignment from another node.
    public void open() {
        view.setChangeListener(this::update);
        update(view.current());
        oldMaps.open();
    }

    /// Returns how the port presents the server.
    public ServerMode mode() {
        return mode;
    }

    /// Returns the number of databases that clients of this port can select.
    public int databases() {
        return mode == ServerMode.STANDALONE && view.hasDatabases() ? Key.DATABASES : 1;
    }

    /// See [ClusterView#wallMillis].
    public long wallMillis() {
        return view.wallMillis();
    }

    /// Returns whether all members support `KV.ONCE` with a sequence number.
    public boolean hasSequencedOnce() {
        return view.hasSequencedOnce();
    }

    /// Returns whether all members can back up and restore fences.
    public boolean hasFenceBackups() {
        return view.hasFenceBackups();
    }

    /// Returns whether all members support local sessions.
    public boolean hasLocalReads() {
        return view.hasLocalReads();
    }

    /// Returns whether all members have the conditional commands and stream deletions of Redis 8 and Valkey.
    public boolean hasConditionalCommands() {
        return view.hasConditionalCommands();
    }

    /// Returns whether all members support locks and fences.
    public boolean hasLocks() {
        return view.hasLocks();
    }

    /// Returns the current assignment of slots.
    @SuppressWarnings("ReferenceEquality") // ClusterView returns the same object while nothing changes.
    public ShownCluster current() {
        ShownCluster assignment = cached;
        ClusterSnapshot snapshot = view.current();
        return assignment.snapshot() == snapshot ? assignment : update(snapshot);
    }

    @SuppressWarnings("ReferenceEquality") // As above.
    private synchronized ShownCluster update(ClusterSnapshot snapshot) {
        // Another thread may already have stored a newer snapshot.
        if (cached.snapshot() != snapshot
                && snapshot.configEpoch() >= cached.snapshot().configEpoch()) {
            ShownCluster next = new ShownCluster(snapshot, mode);
            oldMaps.update(next);
            cached = next;
        }
        return cached;
    }

    /// Returns the current assignment, and records that it is sent to this client as its slot map.
    public ShownCluster readBy(MapReader reader) {
        ShownCluster assignment = current();
        oldMaps.recordMapRead(reader, assignment);
        return assignment;
    }

    /// Returns the assignment for a command that lists or deletes keys. It includes the slots that the client could
    /// miss because its map is outdated.
    public ShownCluster forListing(MapReader reader) {
        // `current()` also brings `oldMaps` up to date, so it is called in both modes.
        ShownCluster assignment = current();
        return mode == ServerMode.STANDALONE ? assignment : oldMaps.forListing(reader);
    }

    /// Returns the assignment for a command that counts keys. It includes the slots that the client could miss
    /// because its map is outdated.
    public ShownCluster forCounting(MapReader reader) {
        ShownCluster assignment = current();
        return mode == ServerMode.STANDALONE ? assignment : oldMaps.forCounting(reader);
    }

    /// Returns a slot range of a node that had no slots in the last map that this connection read. Returns null if
    /// there is no such node, or if the connection has never read the map.
    public ShownCluster.@Nullable SlotRange rangeUnknownTo(MapReader reader) {
        MapReader.Reading reading = reader.reading();
        return reading == null
                ? null
                : current().ranges().stream()
                        .filter(range -> !reading.owners().contains(range.node().id()))
                        .findFirst()
                        .orElse(null);
    }
}
