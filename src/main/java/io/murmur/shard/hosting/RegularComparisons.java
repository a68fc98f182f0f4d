package io.murmur.shard.hosting;

import io.murmur.consensus.audit.ComparisonSchedule;
import io.murmur.consensus.audit.ComparisonSettings;
import io.murmur.consensus.audit.ReplicaComparison;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Compares the replicas of this node's Raft groups when their [ComparisonSchedule]s say so, and has outvoted replicas
/// repaired. Used only on the shard's thread.
///
/// A node compares one group at a time, and requests at most one page per tick and no more than the scrub's rate. So
/// the cost is the same whether one group or thousands have changed their leader.
public final class RegularComparisons {

    /// The number of ticks between two searches for groups that are due.
    private static final int SEARCH_TICKS = 10;

    /// The fractional part of the golden ratio. Its multiples spread the groups evenly over a cycle.
    private static final double PHASE_STEP = 0.618_033_988_75;

    private static final long MILLIS_PER_SECOND = 1_000;

    /// How much longer the pause between two pages is while the group is busy. Its rows then have versions in many new
    /// table files, which makes a page costly just when clients need the processor.
    private static final int BUSY_PAUSE_FACTOR = 6;

    /// The number of entries per tick from which a group is busy.
    private static final int BUSY_ENTRIES = 10;

    private final Peers peers;
    private final Batch batch;
    private final Map<GroupId, GroupHost> hosted;
    private final DialogueTable dialogues;
    private final Map<GroupId, ComparisonSchedule> schedules = new TreeMap<>();
    private final PriorityQueue<GroupId> dueGroups =
            new PriorityQueue<>(Comparator.comparing(this::scheduleOf, ComparisonSchedule.ORDER));
    private @Nullable ComparisonSettings settings;
    private @Nullable Running running;
    private long ticks;

    /// The applied index of the running comparison's group at the previous tick.
    private long appliedAtTick;

    private long nextStartNanos;

    private record Running(GroupId group, ReplicaComparison comparison, Outputs<Void> out) {}

    /// @param nanos a clock reading, which distinguishes the request ids of this process from those of earlier ones
    RegularComparisons(Peers peers, Batch batch, Map<GroupId, GroupHost> hosted, long nanos) {
        this.peers = peers;
        this.batch = batch;
        this.hosted = hosted;
        this.dialogues = new DialogueTable(DialogueTable.requesterOf(nanos, 1));
    }

    /// Starts the comparisons, with the cycle and the rate of the scrub.
    public void start(ComparisonSettings scrub) {
        settings = scrub;
        nextStartNanos = peers.now().nanos();
    }

    /// Must be called about ten times a second.
    public void tick() {
        ComparisonSettings scrub = settings;
        if (scrub == null) {
            return;
        }
        if (ticks++ % SEARCH_TICKS == 0) {
            findDueGroups(scrub);
        }
        long pageMillis = Math.max(1, Rows.PAGE_BYTES * MILLIS_PER_SECOND / scrub.bytesPerSecond());
        Running current = running;
        if (current == null) {
            if (!dueGroups.isEmpty() && peers.now().hasReached(nextStartNanos)) {
                begin(dueGroups.remove(), pageMillis);
            }
        } else if (current.comparison().isDone()) {
            running = null;
            nextStartNanos = peers.now().nanosAfterMillis(pageMillis);
            finish(current.group(), current.comparison());
        } else {
            // A repair waits for the end of the comparison.
            boolean mayBeSlow = countNewEntries(current.group()) >= BUSY_ENTRIES
                    && current.comparison().outvoted().isEmpty();
            current.comparison().limitRate(mayBeSlow ? BUSY_PAUSE_FACTOR * pageMillis : pageMillis);
            current.comparison().tick(peers.now(), current.out());
        }
    }

    /// Returns the number of entries that this node's replica has applied since the last call.
    private long countNewEntries(GroupId group) {
        GroupHost host = hosted.get(group);
        long before = appliedAtTick;
        appliedAtTick = host == null ? before : host.group().status().applied();
        return appliedAtTick - before;
    }

    private void findDueGroups(ComparisonSettings scrub) {
        schedules.keySet().retainAll(hosted.keySet());
        dueGroups.clear();
        hosted.forEach((group, host) -> {
            if (host.group().isComparedRegularly()) {
                ComparisonSchedule schedule = schedules.computeIfAbsent(
                        group,
                        _ -> new ComparisonSchedule(scrub.cycleMillis(), group.number() * PHASE_STEP % 1, peers.now()));
                if (running == null || !running.group().equals(group)) {
                    queueIfDue(host, schedule);
                }
            }
        });
    }

    private void queueIfDue(GroupHost host, ComparisonSchedule schedule) {
        if (host.group().takeComparisonRequest()) {
            schedule.request(peers.now());
        }
        if (!schedule.isDue(peers.now()) || !peers.reachesMajority(host.id())) {
            return;
        } else if (!isResponsibleFor(host) && !schedule.hasDifference()) {
            schedule.skip(peers.now());
        } else {
            dueGroups.add(host.id());
        }
    }

    private ComparisonSchedule scheduleOf(GroupId group) {
        return Objects.requireNonNull(schedules.get(group));
    }

    /// The leader compares a group. An idle group may have none, and is then compared by its first reachable voter.
    private boolean isResponsibleFor(GroupHost host) {
        NodeId leader = host.group().knownLeader();
        return (leader != null && peers.isReachable(leader))
                ? leader.equals(peers.self())
                : peers.votersOf(host.id()).stream()
                        .filter(peers::isReachable)
                        .limit(1)
                        .anyMatch(peers.self()::equals);
    }

    private void begin(GroupId group, long pageMillis) {
        List<NodeId> voters = peers.votersOf(group);
        if (voters.size() > 1) {
            Set<NodeId> skipped = new TreeSet<>(voters);
            skipped.removeIf(peers::isReachable);
            ReplicaComparison comparison = new ReplicaComparison(group, true, voters, true, skipped, dialogues.open());
            comparison.limitRate(pageMillis);
            long _ = countNewEntries(group);
            comparison.endSoonAfterVerdict();
            running = new Running(
                    group, comparison, (node, message, _) -> batch.send(group, node, (GroupMessage) message));
            comparison.begin(peers.now(), running.out());
        } else {
            scheduleOf(group).skip(peers.now());
        }
    }

    void receive(GroupId group, NodeId from, GroupMessage.ToAuditor answer) {
        if (running != null && running.group().equals(group)) {
            running.comparison().onReply(from, answer, peers.now(), running.out());
        }
    }

    private void finish(GroupId group, ReplicaComparison comparison) {
        ComparisonSchedule schedule = schedules.get(group);
        GroupHost host = hosted.get(group);
        if (schedule != null && host != null) {
            comparison
                    .repairable(peers.votersOf(group))
                    .forEach((node, applied) -> batch.send(group, node, new GroupMessage.Outvoted(applied)));
            schedule.onCompared(comparison.report(), peers.now());
            host.group().onCompared(schedule.hasLastingDifference());
        }
    }
}
