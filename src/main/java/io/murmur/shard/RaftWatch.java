package io.murmur.shard;

import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.storage.rocks.StorageCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Makes the Raft groups of a shard visible: it logs their [events][RaftEvents], and publishes their
/// [figures][RaftStatistics]. It decides nothing. For the thread of the shard.
///
/// Everything is added up by namespace, so the number of metrics does not depend on the number of groups.
final class RaftWatch {

    private final Shard shard;
    private final NodeId self;
    private final Map<String, RaftEvents> events = new TreeMap<>();
    private RaftNames names = new RaftNames(Integer::toString, NodeId::toString);
    private RaftStatistics statistics = new RaftStatistics();
    private StorageCounters storage = new StorageCounters();

    // The record that is being written and synced.
    private int syncingGroups;
    private long syncingBytes;
    private long syncingSinceNanos;

    RaftWatch(Shard shard, NodeId self) {
        this.shard = shard;
        this.self = self;
    }

    void reportTo(RaftStatistics figures, StorageCounters commits, RaftNames known) {
        statistics = figures;
        storage = commits;
        names = known;
        events.clear();
    }

    /// The shard is about to write a record of the log and sync it.
    void syncBegins(int groups, long bytes) {
        syncingGroups = groups;
        syncingBytes = bytes;
        syncingSinceNanos = System.nanoTime();
    }

    /// The log has synced. It also does so while it is opened, which is not measured.
    void syncEnded() {
        if (syncingBytes > 0) {
            long nanos = System.nanoTime() - syncingSinceNanos;
            statistics.synced(nanos);
            storage.committed(syncingGroups, syncingBytes, true, nanos);
            syncingBytes = 0;
        }
    }

    boolean isSelf(@Nullable NodeId node) {
        return self.equals(node);
    }

    String nameOf(@Nullable NodeId node) {
        return node == null ? "none known" : names.nodes().apply(node);
    }

    RaftEvents eventsOf(int group) {
        return events.computeIfAbsent(
                names.namespaces().apply(group),
                namespace -> new RaftEvents(namespace, shard.now().nanos()));
    }

    /// Why the replica of a group on this node has started an election just now.
    ///
    /// @param previous the last leader that it knew
    /// @param hadPreVote whether a pre-vote came first. Only a handover skips it
    ElectionReason reasonToReplace(int group, @Nullable NodeId previous, boolean hadPreVote) {
        if (previous == null) {
            return ElectionReason.START;
        } else if (isSelf(previous)) {
            return ElectionReason.DEPOSED;
        } else if (!shard.members.getOrDefault(group, List.of()).contains(previous)) {
            return ElectionReason.MOVED;
        } else if (!shard.links.isReachable(previous)) {
            return ElectionReason.UNREACHABLE;
        } else if (!shard.isReachable(previous)) {
            return ElectionReason.DISK;
        }
        return hadPreVote ? ElectionReason.NO_ANSWER : ElectionReason.HANDOVER;
    }

    /// Logs what is due and publishes new figures. Call it about once a second.
    void refresh(Map<Integer, HostedRaftGroup> hosted) {
        Map<String, RaftFigures> figures = new TreeMap<>();
        Set<Integer> withoutMajority = new TreeSet<>();
        groupsByNamespace().forEach((namespace, groups) -> {
            List<Integer> failing =
                    groups.stream().filter(group -> !canWrite(group)).toList();
            withoutMajority.addAll(failing);
            figures.put(namespace, figuresOf(groups, failing.size(), hosted));
            eventsOf(groups.getFirst())
                    .flushIfDue(groups.size() > 1, shard.now().nanos());
        });
        statistics.publish(new RaftStatistics.View(figures, withoutMajority, !shard.disk.takesPart()));
    }

    /// Logs the events that are left when the shard closes.
    void flush() {
        groupsByNamespace()
                .values()
                .forEach(groups -> eventsOf(groups.getFirst()).flush(groups.size() > 1));
    }

    private Map<String, List<Integer>> groupsByNamespace() {
        Map<String, List<Integer>> groups = new TreeMap<>();
        for (int group : shard.members.keySet()) {
            groups.computeIfAbsent(names.namespaces().apply(group), _ -> new ArrayList<>())
                    .add(group);
        }
        return groups;
    }

    private RaftFigures figuresOf(List<Integer> groups, int withoutMajority, Map<Integer, HostedRaftGroup> hosted) {
        long nowNanos = shard.now().nanos();
        RaftFigures.Local local = RaftFigures.Local.NONE;
        Map<String, RaftFigures.Lag> followers = new TreeMap<>();
        for (int group : groups) {
            HostedRaftGroup one = hosted.get(group);
            if (one != null) {
                boolean canLead = shard.disk.takesPart() && reachesMajority(group);
                local = local.plus(one.watch.figures(canLead, nowNanos));
                if (canLead) {
                    one.watch.measureLag(
                            votersOf(group),
                            nowNanos,
                            (node, lag) -> followers.merge(nameOf(node), lag, RaftFigures.Lag::plus));
                }
            }
        }
        return new RaftFigures(
                groups.size(),
                withoutMajority,
                local,
                followers,
                eventsOf(groups.getFirst()).counts());
    }

    private boolean canWrite(int group) {
        return reachesMajority(group) && !shard.disk.states.lacksRoom(votersOf(group), false);
    }

    private boolean reachesMajority(int group) {
        List<NodeId> voters = votersOf(group);
        return voters.stream().filter(shard::isReachable).count() >= Quorums.majorityOf(voters.size());
    }

    private List<NodeId> votersOf(int group) {
        return shard.members.getOrDefault(group, List.of());
    }
}
