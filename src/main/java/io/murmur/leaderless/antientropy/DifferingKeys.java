package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.answer.Items;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds the keys in which this node and its peer differ, one batch at a time, for a [KeySweep].
///
/// It compares the Merkle tree segments of some partitions once. It then lists the keys of some differing segments,
/// first on this node and then on the peer. No segment is listed twice, however much the clients write.
final class DifferingKeys {

    /// The number of partitions compared at once. It is small enough that their segments always fit into a plain
    /// list.
    private static final int PARTITIONS_MAX = 16;

    private static final int SEGMENTS_MAX = 256;
    private static final int FIRST_SEGMENTS = 8;

    /// The number of keys that a list should have. Large partitions therefore list fewer segments at a time.
    private static final int LISTED_KEYS = 4_096;

    /// The differing keys of some segments of one partition.
    ///
    /// @param held the keys that this node holds
    /// @param lacking the keys that only the peer holds
    record Batch(int partition, List<Key> held, List<Key> lacking) {}

    private final ExchangePhase.Context context;
    private final ArrayDeque<Integer> remainingPartitions;
    private final ArrayDeque<Scope.Segment> remainingSegments = new ArrayDeque<>();
    private @Nullable Comparison comparison;
    private List<Scope.Segment> segments = List.of();
    private int segmentsMax;
    private @Nullable List<ListedKey> localKeys;

    DifferingKeys(ExchangePhase.Context context, Collection<Integer> partitions) {
        this.context = context;
        this.remainingPartitions = new ArrayDeque<>(partitions);
    }

    /// Returns whether there may be another batch.
    boolean hasNext() {
        return !remainingSegments.isEmpty() || !remainingPartitions.isEmpty();
    }

    /// Starts the search for the next batch, which [#onReply] returns.
    void requestNext(Now now, Outputs<ExchangeNotice> out) {
        if (remainingSegments.isEmpty()) {
            List<Integer> partitions = new ArrayList<>();
            while (partitions.size() < PARTITIONS_MAX && !remainingPartitions.isEmpty()) {
                partitions.add(remainingPartitions.remove());
            }
            comparison = new Comparison(context, new Scope.Segments(partitions), new Scope.Segments(partitions));
            comparison.begin(now, out);
            return;
        }
        int partition = remainingSegments.getFirst().partition();
        if (segments.isEmpty() || segments.getFirst().partition() != partition) {
            segmentsMax = FIRST_SEGMENTS;
        }
        segments = new ArrayList<>();
        while (segments.size() < segmentsMax
                && !remainingSegments.isEmpty()
                && remainingSegments.getFirst().partition() == partition) {
            segments.add(remainingSegments.remove());
        }
        list(context.self(), now, out);
    }

    private void list(NodeId node, Now now, Outputs<ExchangeNotice> out) {
        context.requests()
                .send(node, new SyncRequest.ListKeys(context.requests().nextCorrelation(), segments), now, out);
    }

    /// Returns the next batch, which may be empty, or null if further replies are needed.
    @Nullable
    Batch onReply(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (comparison != null) {
            return onCompared(comparison, reply, now, out);
        }
        if (!(reply instanceof SyncReply.KeysListed(_, var keys))) {
            context.requests().failOnUnexpectedReply(reply);
            return null;
        }
        if (localKeys == null) {
            localKeys = keys;
            list(context.peer(), now, out);
            return null;
        }
        int listed = Math.max(1, Math.max(localKeys.size(), keys.size()));
        segmentsMax = Math.clamp((long) segments.size() * LISTED_KEYS / listed, 1, SEGMENTS_MAX);
        Batch batch = difference(localKeys, keys);
        localKeys = null;
        return batch;
    }

    private @Nullable Batch onCompared(Comparison running, SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        running.onReply(reply, now, out);
        if (running.isTooLarge()) {
            context.requests().fail("too many segments differ to be listed");
        } else if (running.isDone()) {
            comparison = null;
            remainingSegments.addAll(Items.segmentsOf(running.difference()));
            return new Batch(0, List.of(), List.of());
        }
        return null;
    }

    private Batch difference(List<ListedKey> local, List<ListedKey> peers) {
        TreeMap<Key, ListedKey> held = new TreeMap<>();
        local.forEach(key -> held.put(key.key(), key));
        List<Key> lacking = new ArrayList<>();
        for (ListedKey key : peers) {
            if (!held.remove(key.key(), key) && !held.containsKey(key.key())) {
                lacking.add(key.key());
            }
        }
        return new Batch(segments.getFirst().partition(), List.copyOf(held.keySet()), lacking);
    }
}
