package io.murmur.leaderless.antientropy;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.PurgeRule;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Keeps the large collections that one pull fetches over a link in [Spool]s, until no announced row is missing. The
/// link can end at any page, and the cluster could not complete a write of which it had merged only a part. Mutable.
///
/// A spool is *whole* when a page completes its partition, and the peer's clock and the local one together have no gap
/// up to the rows that the head announces. Each event up to there is then in the spool or in the replica, or is
/// superseded by one that is. Without a gap, the peer cannot itself hold only a part of a write.
public final class Spooler {

    /// How often a pull asks again for the events that the peer lacks. Most are only still in flight.
    private static final int REPEATS_MAX = 3;

    /// How long the peer may lack the events of a writer that is gone, before they count as lost.
    static final long LOST_AFTER_MILLIS = 10_000;

    private final LinkSpools spools;
    private final long pull;
    private final ClusterState cluster;

    /// The heads and rows of the current page, by partition and key.
    private final TreeMap<Integer, Map<Key, RowDelta>> arrived = new TreeMap<>();

    /// The events that this node has in the completed partitions.
    private final TreeMap<Integer, PartitionClock> completed = new TreeMap<>();

    private final TreeMap<Integer, Integer> repeats = new TreeMap<>();

    Spooler(LinkSpools spools, long pull, ClusterState cluster) {
        this.pull = pull;
        this.spools = spools;
        this.cluster = cluster;
    }

    /// Returns the events that earlier pulls have left in the spools of a partition.
    PartitionClock resume(int partition, Now now) {
        spools.handOver(pull, partition, now);
        PartitionClock dots = new PartitionClock();
        spools.of(partition).values().forEach(spool -> dots.addAll(spool.dots));
        return dots;
    }

    /// Takes an object, or a head and its rows. Returns false if it belongs to no large collection.
    boolean takes(List<KeyedObject> group, FetchedObjects stores, Now now) {
        KeyedObject head = group.getFirst();
        NavigableMap<Key, LinkSpools.Open> open = spools.of(head.partition());
        if (group.size() == 1 && !head.object().hasRows() && !open.containsKey(head.key())) {
            return false;
        }

        // After a refused page, this pull cannot make the collection whole.
        if (!stores.refusedCollections().contains(head.key()) && spools.isUsedBy(pull, head.partition())) {
            open.computeIfAbsent(head.key(), _ -> spools.open(cluster.self(), now))
                    .add(group);
            Map<Key, StoredObject> rows = new LinkedHashMap<>();
            group.subList(1, group.size()).forEach(row -> rows.put(row.key(), row.object()));
            arrived.computeIfAbsent(head.partition(), _ -> new LinkedHashMap<>())
                    .put(head.key(), new RowDelta(head.object(), rows));
        }
        return true;
    }

    /// Sends what a page has brought for one partition to the replica, and ends the spools that are whole.
    ///
    /// @param local the local replica's clock
    /// @param known that clock, and the events that the peer has looked up
    /// @return false if the pull waits for further rows of the partition
    boolean store(
            SyncReply.Looked looked,
            ReplicaClock local,
            PartitionClock known,
            FetchedObjects stores,
            Now now,
            Outputs<?> out) {
        int partition = looked.partition();
        // A stalled pull has been overtaken, and cannot tell what has become of the events that it has spooled.
        if (!spools.isUsedBy(pull, partition)) {
            stores.markIncomplete(partition);
            return true;
        }

        NavigableMap<Key, LinkSpools.Open> open = spools.of(partition);
        stores.refusedCollections().forEach(open::remove);
        Map<Key, RowDelta> pages = arrived.getOrDefault(partition, Collections.emptyMap());
        arrived.remove(partition);
        if (looked.complete()) {
            completed.put(partition, known);
        }
        if (open.isEmpty()) {
            return true;
        }

        VersionVector gapless = known.withoutGaps();
        for (Key key : List.copyOf(looked.complete() ? open.keySet() : pages.keySet())) {
            LinkSpools.Open spool = open.get(key);
            boolean isWhole = spool != null && looked.complete() && isWhole(spool, local.clock(), gapless, now);
            if (spool != null && (isWhole || pages.containsKey(key))) {
                RowDelta page = pages.getOrDefault(key, new RowDelta(StoredObject.ABSENT, Collections.emptyMap()));
                VersionVector reached = isWhole ? gapless.intersect(spool.context) : VersionVector.EMPTY;
                var numbered =
                        new RowDelta(page.head(), page.rows(), List.of(), VersionVector.EMPTY, reached, !isWhole);
                spool.changedMillis = now.wallMillis();
                stores.spool(new FetchedObjects.SpoolPage(key, spool.id, spool.pages++, numbered), local, now, out);
            }
            if (isWhole) {
                open.remove(key);
            }
        }
        return open.isEmpty();
    }

    private boolean isWhole(LinkSpools.Open spool, PartitionClock local, VersionVector gapless, Now now) {
        VersionVector lacking = VersionVector.EMPTY;
        boolean mayArrive = false;
        for (int i = 0; i < spool.announced.size(); i++) {
            ActorId writer = spool.announced.actorAt(i);
            long lastRow = spool.announced.counterAt(i);
            // The mark follows the last row. If the replica has it already, the spool announces nothing new.
            if (gapless.counterOf(writer) < lastRow && !local.covers(new Dot(writer, lastRow + 1))) {
                lacking = lacking.raisedTo(writer, gapless.counterOf(writer) + 1);
                mayArrive |= !isGone(writer);
            }
        }
        if (!lacking.equals(spool.lacking)) {
            spool.lacking = lacking;
            spool.lackingSinceMillis = now.wallMillis();
        }
        return lacking.isEmpty() || (!mayArrive && now.wallMillis() - spool.lackingSinceMillis >= LOST_AFTER_MILLIS);
    }

    private boolean isGone(ActorId writer) {
        return PurgeRule.hasEnded(writer, cluster)
                || (!cluster.members().contains(writer.node())
                        && cluster.linked().clusterOf(writer.node()) == null);
    }

    /// Returns whether to request a completed partition again, because some of its spools are not whole.
    boolean asksAgain(int partition) {
        return repeats.merge(partition, 1, Integer::sum) <= REPEATS_MAX;
    }

    /// Returns `dots` without those that may belong to an unfinished spool, which the replica must not adopt.
    PartitionClock withoutSpooled(int partition, PartitionClock dots) {
        PartitionClock spooled = new PartitionClock();
        for (LinkSpools.Open spool : spools.of(partition).values()) {
            for (int i = 0; i < spool.context.size(); i++) {
                spooled.addRange(spool.context.actorAt(i), 1, spool.context.counterAt(i));
            }
        }
        return spooled.isEmpty() ? dots : dots.minus(spooled);
    }

    /// Returns whether the comparison of keys must skip an object. It fetches heads and rows one by one, so it leaves
    /// their new events to the next pull.
    boolean isNewPart(KeyedObject fetched) {
        PartitionClock known = completed.get(fetched.partition());
        return (fetched.key().isElementRow() || fetched.object().hasRows())
                && (known == null
                        || !fetched.object().siblings().stream().allMatch(event -> known.covers(event.dot())));
    }
}
