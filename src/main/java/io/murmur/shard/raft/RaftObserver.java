package io.murmur.shard.raft;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.shard.context.ShardView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Observes the Raft groups of a shard. It logs their [events][RaftEvents] and publishes their
/// [metrics][RaftStatistics], and never influences the groups. Used only on the shard's thread.
///
/// All values are aggregated by namespace, so the number of metrics does not depend on the number of groups.
final class RaftObserver {

    private final ShardView view;
    private final Predicate<GroupId> isRaft;
    private final RaftStatistics statistics;
    private final RaftNames names;
    private final Map<String, RaftEvents> events = new TreeMap<>();

    RaftObserver(ShardView view, Predicate<GroupId> isRaft, RaftStatistics statistics, RaftNames names) {
        this.view = view;
        this.isRaft = isRaft;
        this.statistics = statistics;
        this.names = names;
    }

    boolean isSelf(@Nullable NodeId node) {
        return view.self().equals(node);
    }

    String nameOf(@Nullable NodeId node) {
        return node == null ? "none known" : names.nodes().apply(node);
    }

    RaftEvents eventsOf(GroupId group) {
        return events.computeIfAbsent(
                names.namespaces().apply(group),
                namespace -> new RaftEvents(namespace, view.now().nanos()));
    }

    /// Returns the reason why this node's replica of a group has just started an election.
    ///
    /// @param previousLeader the last leader that the replica knew
    /// @param hadPreVote whether a pre-vote preceded the election. Only a handover skips the pre-vote
    ElectionReason electionReason(GroupId group, @Nullable NodeId previousLeader, boolean hadPreVote) {
        if (previousLeader == null) {
            return ElectionReason.START;
        } else if (isSelf(previousLeader)) {
            return ElectionReason.DEPOSED;
        } else if (!view.votersOf(group).contains(previousLeader)) {
            return ElectionReason.MOVED;
        } else if (!view.isConnected(previousLeader)) {
            return ElectionReason.UNREACHABLE;
        } else if (!view.isReachable(previousLeader)) {
            return ElectionReason.DISK;
        }
        return hadPreVote ? ElectionReason.NO_ANSWER : ElectionReason.HANDOVER;
    }

    /// Logs the events that are due, and publishes new metrics. Must be called about once a second.
    void refresh(Map<GroupId, ReplicaObserver> hosted) {
        Map<String, RaftFigures> figures = new TreeMap<>();
        Set<GroupId> withoutMajority = new TreeSet<>();
        groupsByNamespace().forEach((namespace, groups) -> {
            List<GroupId> unwritableGroups =
                    groups.stream().filter(group -> !canWrite(group)).toList();
            withoutMajority.addAll(unwritableGroups);
            figures.put(namespace, figuresOf(groups, unwritableGroups.size(), hosted));
            eventsOf(groups.getFirst()).flushIfDue(groups.size() > 1, view.now().nanos());
        });
        statistics.setDifferingGroups(hosted.values().stream()
                .filter(ReplicaObserver::hasLastingDifference)
                .count());
        statistics.publish(new RaftStatistics.View(figures, withoutMajority, !view.takesPart(view.self())));
    }

    /// Logs the remaining events when the shard closes.
    void flush() {
        groupsByNamespace()
                .values()
                .forEach(groups -> eventsOf(groups.getFirst()).flush(groups.size() > 1));
    }

    private Map<String, List<GroupId>> groupsByNamespace() {
        Map<String, List<GroupId>> groups = new TreeMap<>();
        for (GroupId group : view.groups().stream().filter(isRaft).toList()) {
            groups.computeIfAbsent(names.namespaces().apply(group), _ -> new ArrayList<>())
                    .add(group);
        }
        return groups;
    }

    private RaftFigures figuresOf(List<GroupId> groups, int withoutMajority, Map<GroupId, ReplicaObserver> hosted) {
        long nowNanos = view.now().nanos();
        RaftFigures.Local local = RaftFigures.Local.NONE;
        Map<String, RaftFigures.Lag> followers = new TreeMap<>();
        for (GroupId group : groups) {
            ReplicaObserver replica = hosted.get(group);
            if (replica != null) {
                boolean canLead = view.takesPart(view.self()) && view.reachesMajority(group);
                local = local.plus(replica.figures(canLead, nowNanos));
                if (canLead) {
                    replica.measureLag(
                            view.votersOf(group),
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

    private boolean canWrite(GroupId group) {
        return view.reachesMajority(group) && !view.lacksDiskSpace(group);
    }

    void onEarlyReply() {
        statistics.recordEarlyReply();
    }

    void onWrongRows() {
        statistics.recordWrongRows();
    }
}
