package io.murmur.server.redis.cluster;

import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Finds the partitions that a client would miss because its slot map is outdated. Thread-safe.
///
/// A Redis Cluster client sends `SCAN` or `FLUSHALL` to each node that has slots in its map. Every Murmur node serves
/// every key, so other commands never cause a redirect that would make the client refresh its map. The client
/// therefore never contacts a node that has received its first slots since. The other nodes must cover those slots.
///
/// A client often reads the map on another connection or from another node. So this node has to infer the client's
/// map from the history of the connection:
///
/// | the connection | this node also covers |
/// |---|---|
/// | has read a map | the slots of nodes that had no slots in that map |
/// | has read no map, but another connection from its host has | the slots of nodes that had no slots in that map |
/// | was open while this node had other slots | those of the slots that moved to a node that had no slots then |
/// | has read no map, and this node has no slots | as in the row above, for all slots that this node has ever had |
/// | is older than a move of replicas | for an hour, all slots that this node has had since |
final class OldMaps {

    private static final int PAST_MAPS_MAX = 64;
    private static final int HOSTS_MAX = 4_096;
    private static final long SCAN_DURATION_MAX_NANOS = TimeUnit.HOURS.toNanos(1);

    /// Nodes that start together can reach each other within this time. Changes of the map during startup are
    /// ignored.
    private static final long STARTUP_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// If a host reads the map at least this long after it changed, the host is assumed to refresh its map regularly
    /// or to have restarted its programs.
    private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// Summarizes the past maps in which the same set of nodes had slots.
    ///
    /// @param localPartitions the partitions that this node had in any of those maps
    /// @param endedNanos the monotonic time at which the last of those maps was replaced
    private record PastMap(BitSet localPartitions, long endedNanos) {}

    private final LongSupplier nanoClock;
    private final SequencedMap<Set<NodeId>, PastMap> pastMaps = new LinkedHashMap<>();

    /// The connections that have read a map, by client host. Each list has the open connections and the connection
    /// that read a map last.
    private final SequencedMap<String, List<MapReader>> readersByHost = new LinkedHashMap<>();

    private ShownCluster current;
    private @Nullable Long openedNanos;
    /// The time at which replicas last moved, or null if they never did.
    private @Nullable Long movedNanos;
    /// The time at which slots were last assigned to other nodes.
    private long changedNanos;
    private boolean hasReachedAllNodes;

    OldMaps(ShownCluster initial, LongSupplier nanoClock) {
        this.current = initial;
        this.nanoClock = nanoClock;
        this.changedNanos = nanoClock.getAsLong();
        this.hasReachedAllNodes = initial.reachesAllNodes();
    }

    /// Records that the server has started to accept clients.
    synchronized void open() {
        openedNanos = nanoClock.getAsLong();
    }

    /// Records a new assignment of slots.
    synchronized void update(ShownCluster next) {
        long now = nanoClock.getAsLong();
        boolean isStarting = openedNanos == null || (!hasReachedAllNodes && now - openedNanos < STARTUP_NANOS);
        if (!isStarting && !next.hasSamePlacementAs(current)) {
            movedNanos = now;
        }
        if (!isStarting && !next.hasSameMastersAs(current)) {
            changedNanos = now;
            addPastMap(current.owners(), current.assignedPartitions(), now);
        }
        hasReachedAllNodes |= next.reachesAllNodes();
        current = next;
    }

    private void addPastMap(Set<NodeId> owners, BitSet localPartitions, long now) {
        // Removing and inserting again keeps the entries ordered by age, so that the oldest is evicted.
        PastMap earlier = pastMaps.remove(owners);
        if (earlier != null) {
            localPartitions.or(earlier.localPartitions());
        }
        pastMaps.put(owners, new PastMap(localPartitions, now));
        if (pastMaps.size() > PAST_MAPS_MAX) {
            pastMaps.pollFirstEntry();
        }
    }

    /// Records that a connection is sent the slot map.
    synchronized void recordMapRead(MapReader reader, ShownCluster map) {
        reader.recordReading(new MapReader.Reading(map.owners(), nanoClock.getAsLong()));
        List<MapReader> hostReaders = Objects.requireNonNullElseGet(readersByHost.remove(reader.host), ArrayList::new);
        hostReaders.removeIf(other -> other.isClosed() || other.equals(reader));
        hostReaders.add(reader);
        readersByHost.put(reader.host, hostReaders);
        if (readersByHost.size() > HOSTS_MAX) {
            readersByHost.pollFirstEntry();
        }
    }

    /// Returns the assignment for a command that lists or deletes keys, extended so that the client misses no key.
    /// Two nodes may then cover the same slot.
    synchronized ShownCluster forListing(MapReader reader) {
        BitSet missed = missedBy(reader);
        long mapReadNanos = mapReadNanos(reader);
        boolean hasMoved = movedNanos != null
                && movedNanos - mapReadNanos > 0
                && nanoClock.getAsLong() - movedNanos < SCAN_DURATION_MAX_NANOS;
        if (hasMoved) {
            pastMaps.values().stream()
                    .filter(map -> map.endedNanos() - mapReadNanos > 0)
                    .forEach(map -> missed.or(map.localPartitions()));
        }
        return current.covering(missed, hasMoved);
    }

    /// Returns the assignment for a command that counts keys. A count is wrong if two nodes cover the same slot, so
    /// this method adds fewer slots than [#forListing].
    synchronized ShownCluster forCounting(MapReader reader) {
        List<MapReader> hostReaders = readersByHost.getOrDefault(reader.host, List.of());
        boolean hostRefreshesMap =
                !hostReaders.isEmpty() && mapReadNanos(hostReaders.getLast()) - changedNanos >= REFRESH_NANOS;
        return hostRefreshesMap ? current : current.covering(missedBy(reader), false);
    }

    /// Returns the time at which the connection last read a map, or else the time at which it was opened.
    private static long mapReadNanos(MapReader reader) {
        MapReader.Reading reading = reader.reading();
        return reading == null ? reader.openedNanos : reading.sentNanos();
    }

    /// Returns the partitions whose keys this client would miss if this node covered only its own slots.
    private BitSet missedBy(MapReader reader) {
        MapReader.Reading reading = reader.reading();
        BitSet missed = reading == null ? missedByHost(reader.host) : current.assignedOutside(reading.owners());
        // A client contacts a node without slots only if it has an old map, but it is unknown which one.
        boolean hasUnknownOldMap =
                reading == null && current.assignedPartitions().isEmpty();
        pastMaps.forEach((owners, map) -> {
            if (hasUnknownOldMap || map.endedNanos() - mapReadNanos(reader) > 0) {
                // The partitions that this node had in that map, and that now belong to a node that had no slots in
                // it.
                BitSet movedAway = current.assignedOutside(owners);
                movedAway.and(map.localPartitions());
                missed.or(movedAway);
            }
        });
        return missed;
    }

    /// Returns the partitions that are missed with any map that a connection from this host has read.
    private BitSet missedByHost(String host) {
        List<MapReader> hostReaders = readersByHost.getOrDefault(host, List.of());
        Set<Set<NodeId>> ownerSets = new HashSet<>();
        for (MapReader reader : hostReaders) {
            if (!reader.isClosed() || reader.equals(hostReaders.getLast())) {
                ownerSets.add(Objects.requireNonNull(reader.reading()).owners());
            }
        }
        BitSet missed = new BitSet();
        ownerSets.stream()
                // A client whose map gives this node no slots would not have sent the command here.
                .filter(owners -> owners.contains(current.self().id()))
                .forEach(owners -> missed.or(current.assignedOutside(owners)));
        return missed;
    }
}
