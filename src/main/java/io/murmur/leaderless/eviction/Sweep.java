package io.murmur.leaderless.eviction;

import io.murmur.capacity.Cutoff;
import io.murmur.capacity.Evictable;
import io.murmur.capacity.VictimSearch;
import io.murmur.capacity.VictimSearch.Found;
import io.murmur.capacity.Victims;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.Expiry;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import java.util.List;

/// Supplies a [VictimSearch] with the keys of one namespace in one database. It reads the index of one partition after
/// the other, and starts again after the last. Mutable, owned by one [LaneEvictor].
///
/// The index also has tombstones and the keys of other namespaces, so a step may find few candidates. They are kept
/// until there are enough to choose from, or until all partitions have been searched.
final class Sweep {

    /// The total size of the objects that one step evicts, unless a single one is larger. The lane loads them all.
    private static final int OBJECT_BYTES_MAX = 1 << 20;

    /// The number of index rows that one step may read: a minimum, and a multiple of the candidates that it needs.
    private static final int ROWS_MIN = 1024;

    private static final int ROWS_PER_CANDIDATE = 3;

    /// The number of index rows that a sample may read.
    private static final int SAMPLE_ROWS_MAX = 512;

    /// A key with the index row in which the sweep has seen it.
    record Examined(int partition, Key key, IndexRow row) {

        /// Returns the size of the key. For a row of an earlier release it is a little too high.
        long bytes() {
            return Tally.sizeOf(key, row.valueBytes() == IndexRow.UNMEASURED ? row.size() : row.valueBytes());
        }
    }

    private final LaneNamespace namespace;
    private final int database;
    private final LaneRows rows;
    private final VictimSearch<Examined> candidates;
    private Evictable evictable = Evictable.NONE;
    private IndexCursor cursor = new IndexCursor(-1);
    /// The following counters cover the search since the last choice.
    private int partitionsEnded;

    private long rowsRead;

    Sweep(LaneNamespace namespace, int database, LaneRows rows) {
        this.namespace = namespace;
        this.database = database;
        this.rows = rows;
        this.candidates = new VictimSearch<>(namespace.capacity(), database);
    }

    /// Continues the search for one step.
    ///
    /// @param partitions the partitions for which this node evicts, ascending
    /// @return whether the search is over, so that the victims can be chosen
    boolean search(List<PartitionSize> partitions, Namespaces namespaces, Evictable allowed, int candidatesWanted) {
        if (allowed != evictable) {
            evictable = allowed;
            clear();
        }
        long rowsMax = rowsRead + Math.max(ROWS_MIN, ROWS_PER_CANDIDATE * candidatesWanted);
        int position = 0;
        while (position < partitions.size() && partitions.get(position).partition() < cursor.partition()) {
            position++;
        }
        // The first partition may have been entered in its middle, so it is searched a second time.
        while (!candidates.hasEnough(candidatesWanted) && partitionsEnded <= partitions.size()) {
            if (rowsRead >= rowsMax) {
                return false;
            }
            PartitionSize size = partitions.get(position % partitions.size());
            if (size.partition() != cursor.partition()) {
                cursor = new IndexCursor(size.partition());
            }
            if (!mayHaveCandidates(size)
                    || !namespace.capacity().mayHaveVictims(size.partition(), database)
                    || !readPage(namespaces, candidatesWanted, rowsMax)) {
                partitionsEnded++;
                position++;
                cursor = new IndexCursor(
                        partitions.get(position % partitions.size()).partition());
            }
        }
        return true;
    }

    private boolean mayHaveCandidates(PartitionSize size) {
        Tally tally = size.counted();
        return tally == null
                || (tally.usage(namespace.index(), database).keys() > 0
                        && evictable.includes(tally.earliestExpiry(namespace.index()) != Expiry.NEVER));
    }

    /// Reads a page, and returns whether the partition has more rows.
    private boolean readPage(Namespaces namespaces, int candidatesWanted, long rowsMax) {
        rowsRead += IndexCursor.ROWS_PER_SEEK;
        IndexCursor.PageEnd end = cursor.readPage(rows, (key, row) -> {
            if (isCandidate(key, row, namespaces, evictable)) {
                candidates.add(found(cursor.partition(), key, row));
            }
            return ++rowsRead < rowsMax && !candidates.hasEnough(candidatesWanted);
        });
        return end == IndexCursor.PageEnd.MORE_ROWS;
    }

    private boolean isCandidate(Key key, IndexRow row, Namespaces namespaces, Evictable allowed) {
        return row.expiresAt() != IndexRow.DELETED_AT
                && allowed.includes(row.hasKeyExpiry())
                && key.database() == database
                && namespaces.indexOf(key) == namespace.index();
    }

    /// Records the first keys of a partition as its sample, because the search may not get there for a long time.
    ///
    /// @return the keys that must be evicted even if no bytes are due, because each exceeds a whole limit by itself
    List<Found<Examined>> sample(int partition, Namespaces namespaces, Evictable allowed) {
        VictimSearch<Examined> page = VictimSearch.inPartition(namespace.capacity(), database, partition);
        int[] rowsLeft = {SAMPLE_ROWS_MAX};
        new IndexCursor(partition).readPage(rows, (key, row) -> {
            if (isCandidate(key, row, namespaces, allowed)) {
                page.add(found(partition, key, row));
            }
            return --rowsLeft[0] > 0 && !page.hasEnough(Victims.SAMPLE_CANDIDATES);
        });
        return page.choose(0, Cutoff.NONE);
    }

    private static Found<Examined> found(int partition, Key key, IndexRow row) {
        Examined examined = new Examined(partition, key, row);
        Provenance arrival = row.provenance();
        return new Found<>(examined, partition, key, examined.bytes(), arrival == null ? 0 : arrival.wallMillis());
    }

    /// Chooses the victims and forgets the other candidates.
    List<Found<Examined>> choose(long bytesWanted, Cutoff cutoff, Now now) {
        List<Found<Examined>> victims = candidates.chooseExpiredFirst(
                bytesWanted,
                cutoff,
                examined -> !examined.row().isLiveAt(now.wallMillis()),
                examined -> examined.row().size(),
                OBJECT_BYTES_MAX);
        clear();
        return victims;
    }

    boolean hasCandidates() {
        return !candidates.isEmpty();
    }

    /// Returns the number of index rows that the search has read since the last choice.
    long rowsRead() {
        return rowsRead;
    }

    /// Forgets the candidates. The position stays.
    void clear() {
        candidates.clear();
        partitionsEnded = 0;
        rowsRead = 0;
    }
}
