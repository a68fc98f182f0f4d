package io.murmur.shard;

import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupMessage.Condition;
import io.murmur.machine.NodeId;
import io.murmur.storage.rows.StoredRows;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/// What operators are shown of the groups of a node. Read on any thread, refreshed on that of the shard.
///
/// Nobody knows whether a `SET` replaces a key, so keys are not counted as they come and go: to look each of them
/// up would cost several times what it costs to write them. Instead rows are counted now and then, all of them if
/// there are few, and else enough for an estimate.
public final class ShardStatistics {

    /// So many are counted for each database in all groups together. Then an estimate is wrong by less than 1 % as
    /// a rule.
    private static final int ROWS_MAX = 20_000;
    private static final int ROWS_MIN = 100;
    /// How much is read for that, if values are large.
    private static final long BYTES_MAX = 128L << 20;
    /// The time between two counts is so much longer than the last one took.
    private static final int PAUSE = 500;

    /// A single slow count, as after a start, must not leave an old number for minutes.
    private static final long PAUSE_NANOS_MAX = 20_000_000_000L;

    private final StoredRows stored;
    private final Executor readers;
    private final LongSupplier nanos;
    private volatile SortedMap<GroupId, Long> keys = Collections.emptySortedMap();
    private volatile int fetching;
    private volatile List<GroupId> led = List.of();
    private volatile Map<GroupId, NodeId> leaders = Map.of();
    private volatile long newestMillis;

    // For the thread of the shard, unless the rows are being counted.
    private volatile boolean isCounting;
    private long countedWrites;
    private long dueNanos;

    ShardStatistics(StoredRows stored, Executor readers, LongSupplier nanos) {
        this.nanos = nanos;
        this.stored = stored;
        this.readers = readers;
        this.countedWrites = -1;
        this.dueNanos = nanos.getAsLong();
    }

    /// About how many keys each group has that has a replica here.
    public SortedMap<GroupId, Long> keys() {
        return keys;
    }

    /// About how much the rows take.
    public long bytes() {
        return stored.bytes();
    }

    /// How many groups lack rows here, which are fetched from their leaders.
    public int fetching() {
        return fetching;
    }

    /// The groups whose replica here takes itself for the leader.
    public List<GroupId> led() {
        return led;
    }

    /// The leader of each group, as far as the replica here knows one.
    public Map<GroupId, NodeId> leaders() {
        return leaders;
    }

    /// The time of the newest write that is here, committed or not; 0 if there is none.
    public long newestMillis() {
        return newestMillis;
    }

    void refresh(Collection<GroupHost> groups) {
        int lacking = 0;
        long newest = 0;
        Map<GroupId, NodeId> known = new TreeMap<>();
        for (GroupHost host : groups) {
            HostedGroup one = host.group();
            lacking += one.standing().condition() == Condition.FETCHING ? 1 : 0;
            newest = Math.max(newest, one.newestMillis());
            NodeId leader = one.standing().leader();
            if (leader != null) {
                known.put(host.id(), leader);
            }
        }
        fetching = lacking;
        leaders = known;
        led = groups.stream()
                .filter(host -> host.group().isLeader())
                .map(GroupHost::id)
                .toList();
        newestMillis = newest;
        if (!isCounting && stored.writes() != countedWrites && nanos.getAsLong() - dueNanos >= 0) {
            isCounting = true;
            List<GroupId> numbers = groups.stream().map(GroupHost::id).toList();
            readers.execute(() -> count(numbers));
        }
    }

    private void count(List<GroupId> numbers) {
        long began = nanos.getAsLong();
        try {
            countedWrites = stored.writes();
            TreeMap<GroupId, Long> counts = new TreeMap<>();
            for (GroupId number : numbers) {
                Long count = stored.whileOpen(() -> stored.count(
                        number, Math.max(ROWS_MIN, ROWS_MAX / numbers.size()), BYTES_MAX / numbers.size()));
                counts.put(number, count == null ? 0 : count);
            }
            keys = counts;
        } finally {
            long ended = nanos.getAsLong();
            dueNanos = ended + Math.min(PAUSE * (ended - began), PAUSE_NANOS_MAX);
            isCounting = false;
        }
    }
}
