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

/// Finds the partitions that a client would miss because its slot map is old. Thread-safe.
///
/// A Redis Cluster client sends `SCAN` or `FLUSHALL` to each node that has slots in its map. Every node serves every
/// key, so nothing else makes it read the map again, and it never asks a node that has got slots since. Other nodes
/// have to cover those slots. A client often reads the map on another connection, or at another node, so this node
/// goes by what it knows:
///
/// | the connection | this node also covers |
/// |---|---|
/// | has read a map | the slots of nodes that had none in that map |
/// | has read none, but another one from its host has | the same |
/// | was open while this node had other slots | those that went to a node that had none then |
/// | has read none, and this node has no slots | the same, for all slots that it has had |
/// | is older than a move of replicas | for an hour, all slots that this node has had since |
final class OldMaps {

    private static final int PAST_MAPS_MAX = 64;
    private static final int HOSTS_MAX = 4_096;
    private static final long SCANS_LAST_NANOS = TimeUnit.HOURS.toNanos(1);

    /// Nodes that start together see each other within this time.
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// A host that reads the map this long after it has changed does so regularly, or has restarted its programs.
    private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// The partitions that this node has had in maps with the same owners, and when the last of these maps ended.
    private record PastMap(BitSet own, long endedNanos) {}

    private final LongSupplier nanos;
    private final SequencedMap<Set<NodeId>, PastMap> past = new LinkedHashMap<>();

    /// For each host the open connections that have read a map, and the last one that did.
    private final SequencedMap<String, List<MapReader>> readers = new LinkedHashMap<>();

    private ShownCluster current;
    private @Nullable Long openedNanos;
    private @Nullable Long movedNanos;
    private long changedNanos;
    private boolean hasSeenAll;

    OldMaps(ShownCluster first, LongSupplier nanos) {
        this.current = first;
        this.nanos = nanos;
        this.changedNanos = nanos.getAsLong();
        this.hasSeenAll = first.reachesAll();
    }

    /// Clients can connect from now on.
    synchronized void open() {
        openedNanos = nanos.getAsLong();
    }

    /// Notes the next assignment of slots.
    synchronized void follow(ShownCluster next) {
        long now = nanos.getAsLong();
        boolean isStarting = openedNanos == null || (!hasSeenAll && now - openedNanos < START_NANOS);
        if (!isStarting && !next.hasPlacesOf(current)) {
            movedNanos = now;
        }
        if (!isStarting && !next.hasMastersOf(current)) {
            changedNanos = now;
            remember(current.owners(), current.assigned(), now);
        }
        hasSeenAll |= next.reachesAll();
        current = next;
    }

    private void remember(Set<NodeId> owners, BitSet own, long now) {
        PastMap earlier = past.remove(owners);
        if (earlier != null) {
            own.or(earlier.own());
        }
        past.put(owners, new PastMap(own, now));
        if (past.size() > PAST_MAPS_MAX) {
            past.pollFirstEntry();
        }
    }

    /// Notes that a connection is sent the map.
    synchronized void read(MapReader reader, ShownCluster map) {
        reader.read(new MapReader.Reading(map.owners(), nanos.getAsLong()));
        List<MapReader> ofHost = Objects.requireNonNullElseGet(readers.remove(reader.host), ArrayList::new);
        ofHost.removeIf(other -> other.isClosed() || other.equals(reader));
        ofHost.add(reader);
        readers.put(reader.host, ofHost);
        if (readers.size() > HOSTS_MAX) {
            readers.pollFirstEntry();
        }
    }

    /// The slots that a command must cover so that its client misses no key. Some may be covered by two nodes.
    synchronized ShownCluster toList(MapReader reader) {
        BitSet missed = missedBy(reader);
        long since = since(reader);
        boolean hasMoved =
                movedNanos != null && movedNanos - since > 0 && nanos.getAsLong() - movedNanos < SCANS_LAST_NANOS;
        if (hasMoved) {
            past.values().stream().filter(map -> map.endedNanos() - since > 0).forEach(map -> missed.or(map.own()));
        }
        return current.covering(missed, hasMoved);
    }

    /// The same for a count, which is wrong if two nodes cover a slot.
    synchronized ShownCluster toCount(MapReader reader) {
        List<MapReader> ofHost = readers.getOrDefault(reader.host, List.of());
        boolean refreshes = !ofHost.isEmpty() && since(ofHost.getLast()) - changedNanos >= REFRESH_NANOS;
        return refreshes ? current : current.covering(missedBy(reader), false);
    }

    private static long since(MapReader reader) {
        MapReader.Reading reading = reader.reading();
        return reading == null ? reader.openedNanos : reading.nanos();
    }

    private BitSet missedBy(MapReader reader) {
        MapReader.Reading reading = reader.reading();
        BitSet missed = reading == null ? missedByHost(reader.host) : current.assignedOutside(reading.owners());
        boolean isUnexpected = reading == null && current.assigned().isEmpty();
        past.forEach((owners, map) -> {
            if (isUnexpected || map.endedNanos() - since(reader) > 0) {
                BitSet lost = current.assignedOutside(owners);
                lost.and(map.own());
                missed.or(lost);
            }
        });
        return missed;
    }

    private BitSet missedByHost(String host) {
        List<MapReader> ofHost = readers.getOrDefault(host, List.of());
        Set<Set<NodeId>> maps = new HashSet<>();
        for (MapReader reader : ofHost) {
            if (!reader.isClosed() || reader.equals(ofHost.getLast())) {
                maps.add(Objects.requireNonNull(reader.reading()).owners());
            }
        }
        BitSet missed = new BitSet();
        maps.stream()
                .filter(owners -> owners.contains(current.self().id()))
                .forEach(owners -> missed.or(current.assignedOutside(owners)));
        return missed;
    }
}
