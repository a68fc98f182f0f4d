package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.answer.Items;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.audit.AuditReport.DifferingKey;
import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The last phase of an audit. It finds the keys that differ between replicas, for a few partitions at a time.
///
/// Steps:
/// 1. List the Merkle tree segments, wait, and list them again. Keep the segments that still differ in the same way.
/// 2. List the keys of these segments, wait, and list them again. Report the keys that still differ in the same way.
/// 3. Continue with the next partitions.
///
/// A difference that changes between the two listings is caused by a write in flight.
final class DifferingKeySearch implements AuditPhase {

    /// The number of partitions whose segments always fit into one list.
    private static final int PARTITIONS_AT_ONCE = 8;

    private enum Phase {
        SEGMENTS,
        SEGMENTS_SETTLING,
        SEGMENTS_AGAIN,
        KEYS,
        KEYS_SETTLING,
        KEYS_AGAIN,
        DONE
    }

    private final Context context;
    private final ArrayDeque<AuditFindings.PartitionFindings> remaining = new ArrayDeque<>();
    private final SortedMap<Integer, AuditFindings.PartitionFindings> batch = new TreeMap<>();
    private final SortedSet<NodeId> waitingFor = new TreeSet<>();
    private AnswersByNode<Place<Integer>> segments = new AnswersByNode<>();
    private AnswersByNode<Place<Integer>> segmentsBefore = new AnswersByNode<>();
    private AnswersByNode<Place<Key>> keys = new AnswersByNode<>();
    private AnswersByNode<Place<Key>> keysBefore = new AnswersByNode<>();
    private SortedSet<Place<Integer>> lasting = new TreeSet<>();
    private SortedSet<Place<Integer>> wanted = new TreeSet<>();
    private Phase phase = Phase.SEGMENTS;
    private long settledNanos;

    /// A segment or a key of a partition.
    private record Place<T extends Comparable<T>>(int partition, T item) implements Comparable<Place<T>> {
        @Override
        public int compareTo(Place<T> other) {
            int byPartition = Integer.compare(partition, other.partition);
            return byPartition != 0 ? byPartition : item.compareTo(other.item);
        }
    }

    DifferingKeySearch(Context context) {
        this.context = context;
        for (AuditFindings.PartitionFindings each : context.findings().cases()) {
            if (each.verdict() == Verdict.DIFFERENT || !each.flawedSegments().isEmpty()) {
                remaining.add(each);
            }
        }
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        nextBatch(now, out);
    }

    private void nextBatch(Now now, Outputs<?> out) {
        batch.clear();
        while (batch.size() < PARTITIONS_AT_ONCE && !remaining.isEmpty()) {
            AuditFindings.PartitionFindings next = remaining.remove();
            batch.put(next.partition(), next);
        }
        if (batch.isEmpty()) {
            phase = Phase.DONE;
        } else {
            listSegments(Phase.SEGMENTS, now, out);
        }
    }

    private void listSegments(Phase as, Now now, Outputs<?> out) {
        phase = as;
        segments = new AnswersByNode<>();
        for (NodeId replica : waitForReplicasOf(batch.keySet())) {
            Scope scope = new Scope.Segments(
                    batch.keySet().stream().filter(isOwnedBy(replica)).toList());
            // Asking for 0 symbols returns the plain list of segments instead of a sketch.
            context.requests()
                    .ask(replica, correlation -> new SyncRequest.DescribeHoldings(correlation, scope, 0), now, out);
        }
        advanceWhenComplete(now, out);
    }

    private void listKeys(Phase as, Now now, Outputs<?> out) {
        phase = as;
        keys = new AnswersByNode<>();
        SortedSet<Integer> partitions = new TreeSet<>();
        wanted.forEach(place -> partitions.add(place.partition()));
        for (NodeId replica : waitForReplicasOf(partitions)) {
            List<Scope.Segment> owned = wanted.stream()
                    .filter(place -> isOwnedBy(replica).test(place.partition()))
                    .map(place -> new Scope.Segment(place.partition(), place.item()))
                    .toList();
            context.requests().ask(replica, correlation -> new SyncRequest.ListKeys(correlation, owned), now, out);
        }
        advanceWhenComplete(now, out);
    }

    private Predicate<Integer> isOwnedBy(NodeId node) {
        return partition -> context.findings().replicasOf(partition).contains(node);
    }

    /// Returns the replicas of `partitions` that are still responsive, and starts waiting for their replies.
    private List<NodeId> waitForReplicasOf(Iterable<Integer> partitions) {
        for (Integer partition : partitions) {
            for (NodeId replica : context.findings().replicasOf(partition)) {
                if (context.isResponsive(replica)) {
                    waitingFor.add(replica);
                }
            }
        }
        return List.copyOf(waitingFor);
    }

    /// A node that declines because it cannot read part of the data is left out of the comparison.
    @Override
    public void answered(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        waitingFor.remove(from);
        if (reply instanceof SyncReply.HoldingsListed(_, var items, _)) {
            segments.replied(from);
            for (int i = 0; i < items.size(); i++) {
                long item = items.get(i);
                segments.add(from, new Place<>(Items.partitionOf(item), Items.segmentOf(item)), item);
            }
        } else if (reply instanceof SyncReply.KeysListed(_, var listed)) {
            keys.replied(from);
            for (ListedKey key : listed) {
                keys.add(from, new Place<>(key.partition(), key.key()), key.digest());
            }
        }
        advanceWhenComplete(now, out);
    }

    private void advanceWhenComplete(Now now, Outputs<?> out) {
        if (!waitingFor.isEmpty()) {
            return;
        }
        switch (phase) {
            case SEGMENTS -> {
                segmentsBefore = segments;
                settle(Phase.SEGMENTS_SETTLING, now);
            }
            case SEGMENTS_AGAIN -> {
                lasting = segments.lasting(segmentsBefore, place -> isOwnedBy(place.partition()));
                wanted = segmentsToList();
                if (wanted.isEmpty()) {
                    finish(List.of(), now, out);
                } else {
                    listKeys(Phase.KEYS, now, out);
                }
            }
            case KEYS -> {
                keysBefore = keys;
                settle(Phase.KEYS_SETTLING, now);
            }
            case KEYS_AGAIN ->
                finish(List.copyOf(keys.lasting(keysBefore, key -> isOwnedBy(key.partition()))), now, out);
            case SEGMENTS_SETTLING, KEYS_SETTLING, DONE -> {}
        }
    }

    private Predicate<NodeId> isOwnedBy(int partition) {
        return context.findings().replicasOf(partition)::contains;
    }

    private void settle(Phase as, Now now) {
        phase = as;
        settledNanos = now.nanosAfterMillis(context.settings().settleMillis());
    }

    private void finish(List<Place<Key>> named, Now now, Outputs<?> out) {
        for (AuditFindings.PartitionFindings each : batch.values()) {
            List<DifferingKey> differing = new ArrayList<>();
            for (Place<Key> key : named) {
                if (key.partition() == each.partition()
                        && differing.size() < context.settings().keysMax()) {
                    differing.add(new DifferingKey(key.item(), keys.of(key, isOwnedBy(key.partition()))));
                }
            }
            boolean isLasting = lasting.stream().anyMatch(place -> place.partition() == each.partition());
            each.recordDifferingKeys(differing, isLasting);
        }
        nextBatch(now, out);
    }

    /// Selects the segments whose keys are listed: those with damage and those that still differ, up to a limit for
    /// each partition.
    private SortedSet<Place<Integer>> segmentsToList() {
        SortedSet<Place<Integer>> found = new TreeSet<>();
        for (AuditFindings.PartitionFindings each : batch.values()) {
            SortedSet<Integer> inside = new TreeSet<>(each.flawedSegments());
            lasting.stream()
                    .filter(place -> place.partition() == each.partition())
                    .forEach(place -> inside.add(place.item()));
            inside.stream()
                    .limit(context.settings().segmentsMax())
                    .forEach(segment -> found.add(new Place<>(each.partition(), segment)));
        }
        return found;
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        boolean isSettled = now.hasReached(settledNanos);
        if (phase == Phase.SEGMENTS_SETTLING && isSettled) {
            listSegments(Phase.SEGMENTS_AGAIN, now, out);
        } else if (phase == Phase.KEYS_SETTLING && isSettled) {
            listKeys(Phase.KEYS_AGAIN, now, out);
        } else if (waitingFor.removeIf(node -> !context.isResponsive(node))) {
            advanceWhenComplete(now, out);
        }
    }

    @Override
    public boolean isDone() {
        return phase == Phase.DONE;
    }
}
