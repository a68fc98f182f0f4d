package io.murmur.leaderless.antientropy.link;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Tracks the partitions in which one linked cluster lacks writes of this node, and announces them to its gateways.
/// Mutable, owned by one [LinkMachine].
///
/// A partition is in at most one pending announcement. Writes that happen meanwhile wait for the next one, so a
/// busy link gets large batches. Announcing the partition again at once does not shorten the lag, and it slows down
/// the catch-up after a network partition.
final class Announcements {

    /// The maximum number of partitions in one announcement. A long backlog is thus split into concurrent pulls.
    static final int PARTITIONS_MAX = 32;

    /// The maximum number of pending announcements to one node. A higher limit delivers writes sooner, but costs
    /// more bytes.
    private static final int PENDING_MAX = 6;

    /// The minimum time between pending announcements to one node, unless enough partitions wait to fill one.
    /// Without this pause, a few writes would reach `PENDING_MAX` at once, and later writes would wait for a whole
    /// pull.
    private static final long SPACING_MILLIS = 25;

    /// @param sinceMillis the time of the oldest write in each announced partition
    private record Pending(NodeId to, SortedMap<Integer, Long> sinceMillis, Now sent) {
        boolean isOlderThan(long millis, Now now) {
            return now.hasReached(sent.nanosAfterMillis(millis));
        }
    }

    private final Correlations ids;
    private final long resendMillis;

    /// The time of the oldest unannounced write in each partition.
    private final SortedMap<Integer, Long> unannounced = new TreeMap<>();

    private final SortedMap<Long, Pending> pending = new TreeMap<>();

    /// The partitions that are pending, or that pause after a failed pull.
    private final BitSet blocked = new BitSet();

    private final BitSet paused = new BitSet();
    private long pauseEndNanos;

    Announcements(Correlations ids, long resendMillis) {
        this.ids = ids;
        this.resendMillis = resendMillis;
    }

    void add(int partition, long sinceMillis) {
        unannounced.merge(partition, sinceMillis, Math::min);
    }

    void send(LinkedCluster link, Now now, Outputs<?> out) {
        if (link.downSinceMillis() != LinkedCluster.UP) {
            return;
        }
        Map<NodeId, List<Integer>> due = new TreeMap<>();
        // The oldest go first, so that busy partitions cannot starve the others.
        unannounced.entrySet().stream()
                .filter(entry -> !blocked.get(entry.getKey()))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .forEach(partition -> {
                    NodeId gateway = link.gatewayOf(partition);
                    if (gateway != null) {
                        due.computeIfAbsent(gateway, _ -> new ArrayList<>()).add(partition);
                    }
                });
        due.forEach((gateway, partitions) -> {
            List<Pending> running = pending.values().stream()
                    .filter(sent -> sent.to().equals(gateway))
                    .toList();
            boolean isEarly = running.stream().anyMatch(earlier -> !earlier.isOlderThan(SPACING_MILLIS, now));
            int free = isEarly && partitions.size() < PARTITIONS_MAX ? 0 : PENDING_MAX - running.size();
            for (int from = 0; from < partitions.size() && free > 0; from += PARTITIONS_MAX, free--) {
                announce(
                        gateway,
                        partitions.subList(from, Math.min(partitions.size(), from + PARTITIONS_MAX)),
                        now,
                        out);
            }
        });
    }

    private void announce(NodeId gateway, List<Integer> partitions, Now now, Outputs<?> out) {
        SortedMap<Integer, Long> sinceMillis = new TreeMap<>();
        for (int partition : partitions) {
            sinceMillis.put(partition, unannounced.remove(partition));
            blocked.set(partition);
        }
        transmit(ids.next(), gateway, sinceMillis, now, out);
    }

    private void transmit(long id, NodeId to, SortedMap<Integer, Long> sinceMillis, Now now, Outputs<?> out) {
        pending.put(id, new Pending(to, sinceMillis, now));
        out.send(to, new SyncMessage.Unpushed(id, List.copyOf(sinceMillis.keySet())));
    }

    /// Resends announcements, and takes back those whose receiver is no longer the gateway.
    void tick(LinkedCluster link, ClusterState cluster, Now now, Outputs<?> out) {
        if (now.hasReached(pauseEndNanos)) {
            blocked.andNot(paused);
            paused.clear();
        }
        for (long id : List.copyOf(pending.keySet())) {
            Pending sent = Objects.requireNonNull(pending.get(id));
            if (!sent.sinceMillis().keySet().stream()
                    .allMatch(partition -> sent.to().equals(link.gatewayOf(partition)))) {
                pending.remove(id);
                sent.sinceMillis().forEach(this::add);
                sent.sinceMillis().keySet().forEach(blocked::clear);
            } else if (sent.isOlderThan(resendMillis, now)) {
                transmit(id, sent.to(), sent.sinceMillis(), now, out);
            }
        }
        unannounced.keySet().removeIf(partition -> !cluster.isReplica(partition));
        send(link, now, out);
    }

    List<Integer> onEnded(SyncMessage.PullEnded ended, Now now) {
        Pending sent = pending.remove(ended.correlation());
        if (sent == null) {
            return List.of();
        }
        sent.sinceMillis().forEach((partition, sinceMillis) -> {
            if (ended.failed().contains(partition)) {
                add(partition, sinceMillis);
                pauseEndNanos = paused.isEmpty() ? now.nanosAfterMillis(resendMillis / 4) : pauseEndNanos;
                paused.set(partition);
            } else {
                blocked.clear(partition);
            }
        });
        return sent.sinceMillis().keySet().stream()
                .filter(partition -> !ended.failed().contains(partition))
                .toList();
    }

    /// Returns the age of the oldest write that the linked cluster may lack, or 0 if it has all.
    long behindMillis(Now now) {
        long oldest = Stream.concat(
                        unannounced.values().stream(),
                        pending.values().stream().flatMap(sent -> sent.sinceMillis().values().stream()))
                .min(Comparator.naturalOrder())
                .orElse(now.wallMillis());
        return Math.max(0, now.wallMillis() - oldest);
    }
}
