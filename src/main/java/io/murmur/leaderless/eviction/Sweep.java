package io.murmur.leaderless.eviction;

import io.murmur.capacity.Evictable;
import io.murmur.capacity.Victims;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.Expiry;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Searches the keys of one namespace in one database for victims. It reads the index of one partition after the other,
/// and starts again after the last. Mutable, owned by one [LaneEvictor].
///
/// The index also has tombstones and the keys of other namespaces, so a step may find few candidates. They are kept
/// until there are enough to choose from, or until all partitions have been searched.
final class Sweep {

    /// The total size of the objects that one step evicts, unless a single one is larger. The lane loads them all.
    private static final int OBJECT_BYTES_MAX = 1 << 20;

    /// The total length of the candidates' names at which the choice is made.
    private static final int KEY_BYTES_MAX = 1 << 20;

    /// The number of index rows that one step may read: a minimum, and a multiple of the candidates that it needs.
    private static final int ROWS_MIN = 1024;

    private static final int ROWS_PER_CANDIDATE = 3;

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
    private final Map<Key, Examined> candidates = new LinkedHashMap<>();
    private Evictable evictable = Evictable.NONE;
    private IndexCursor cursor = new IndexCursor(-1);
    /// The following counters cover the search since the last choice.
    private int partitionsEnded;

    private long rowsRead;
    private long keyBytes;

    Sweep(LaneNamespace namespace, int database, LaneRows rows) {
        this.namespace = namespace;
        this.database = database;
        this.rows = rows;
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
        while (!hasEnough(candidatesWanted) && partitionsEnded <= partitions.size()) {
            if (rowsRead >= rowsMax) {
                return false;
            }
            PartitionSize size = partitions.get(position % partitions.size());
            if (size.partition() != cursor.partition()) {
                cursor = new IndexCursor(size.partition());
            }
            if (!mayHaveCandidates(size) || !readPage(namespaces, candidatesWanted, rowsMax)) {
                partitionsEnded++;
                position++;
                cursor = new IndexCursor(
                        partitions.get(position % partitions.size()).partition());
            }
        }
        return true;
    }

    private boolean hasEnough(int candidatesWanted) {
        return candidates.size() >= candidatesWanted || keyBytes >= KEY_BYTES_MAX;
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
            if (row.expiresAt() != IndexRow.DELETED_AT
                    && evictable.includes(row.expiresAt() != Expiry.NEVER)
                    && key.database() == database
                    && namespaces.indexOf(key) == namespace.index()) {
                candidates.put(key, new Examined(cursor.partition(), key, row));
                keyBytes += key.length();
            }
            return ++rowsRead < rowsMax && !hasEnough(candidatesWanted);
        });
        return end == IndexCursor.PageEnd.MORE_ROWS;
    }

    /// Returns the number of index rows that the search has read since the last choice.
    long rowsRead() {
        return rowsRead;
    }

    /// Chooses the victims and forgets the other candidates. Keys that have expired are all taken, before any other
    /// key. The result is empty only if there is no candidate.
    List<Examined> choose(long bytesWanted, Now now) {
        List<Examined> victims = new ArrayList<>();
        List<Victims.Candidate<Examined>> living = new ArrayList<>(candidates.size());
        long expiredBytes = 0;
        for (Examined candidate : candidates.values()) {
            Provenance arrival = candidate.row().provenance();
            if (candidate.row().isLiveAt(now.wallMillis())) {
                long idleMillis = namespace.capacity().idleMillis(candidate.key());
                living.add(new Victims.Candidate<>(
                        candidate, candidate.bytes(), idleMillis, arrival == null ? 0 : arrival.wallMillis()));
            } else {
                victims.add(candidate);
                expiredBytes += candidate.bytes();
            }
        }
        Victims.choose(living, bytesWanted - expiredBytes).forEach(victim -> victims.add(victim.subject()));
        clear();
        int count = 0;
        for (long bytes = 0; count < victims.size() && bytes < OBJECT_BYTES_MAX; count++) {
            bytes += victims.get(count).row().size();
        }
        return victims.subList(0, count);
    }

    /// Forgets the candidates. The position stays.
    void clear() {
        candidates.clear();
        partitionsEnded = 0;
        rowsRead = 0;
        keyBytes = 0;
    }
}
