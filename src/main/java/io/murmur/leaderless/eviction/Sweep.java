package io.murmur.leaderless.eviction;

import io.murmur.capacity.Cutoff;
import io.murmur.capacity.Evictable;
import io.murmur.capacity.Victims;
import io.murmur.capacity.Victims.Candidate;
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
import java.util.TreeMap;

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
            if (isCandidate(key, row, namespaces, evictable)) {
                candidates.put(key, new Examined(cursor.partition(), key, row));
                keyBytes += key.length();
            }
            return ++rowsRead < rowsMax && !hasEnough(candidatesWanted);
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
    /// @return the victims that go although nothing is owed
    List<Candidate<Examined>> sample(int partition, Namespaces namespaces, Evictable allowed) {
        List<Candidate<Examined>> page = new ArrayList<>();
        int[] rowsLeft = {SAMPLE_ROWS_MAX};
        new IndexCursor(partition).readPage(rows, (key, row) -> {
            if (isCandidate(key, row, namespaces, allowed)) {
                page.add(candidateOf(new Examined(partition, key, row)));
            }
            return --rowsLeft[0] > 0 && page.size() < Victims.SAMPLE_CANDIDATES;
        });
        List<Candidate<Examined>> victims = Victims.choose(page, 0, Cutoff.NONE);
        namespace.capacity().recordSample(partition, database, page, victims);
        return victims;
    }

    private Candidate<Examined> candidateOf(Examined examined) {
        Provenance arrival = examined.row().provenance();
        long written = arrival == null ? 0 : arrival.wallMillis();
        return Candidate.of(examined, examined.key(), examined.bytes(), written, namespace.capacity());
    }

    boolean hasCandidates() {
        return !candidates.isEmpty();
    }

    /// Returns the number of index rows that the search has read since the last choice.
    long rowsRead() {
        return rowsRead;
    }

    /// Chooses the victims and forgets the other candidates. Keys that have expired are all taken, before any other
    /// key.
    List<Candidate<Examined>> choose(long bytesWanted, Cutoff cutoff, Now now) {
        List<Candidate<Examined>> victims = new ArrayList<>();
        List<Candidate<Examined>> living = new ArrayList<>(candidates.size());
        Map<Integer, List<Candidate<Examined>>> pages = new TreeMap<>();
        long expiredBytes = 0;
        for (Examined examined : candidates.values()) {
            Candidate<Examined> candidate = candidateOf(examined);
            pages.computeIfAbsent(examined.partition(), _ -> new ArrayList<>()).add(candidate);
            if (examined.row().isLiveAt(now.wallMillis())) {
                living.add(candidate);
            } else {
                victims.add(candidate);
                expiredBytes += candidate.bytes();
            }
        }
        victims.addAll(Victims.choose(living, bytesWanted - expiredBytes, cutoff));
        clear();
        int count = 0;
        for (long bytes = 0; count < victims.size() && bytes < OBJECT_BYTES_MAX; count++) {
            bytes += victims.get(count).subject().row().size();
        }
        List<Candidate<Examined>> chosen = victims.subList(0, count);
        pages.forEach((partition, page) -> {
            List<Candidate<Examined>> ofPage = chosen.stream()
                    .filter(victim -> victim.subject().partition() == partition)
                    .toList();
            namespace.capacity().recordSample(partition, database, page, ofPage);
        });
        return chosen;
    }

    /// Forgets the candidates. The position stays.
    void clear() {
        candidates.clear();
        partitionsEnded = 0;
        rowsRead = 0;
        keyBytes = 0;
    }
}
