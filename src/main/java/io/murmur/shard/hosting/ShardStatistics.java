package io.murmur.shard.hosting;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.Condition;
import io.murmur.machine.NodeId;
import io.murmur.shard.context.ShardView;
import io.murmur.storage.rows.StoredRows;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/// Statistics about the groups on this node, for operators. They are refreshed on the shard's thread, and may be read
/// from any thread.
///
/// The number of keys is not updated with each write. A `SET` does not know whether it replaces a key, and looking
/// the key up would cost several times as much as writing it. Instead, a background task counts the rows
/// periodically. It counts all rows if there are few, and otherwise counts a sample and estimates the total. The
/// replicas report these estimates as the sizes of the databases that have no limit.
public final class ShardStatistics {

    /// The maximum number of rows that are counted for each database, in all groups together. With a sample of this
    /// size, the error of an estimate is usually below 1 %.
    private static final int ROWS_MAX = 20_000;
    private static final int ROWS_MIN = 100;
    /// The maximum number of bytes that one count reads. It matters if values are large.
    private static final long BYTES_MAX = 128L << 20;
    /// The pause between two counts, as a multiple of the duration of the last count.
    private static final int PAUSE_FACTOR = 500;

    /// The longest pause, so that one slow count, for example after a start, does not leave an outdated number for
    /// minutes.
    private static final long PAUSE_NANOS_MAX = 20_000_000_000L;

    private final StoredRows stored;
    private final Executor readers;
    private final LongSupplier nanoClock;
    private volatile SortedMap<GroupId, Long> keys = Collections.emptySortedMap();
    private volatile Map<GroupHost, StoredRows.Estimate> estimates = Map.of();
    private volatile int fetching;
    private volatile List<GroupId> groupsLedHere = List.of();
    private volatile Map<GroupId, NodeId> leaders = Map.of();
    private volatile long newestMillis;

    // The following fields belong to the background task while it counts, and otherwise to the shard's thread.
    private volatile boolean isCounting;
    private long countedWrites;
    private long nextCountNanos;

    ShardStatistics(StoredRows stored, Executor readers, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.stored = stored;
        this.readers = readers;
        this.countedWrites = -1;
        this.nextCountNanos = nanoClock.getAsLong();
    }

    /// Returns the approximate number of keys in each group that has a replica on this node.
    public SortedMap<GroupId, Long> keys() {
        return keys;
    }

    /// Returns the approximate size of the rows in bytes.
    public long bytes() {
        return stored.bytes();
    }

    /// Returns the number of replicas on this node that lack rows and are fetching them.
    public int fetching() {
        return fetching;
    }

    /// Returns the groups whose replica on this node considers itself the leader.
    public List<GroupId> groupsLedHere() {
        return groupsLedHere;
    }

    /// Returns the leader of each group, if the replica on this node knows one.
    public Map<GroupId, NodeId> leaders() {
        return leaders;
    }

    /// Returns the time of the newest write on this node, committed or not, or 0 if there is none.
    public long newestMillis() {
        return newestMillis;
    }

    public void refresh(Collection<GroupHost> groups) {
        int fetchingCount = 0;
        long newest = 0;
        Map<GroupId, NodeId> knownLeaders = new TreeMap<>();
        for (GroupHost host : groups) {
            HostedGroup replica = host.group();
            fetchingCount += replica.status().condition() == Condition.FETCHING ? 1 : 0;
            newest = Math.max(newest, replica.newestMillis());
            reportSizes(host);
            NodeId leader = replica.status().leader();
            if (leader != null) {
                knownLeaders.put(host.id(), leader);
            }
        }
        fetching = fetchingCount;
        leaders = knownLeaders;
        groupsLedHere = groups.stream()
                .filter(host -> host.group().isLeader())
                .map(GroupHost::id)
                .toList();
        newestMillis = newest;
        // Count again only if rows have been written since the last count, and the pause after it has ended.
        if (!isCounting && stored.writes() != countedWrites && nanoClock.getAsLong() - nextCountNanos >= 0) {
            isCounting = true;
            List<GroupHost> hosts = List.copyOf(groups);
            readers.execute(() -> count(hosts));
        }
    }

    private void reportSizes(GroupHost host) {
        ShardView view = host.view();
        if (!view.takesPart(view.self()) && view.reachesMajority(host.id())) {
            // The other replicas continue without this one, whose size would mislead them.
            host.group().withdrawSizes();
        } else {
            StoredRows.Estimate estimate = estimates.get(host);
            host.group().reportSizes(estimate == null ? null : estimate.databases());
        }
    }

    private void count(List<GroupHost> hosts) {
        long startNanos = nanoClock.getAsLong();
        try {
            countedWrites = stored.writes();
            TreeMap<GroupId, Long> counts = new TreeMap<>();
            Map<GroupHost, StoredRows.Estimate> found = new HashMap<>();
            for (GroupHost host : hosts) {
                int limit = Math.max(ROWS_MIN, ROWS_MAX / hosts.size());
                StoredRows.Estimate estimate = stored.whileOpen(
                        () -> stored.estimate(host.id(), limit, BYTES_MAX / hosts.size(), host.protocol()::sizeOf));
                counts.put(host.id(), estimate == null ? 0 : estimate.keys());
                if (estimate != null) {
                    found.put(host, estimate);
                }
            }
            keys = counts;
            estimates = found;
        } finally {
            long endNanos = nanoClock.getAsLong();
            nextCountNanos = endNanos + Math.min(PAUSE_FACTOR * (endNanos - startNanos), PAUSE_NANOS_MAX);
            isCounting = false;
        }
    }
}
