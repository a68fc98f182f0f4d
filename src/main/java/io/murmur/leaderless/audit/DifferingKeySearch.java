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
    private static final int PARTITION_BATCH_SIZE = 8;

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
    private AnswersByNode<Location<Integer>> segments = new AnswersByNode<>();
    private AnswersByNode<Location<Integer>> previousSegments = new AnswersByNode<>();
    private AnswersByNode<Location<Key>> keys = new AnswersByNode<>();
    private AnswersByNode<Location<Key>> previousKeys = new AnswersByNode<>();
    private SortedSet<Location<Integer>> differingSegments = new TreeSet<>();
    private SortedSet<Location<Integer>> selectedSegments = new TreeSet<>();
    private Phase phase = Phase.SEGMENTS;
    private long settleDeadlineNanos;

    /// A segment or a key of a partition.
    private record Location<T extends Comparable<T>>(int partition, T item) implements Comparable<Location<T>> {
        @Override
        public int compareTo(Location<T> other) {
            int byPartition = Integer.compare(partition, other.partition);
            return byPartition != 0 ? byPartition : item.compareTo(other.item);
        }
    }

    DifferingKeySearch(Context context) {
        this.context = context;
        for (AuditFindings.PartitionFindings findings : context.findings().partitionFindings()) {
            if (findings.verdict() == Verdict.DIFFERENT
                    || !findings.flawedSegments().isEmpty()) {
                remaining.add(findings);
            }
        }
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        nextBatch(now, out);
    }

    private void nextBatch(Now now, Outputs<?> out) {
        batch.clear();
        while (batch.size() < PARTITION_BATCH_SIZE && !remaining.isEmpty()) {
            AuditFindings.PartitionFindings next = remaining.remove();
            batch.put(next.partition(), next);
        }
        if (batch.isEmpty()) {
            phase = Phase.DONE;
        } else {
            listSegments(Phase.SEGMENTS, now, out);
        }
    }

    private void listSegments(Phase nextPhase, Now now, Outputs<?> out) {
        phase = nextPhase;
        segments = new AnswersByNode<>();
        for (NodeId replica : waitForReplicasOf(batch.keySet())) {
            Scope scope = new Scope.Segments(
                    batch.keySet().stream().filter(isOwnedBy(replica)).toList());
            // Asking for 0 symbols returns the plain list of segments instead of a sketch.
            context.requests()
                    .send(replica, correlation -> new SyncRequest.DescribeHoldings(correlation, scope, 0), now, out);
        }
        advanceWhenComplete(now, out);
    }

    private void listKeys(Phase nextPhase, Now now, Outputs<?> out) {
        phase = nextPhase;
        keys = new AnswersByNode<>();
        SortedSet<Integer> partitions = new TreeSet<>();
        selectedSegments.forEach(location -> partitions.add(location.partition()));
        for (NodeId replica : waitForReplicasOf(partitions)) {
            List<Scope.Segment> ownedSegments = selectedSegments.stream()
                    .filter(location -> isOwnedBy(replica).test(location.partition()))
                    .map(location -> new Scope.Segment(location.partition(), location.item()))
                    .toList();
            context.requests()
                    .send(replica, correlation -> new SyncRequest.ListKeys(correlation, ownedSegments), now, out);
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
    public void onReply(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        waitingFor.remove(from);
        if (reply instanceof SyncReply.HoldingsListed(_, var items, _)) {
            segments.recordReply(from);
            for (int i = 0; i < items.size(); i++) {
                long item = items.get(i);
                segments.add(from, new Location<>(Items.partitionOf(item), Items.segmentOf(item)), item);
            }
        } else if (reply instanceof SyncReply.KeysListed(_, var listed)) {
            keys.recordReply(from);
            for (ListedKey key : listed) {
                keys.add(from, new Location<>(key.partition(), key.key()), key.digest());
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
                previousSegments = segments;
                startPause(Phase.SEGMENTS_SETTLING, now);
            }
            case SEGMENTS_AGAIN -> {
                differingSegments =
                        segments.persistentDifferences(previousSegments, location -> isOwnedBy(location.partition()));
                selectedSegments = segmentsToList();
                if (selectedSegments.isEmpty()) {
                    finishBatch(List.of(), now, out);
                } else {
                    listKeys(Phase.KEYS, now, out);
                }
            }
            case KEYS -> {
                previousKeys = keys;
                startPause(Phase.KEYS_SETTLING, now);
            }
            case KEYS_AGAIN ->
                finishBatch(
                        List.copyOf(keys.persistentDifferences(previousKeys, key -> isOwnedBy(key.partition()))),
                        now,
                        out);
            case SEGMENTS_SETTLING, KEYS_SETTLING, DONE -> {}
        }
    }

    private Predicate<NodeId> isOwnedBy(int partition) {
        return context.findings().replicasOf(partition)::contains;
    }

    private void startPause(Phase nextPhase, Now now) {
        phase = nextPhase;
        settleDeadlineNanos = now.nanosAfterMillis(context.settings().settleMillis());
    }

    private void finishBatch(List<Location<Key>> differingKeys, Now now, Outputs<?> out) {
        for (AuditFindings.PartitionFindings findings : batch.values()) {
            List<DifferingKey> differing = new ArrayList<>();
            for (Location<Key> key : differingKeys) {
                if (key.partition() == findings.partition()
                        && differing.size() < context.settings().keysMax()) {
                    differing.add(new DifferingKey(key.item(), keys.valuesOf(key, isOwnedBy(key.partition()))));
                }
            }
            boolean isPersistent =
                    differingSegments.stream().anyMatch(location -> location.partition() == findings.partition());
            findings.recordDifferingKeys(differing, isPersistent);
        }
        nextBatch(now, out);
    }

    /// Selects the segments whose keys are listed: those with damage and those that still differ, up to a limit for
    /// each partition.
    private SortedSet<Location<Integer>> segmentsToList() {
        SortedSet<Location<Integer>> selected = new TreeSet<>();
        for (AuditFindings.PartitionFindings findings : batch.values()) {
            SortedSet<Integer> segmentNumbers = new TreeSet<>(findings.flawedSegments());
            differingSegments.stream()
                    .filter(location -> location.partition() == findings.partition())
                    .forEach(location -> segmentNumbers.add(location.item()));
            segmentNumbers.stream()
                    .limit(context.settings().segmentsMax())
                    .forEach(segment -> selected.add(new Location<>(findings.partition(), segment)));
        }
        return selected;
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        boolean isSettled = now.hasReached(settleDeadlineNanos);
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
