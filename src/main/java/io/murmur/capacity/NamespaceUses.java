package io.murmur.capacity;

import io.murmur.bytes.BytesReader;
import io.murmur.machine.Key;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The uses of one namespace's keys, in those databases in which a limit may evict them. Thread-safe.
///
/// Each database has its own [UseTable]. In a shared one, the evicted keys of a busy cache would displace the living
/// keys of a quiet cache.
final class NamespaceUses {

    /// A table has at least this number of entries for each key, so that few buckets overflow.
    private static final int ENTRIES_PER_KEY = 2;
    /// A table shrinks when it has this multiple of the entries that it needs.
    private static final int SHRINK_FACTOR = 4;

    /// @param sinceMillis the time from which the uses were recorded
    private record Tracked(UseTable table, long sinceMillis) {}

    private static final VarHandle TABLE = MethodHandles.arrayElementVarHandle(Tracked[].class);

    private final LongSupplier clockMillis;
    private final @Nullable Tracked[] tables = new Tracked[Key.DATABASES];

    private volatile @Nullable UnsentReads unsent;

    NamespaceUses(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
    }

    /// Sets the bit mask of the databases in which uses are recorded, and frees the tables of the others.
    void track(int databases) {
        for (int database = 0; database < Key.DATABASES; database++) {
            if ((databases >>> database & 1) == 0) {
                TABLE.setRelease(tables, database, (Tracked) null);
            } else if (trackedIn(database) == null) {
                Tracked created = new Tracked(new UseTable(UseTable.ENTRIES_MIN), clockMillis.getAsLong());
                TABLE.setRelease(tables, database, created);
            }
        }
        if (databases == 0 || unsent == null) {
            unsent = databases == 0 ? null : new UnsentReads();
        }
    }

    boolean isTracked(Key key) {
        return unsent != null && trackedIn(key.database()) != null;
    }

    /// Records a use in this node's table.
    ///
    /// @param exists whether the key is known to exist
    void record(Key key, boolean exists) {
        Tracked tracked = unsent == null ? null : trackedIn(key.database());
        if (tracked != null) {
            tracked.table().record(UseTable.identityOf(key.hash()), exists, clockMillis.getAsLong());
        }
    }

    /// Queues a read for the other replicas of its key.
    void queueRead(Key key, int partition) {
        UnsentReads reads = unsent;
        if (reads != null) {
            reads.add(UseTable.identityOf(key.hash()), key.database(), partition);
        }
    }

    /// See [UnsentReads#drainTo].
    void drainReads(LongConsumer receiver) {
        UnsentReads reads = unsent;
        if (reads != null) {
            reads.drainTo(receiver);
        }
    }

    void receive(CapacityMessage.Reads reads) {
        long nowMillis = clockMillis.getAsLong();
        BytesReader in = new BytesReader(reads.uses().bytes());
        while (!in.isAtEnd()) {
            receive(CapacityMessage.Reads.readUse(in), nowMillis);
        }
    }

    /// Records a read of another node's client.
    void receive(long use, long nowMillis) {
        Tracked tracked = trackedIn(UnsentReads.databaseOf(use));
        if (tracked != null) {
            tracked.table().record(UnsentReads.identityOf(use), false, nowMillis);
        }
    }

    /// See [NamespaceCapacity#idleMillis].
    long idleMillis(Key key) {
        Tracked tracked = trackedIn(key.database());
        return tracked == null
                ? Long.MAX_VALUE
                : tracked.table().idleMillis(UseTable.identityOf(key.hash()), clockMillis.getAsLong());
    }

    /// Returns what this node knows about the last use of a key, or null if uses are not tracked in its database.
    ///
    /// @param heldSinceMillis the time from which this node has had a replica of the key
    @Nullable
    IdleTime idleTime(Key key, long heldSinceMillis) {
        Tracked tracked = trackedIn(key.database());
        if (tracked == null) {
            return null;
        }
        long nowMillis = clockMillis.getAsLong();
        long identity = UseTable.identityOf(key.hash());
        long idleMillis = tracked.table().idleMillis(identity, nowMillis);
        if (idleMillis != Long.MAX_VALUE) {
            return new IdleTime(idleMillis, true);
        }
        long watchedMillis = Math.max(0, nowMillis - Math.max(tracked.sinceMillis(), heldSinceMillis));
        return new IdleTime(Math.min(watchedMillis, tracked.table().memoryMillis(identity, nowMillis)), false);
    }

    /// Returns the number of entries in the table of a database, or 0 if it has no table.
    int entryCount(int database) {
        Tracked tracked = trackedIn(database);
        return tracked == null ? 0 : tracked.table().entryCount();
    }

    /// Returns the number of entries that the table of a database should have for a number of keys.
    int entriesWanted(int database, long keys) {
        long needed = Math.clamp(keys * ENTRIES_PER_KEY, UseTable.ENTRIES_MIN, UseTable.ENTRIES_MAX);
        int wanted = Integer.highestOneBit((int) needed - 1) << 1;
        int present = entryCount(database);
        return present == 0 || (wanted < present && present < (long) wanted * SHRINK_FACTOR) ? present : wanted;
    }

    /// Gives the table of a database another number of entries.
    void fit(int database, int entryCount) {
        Tracked tracked = trackedIn(database);
        if (tracked == null || tracked.table().entryCount() == entryCount) {
            return;
        }
        UseTable resized = new UseTable(entryCount);
        // Eviction must not see an empty table. A second copy adds the uses that were recorded during the first.
        tracked.table().copyTo(resized, clockMillis.getAsLong());
        if (TABLE.compareAndSet(tables, database, tracked, new Tracked(resized, tracked.sinceMillis()))) {
            tracked.table().copyTo(resized, clockMillis.getAsLong());
        }
    }

    private @Nullable Tracked trackedIn(int database) {
        return (Tracked) TABLE.getAcquire(tables, database);
    }
}
