package io.murmur.leaderless.replica;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.HeadMarks;
import io.murmur.leaderless.rows.LocalCollection;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.ElementRule;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Decides whether a command may use a [LargeCollection] whose rows have not all arrived.
final class WholeWrites {
    /// The maximum number of rows per collection that are fetched from other replicas for one program, because they
    /// lack a deleted sum.
    private static final int LACKING_SUMS_MAX = 256;

    private final LargeCollection collection;
    private final LocalCollection local;
    private final int partition;
    private final ExecuteStep.Context context;

    /// The last head whose rows were found complete.
    private @Nullable StoredObject wholeHead;

    WholeWrites(LargeCollection collection, int partition, ExecuteStep.Context context) {
        this.collection = collection;
        this.local = collection.local();
        this.partition = partition;
        this.context = context;
    }

    /// Returns whether the tree may keep an earlier state while a write has arrived only in part. This requires R =
    /// 1, because only a command that needs no other replica can use the earlier state.
    boolean mayHideParts() {
        return collection.namespace().readQuorum() == 1
                && keepsWritesWhole()
                && !context.batch().hasRefusal(Refusal.BOOTSTRAPPING);
    }

    /// Returns whether this replica must not show a part of a write. This does not apply to sloppy quorums, which
    /// favour availability, or to a fallback node, which holds only some rows anyway. It also requires that all
    /// members support hidden writes, because an earlier release would never reveal the hidden elements.
    private boolean keepsWritesWhole() {
        return collection.isReplica()
                && !collection.namespace().sloppy()
                && context.batch().features().has(Feature.HIDDEN_WRITES)
                && context.rules().safeguards().has(Safeguard.HIDE_PARTIAL_WRITES);
    }

    /// Returns whether the rows may hold only a part of a write, as of the last [LargeCollection#prepareTree].
    boolean hasPartOfWrite() {
        return !local.awaited().isEmpty() && local.type() != null && keepsWritesWhole() && !awaitsOnlyLostRows();
    }

    /// Returns whether the writers of the awaited rows have lost their data, and all other replicas can be asked.
    boolean awaitsOnlyLostRows() {
        ClusterState cluster = context.batch().cluster();
        VersionVector awaited = local.awaited();
        List<ActorId> writers =
                IntStream.range(0, awaited.size()).mapToObj(awaited::actorAt).toList();
        return !writers.isEmpty()
                && writers.stream().allMatch(writer -> PurgeRule.hasEnded(writer, cluster))
                && cluster.replicasOf(partition).nodes().stream()
                        .allMatch(node -> cluster.isReachable(node)
                                || writers.stream().map(ActorId::node).anyMatch(node::equals));
    }

    /// Returns whether an effect of a program could replace a value that the program has not seen.
    boolean wouldReplaceHidden(Mutation effect) {
        return effect instanceof ElementRule change
                ? !(change instanceof AddToElement) && change.names().stream().anyMatch(local::isHidden)
                : effect.replacesKey() && hasPartOfWrite();
    }

    /// Returns the first rows that [lack a deleted sum][LargeCollection#lacksSum].
    List<Key> lackingSums() {
        return local.rowsLackingSums(LACKING_SUMS_MAX);
    }

    /// Returns those of the [#lackingSums] whose counts an effect of a program would replace.
    List<Key> lackingSumsReplacedBy(Mutation effect) {
        List<Key> rows = lackingSums();
        if (rows.isEmpty() || effect.replacesKey()) {
            return rows;
        }
        return effect instanceof ElementRule change && !effect.isIncrement()
                ? change.names().stream()
                        .map(name -> ElementRows.keyOf(collection.owner(), name))
                        .filter(rows::contains)
                        .toList()
                : List.of();
    }

    /// Returns whether the head knows of rows that have not arrived.
    @SuppressWarnings("ReferenceEquality") // Most reads of a batch find the same head.
    boolean awaitsRows() {
        if (!context.rules().safeguards().has(Safeguard.AWAIT_WHOLE_WRITES)) {
            return false;
        }
        StoredObject head = collection.head();
        if (head != wholeHead && collection.version().complete().dominates(HeadMarks.lastRowsOf(head))) {
            wholeHead = head;
        }
        return head != wholeHead;
    }
}
