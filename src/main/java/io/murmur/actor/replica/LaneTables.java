package io.murmur.actor.replica;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.answer.Holdings;
import io.murmur.leaderless.antientropy.answer.LaneSurveyor;
import io.murmur.leaderless.antientropy.answer.Survey;
import io.murmur.leaderless.antientropy.answer.SurveyAnswer;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.LaneState;
import io.murmur.leaderless.replica.ReplicaState;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Safeguards;
import io.murmur.storage.ObjectTable;
import io.murmur.storage.failure.Remedy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Performs a lane's table reads other than loading objects. It lists live events, and reads the rows from which a
/// Merkle tree is rebuilt. Each lane has its own instance. Reads may block.
final class LaneTables {

    private static final Logger LOG = LoggerFactory.getLogger(LaneTables.class);

    private final ObjectTable table;
    private final Holdings rows;
    private final ReplicaStatistics statistics;
    private final LaneSurveyor surveyor;
    private final Supplier<ClusterState> cluster;

    LaneTables(ReplicaDependencies dependencies, RowStore store, NamespaceSource namespaces) {
        this.table = dependencies.dataDirectory().objects();
        this.rows = new TableHoldings(table.uncached());
        this.statistics = dependencies.statistics();
        this.cluster = dependencies.cluster();
        this.surveyor = new LaneSurveyor(
                this::liveDots,
                this::segmentSumOf,
                store,
                key -> dependencies
                        .limits()
                        .rows()
                        .forTransfer(namespaces.of(key), dependencies.features().has(Feature.HIDDEN_WRITES)),
                Safeguards.ALL);
    }

    void answer(LaneState state, Survey survey, Consumer<SurveyAnswer> answer) {
        answer.accept(surveyor.answer(state, survey, cluster.get()));
    }

    /// Returns at most `max` events of `actor` in a range of counters that still have a row, or null if the index
    /// is damaged.
    private @Nullable List<SurveyAnswer.LiveDot> liveDots(int partition, ActorId actor, long from, long to, int max) {
        try {
            List<SurveyAnswer.LiveDot> liveDots = new ArrayList<>();
            table.dots(partition, actor, from, to, max)
                    .forEach((counter, key) -> liveDots.add(new SurveyAnswer.LiveDot(new Dot(actor, counter), key)));
            return liveDots;
        } catch (IOException corrupt) {
            statistics.damaged();
            LOG.error(
                    "The event index of partition {} is damaged: {}. While the other nodes hold the data, {}",
                    partition,
                    corrupt.getMessage(),
                    Remedy.REFILL);
            return null;
        }
    }

    /// Returns the correction that makes a tree segment match the table. The result is empty if the segment already
    /// matches, or if its rows cannot be read.
    Optional<ReplicaEvent.TreeCorrected> correctionOf(LaneState state, int partition, int segment) {
        ReplicaState replica = state.replica(partition);
        Long sum = segmentSumOf(partition, segment);
        if (replica == null || sum == null) {
            return Optional.empty();
        }
        // A segment's hash is the sum of the digests of its rows, so adding the difference corrects it.
        long correction = sum - replica.tree().segment(segment);
        return correction == 0
                ? Optional.empty()
                : Optional.of(new ReplicaEvent.TreeCorrected(partition, segment, correction));
    }

    private @Nullable Long segmentSumOf(int partition, int segment) {
        Holdings.StoredSegment segmentRows = rows.segment(partition, segment);
        return segmentRows.isComplete() ? segmentRows.sum() : null;
    }

    /// Builds the Merkle trees of replicas whose journal was written by a version without trees.
    void buildMissingTrees(LaneState state) {
        for (ReplicaState replica : state.replicas()) {
            if (!replica.isTreeComplete()) {
                replica.replaceTree(buildTree(replica.partition()));
            }
        }
    }

    private MerkleTree buildTree(int partition) {
        MerkleTree tree = new MerkleTree();
        try {
            table.scan(partition, 0, (key, row) -> {
                // The tree is empty, so the key's previous digest is 0.
                tree.change(key.hash(), 0, IndexRow.decode(row).digest().content());
                return true;
            });
        } catch (IOException | MalformedBytes corrupt) {
            statistics.damaged();
            LOG.error("The index of partition {} is damaged: {}", partition, corrupt.getMessage());
        }
        return tree;
    }
}
