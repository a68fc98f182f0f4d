package io.murmur.leaderless.antientropy.answer;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.LaneState;
import io.murmur.leaderless.replica.ReplicaState;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Answers a [Survey], which is a query for the clocks and Merkle trees that a lane holds in memory. Stateless.
///
/// It may be called only between two batches, when the state is durable and matches the table. Otherwise a clock
/// could cover an event whose row does not exist yet, and other nodes would conclude that the event was superseded.
public final class LaneSurveyor {

    /// Maximum number of ranges of events to look up in a survey.
    private static final int LOOKUPS_MAX = 256;

    private final DotTable dots;
    private final RowSums rowSums;
    private final RowStore store;
    private final Function<Key, RowLimits> limits;
    private final Safeguards safeguards;

    /// Finds live events in the dot index of the table.
    @FunctionalInterface
    public interface DotTable {

        /// Returns the live events of `actor` with counters from `from` to `to`, both inclusive, sorted.
        ///
        /// @param max the maximum number of events
        /// @return null if the index cannot be read
        @Nullable
        List<SurveyAnswer.LiveDot> liveDots(int partition, ActorId actor, long from, long to, int max);
    }

    /// Computes sums of segments from the table.
    @FunctionalInterface
    public interface RowSums {

        /// Returns the sum that the tree should have for a segment, or null if the index cannot be read.
        @Nullable
        Long sumOf(int partition, int segment);
    }

    /// Creates the surveyor of a lane without large collections.
    public LaneSurveyor(DotTable dots, RowSums rowSums, Safeguards safeguards) {
        this(dots, rowSums, RowStore.EMPTY, _ -> RowLimits.DEFAULT, safeguards);
    }

    /// @param limits returns the limits for sending a large collection
    public LaneSurveyor(
            DotTable dots, RowSums rowSums, RowStore store, Function<Key, RowLimits> limits, Safeguards safeguards) {
        this.store = store;
        this.limits = limits;
        this.safeguards = safeguards;
        this.dots = dots;
        this.rowSums = rowSums;
    }

    /// Returns the result of `survey` for the current state of `lane`.
    ///
    /// @param cluster the current state of the cluster
    public SurveyAnswer answer(LaneState lane, Survey survey, ClusterState cluster) {
        return switch (survey) {
            case Survey.OfPartitions(var partitions) -> partitionItems(lane, partitions, cluster);
            case Survey.OfSegments(var partitions) -> new SurveyAnswer.OfItems(segmentItems(lane, partitions), 0);
            case Survey.OfInspection(var partition, var segment) ->
                new SurveyAnswer.OfInspection(
                        segmentItems(lane, List.of(partition)), checkSegment(lane, partition, segment));
            case Survey.OfClocks(var partitions) -> new SurveyAnswer.OfClocks(clocks(lane, partitions, cluster));
            case Survey.OfOperations(var partitions) -> operations(lane, partitions);
            case Survey.OfMissing missing -> missing(lane, missing, cluster);
        };
    }

    private SurveyAnswer.Fit checkSegment(LaneState lane, int partition, int segment) {
        ReplicaState replica = lane.replica(partition);
        if (replica == null) {
            return SurveyAnswer.Fit.FITS;
        }
        Long sum = rowSums.sumOf(partition, segment);
        if (sum == null) {
            return SurveyAnswer.Fit.UNREADABLE;
        }
        return sum == replica.tree().segment(segment) ? SurveyAnswer.Fit.FITS : SurveyAnswer.Fit.DIFFERS;
    }

    private static SurveyAnswer partitionItems(LaneState lane, List<Integer> partitions, ClusterState cluster) {
        ItemList items = new ItemList();
        long applied = 0;
        for (ReplicaState replica : replicas(lane, partitions)) {
            long epoch = cluster.epochOf(replica.partition());
            items.add(Items.ofPartition(
                    replica.partition(),
                    epoch,
                    replica.clockDigest(),
                    replica.tree().root()));
            applied += replica.clock().size();
        }
        return new SurveyAnswer.OfItems(items, applied);
    }

    private static List<ReplicaState> replicas(LaneState lane, List<Integer> partitions) {
        List<ReplicaState> replicas = new ArrayList<>(partitions.size());
        for (Integer partition : partitions) {
            ReplicaState replica = lane.replica(partition);
            if (replica != null) {
                replicas.add(replica);
            }
        }
        return replicas;
    }

    private static ItemList segmentItems(LaneState lane, List<Integer> partitions) {
        ItemList items = new ItemList();
        for (ReplicaState replica : replicas(lane, partitions)) {
            for (int segment = 0; segment < MerkleTree.SEGMENTS; segment++) {
                long sum = replica.tree().segment(segment);
                if (sum != 0) {
                    items.add(Items.ofSegment(replica.partition(), segment, sum));
                }
            }
        }
        return items;
    }

    private static List<ReplicaClock> clocks(LaneState lane, List<Integer> partitions, ClusterState cluster) {
        List<ReplicaClock> clocks = new ArrayList<>(partitions.size());
        for (ReplicaState replica : replicas(lane, partitions)) {
            clocks.add(new ReplicaClock(
                    replica.partition(),
                    cluster.epochOf(replica.partition()),
                    replica.tree().root(),
                    replica.purgeEpoch(),
                    replica.clock().copy()));
        }
        return clocks;
    }

    private static SurveyAnswer operations(LaneState lane, List<Integer> partitions) {
        SortedMap<Integer, OperationBounds> bounds = new TreeMap<>();
        replicas(lane, partitions).forEach(replica -> bounds.put(replica.partition(), replica.operationBounds()));
        return new SurveyAnswer.OfOperations(bounds);
    }

    private SurveyAnswer missing(LaneState lane, Survey.OfMissing survey, ClusterState cluster) {
        List<SurveyAnswer.Missing> replicas = new ArrayList<>();
        LookupBudget budget = new LookupBudget(survey.dotsMax());
        var rows = new MissingRows(store, limits, (long) survey.dotsMax() * Responder.ASSUMED_OBJECT_BYTES);
        for (ReplicaClock requesterClock : survey.known()) {
            ReplicaState replica = lane.replica(requesterClock.partition());
            boolean isSource =
                    (cluster.isReplica(requesterClock.partition()) || !safeguards.has(Safeguard.FETCH_FROM_REPLICAS))
                            && cluster.epochOf(requesterClock.partition()) == requesterClock.epoch();
            if (budget.hasRemaining() && rows.hasRoom() && replica != null && isSource) {
                SurveyAnswer.Missing missing = missing(replica, requesterClock.clock(), budget);
                if (missing != null) {
                    replicas.add(rows.addTo(missing, requesterClock.clock()));
                }
            }
        }
        return new SurveyAnswer.OfMissing(replicas);
    }

    /// The number of live events and of range lookups that a survey may still use.
    private static final class LookupBudget {
        private int dots;
        private int lookups = LOOKUPS_MAX;

        LookupBudget(int dots) {
            this.dots = dots;
        }

        boolean hasRemaining() {
            return dots > 0 && lookups > 0;
        }

        void consume(int found) {
            dots -= found;
            lookups--;
        }
    }

    private SurveyAnswer.@Nullable Missing missing(
            ReplicaState replica, PartitionClock requesterClock, LookupBudget budget) {
        PartitionClock missingDots = replica.clock().minus(requesterClock);
        PartitionClock lookedUp = new PartitionClock();
        List<SurveyAnswer.LiveDot> liveDots = new ArrayList<>();
        for (Map.Entry<ActorId, IntervalSet> entry : missingDots.byActor().entrySet()) {
            ActorId actor = entry.getKey();
            IntervalSet counters = entry.getValue();
            for (int i = 0; i < counters.intervalCount() && budget.hasRemaining(); i++) {
                long from = counters.from(i);
                long to = counters.to(i);
                List<SurveyAnswer.LiveDot> found = dots.liveDots(replica.partition(), actor, from, to, budget.dots);
                if (found == null) {
                    return lookedUp.isEmpty() ? null : partialResult(replica, requesterClock, lookedUp, liveDots);
                }
                budget.consume(found.size());
                liveDots.addAll(found);
                // If the budget ran out, the range may have more events. It then counts only up to the last event
                // found.
                lookedUp.addRange(
                        actor,
                        from,
                        budget.dots > 0 ? to : found.getLast().dot().counter());
            }
        }
        return new SurveyAnswer.Missing(
                replica.partition(),
                replica.tree().root(),
                liveDots,
                lookedUp,
                replica.clock().coversAll(requesterClock),
                lookedUp.equals(missingDots));
    }

    /// Returns a partial result after a read of the index has failed.
    private static SurveyAnswer.Missing partialResult(
            ReplicaState replica,
            PartitionClock requesterClock,
            PartitionClock lookedUp,
            List<SurveyAnswer.LiveDot> liveDots) {
        boolean coversKnown = replica.clock().coversAll(requesterClock);
        return new SurveyAnswer.Missing(
                replica.partition(), replica.tree().root(), liveDots, lookedUp, coversKnown, false);
    }
}
