package io.murmur.leaderless.antientropy;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.rows.HeadMarks;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// What a gateway remembers of the unfinished [Spool]s of one link. It outlasts a pull, so that a transfer continues
/// after a cut. It is not persistent: after a restart, the pages are fetched again. Mutable.
public final class LinkSpools {

    /// A gateway forgets a spool well before the replicas discard it.
    private static final long IDLE_MILLIS_MAX = Spool.IDLE_MILLIS_MAX / 2;

    /// Spools are numbered by the wall clock, with this many bits below the millisecond.
    private static final int NUMBER_SHIFT = 12;

    /// The summary of the pages in one spool.
    static final class Open {
        final Spool.Id id;
        int pages;
        long changedMillis;

        /// The live events in the pages.
        final PartitionClock dots = new PartitionClock();

        /// Covers these events, and all that they have superseded.
        VersionVector context = VersionVector.EMPTY;

        /// The last row of each writer that the heads announce.
        VersionVector announced = VersionVector.EMPTY;

        /// The wall time since which the peer itself lacks announced rows, and these rows.
        long lackingSinceMillis;

        VersionVector lacking = VersionVector.EMPTY;

        private VersionVector headContext = VersionVector.EMPTY;

        private Open(Spool.Id id) {
            this.id = id;
        }

        /// @param group a head and its rows
        void add(List<KeyedObject> group) {
            StoredObject head = group.getFirst().object();
            VersionVector marks = HeadMarks.lastRowsOf(head);
            announced = head.context().dominates(headContext) ? marks : announced.merge(marks);
            headContext = headContext.merge(head.context());
            for (KeyedObject fetched : group) {
                context = context.merge(fetched.object().context());
            }
            dots.addAll(group.stream()
                    .flatMap(fetched -> fetched.object().siblings().stream())
                    .map(Sibling::dot)
                    .toList());
        }
    }

    private final ClusterId source;
    private final TreeMap<Integer, TreeMap<Key, Open>> byPartition = new TreeMap<>();

    /// The pull that has begun last, by partition. Only that one may use the partition's spools.
    private final TreeMap<Integer, Long> pulls = new TreeMap<>();

    private long lastPull;
    private long lastNumber;

    /// @param source the linked cluster
    public LinkSpools(ClusterId source) {
        this.source = source;
    }

    /// Returns the part of one pull from the linked cluster.
    public Spooler newSpooler(ClusterState cluster) {
        return new Spooler(this, ++lastPull, cluster);
    }

    /// Returns the spools of a partition, which the caller may modify.
    NavigableMap<Key, Open> of(int partition) {
        return byPartition.computeIfAbsent(partition, _ -> new TreeMap<>());
    }

    Open open(NodeId gateway, Now now) {
        lastNumber = Math.max(lastNumber + 1, now.wallMillis() << NUMBER_SHIFT);
        return new Open(new Spool.Id(source.high(), source.low(), gateway, lastNumber));
    }

    boolean isUsedBy(long pull, int partition) {
        return pulls.getOrDefault(partition, 0L) == pull;
    }

    /// Gives the spools of a partition to a pull, except for those that have been idle for too long.
    void handOver(long pull, int partition, Now now) {
        pulls.put(partition, pull);
        of(partition).values().removeIf(spool -> now.wallMillis() - spool.changedMillis > IDLE_MILLIS_MAX);
    }
}
