package io.murmur.shard.health;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.shard.hosting.GroupHost;
import io.murmur.shard.hosting.Peers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Brings the replicas of a node up to date after the node starts, and reports their progress for the readiness
/// check.
///
/// An idle group sends no messages, so a restarted replica would never learn what it has missed. This class therefore
/// makes each replica ask (`HostedGroup.catchUp`) until the replica has caught up once.
///
/// The public methods may be called from any thread. The other methods are used only on the shard's thread.
public final class CatchUp {

    /// A replica that has not caught up since the node started.
    ///
    /// @param available the replicas whose disks allow them to take part. It includes this node's replica only if
    ///     that replica can vote
    public record LaggingReplica(GroupId group, List<NodeId> available) {}

    /// A group is no longer reported as behind after it has been unable to serve for this number of ticks, although a
    /// majority was reachable.
    private static final int GIVE_UP_TICKS = 10_000 / DiskWatch.TICK_MILLIS;

    private final Peers peers;
    private final Map<GroupId, GroupHost> hosted;
    private final Runnable onCaughtUp;

    /// The groups that have not caught up. Each value is the number of ticks for which the group had a majority but
    /// could not serve.
    private final SortedMap<GroupId, Integer> stalledTicksByGroup = new TreeMap<>();

    private long ticks;
    private volatile List<LaggingReplica> behind = List.of();
    private volatile boolean isRebuilt;

    /// Creates the tracker for the replicas in `hosted`.
    ///
    /// @param onCaughtUp runs just before the last replica is reported as caught up
    public CatchUp(Peers peers, Map<GroupId, GroupHost> hosted, Runnable onCaughtUp) {
        this.peers = peers;
        this.hosted = hosted;
        this.onCaughtUp = onCaughtUp;
    }

    /// Returns the replicas that have not caught up since the node started, and that are still expected to.
    public List<LaggingReplica> behind() {
        return behind;
    }

    /// Returns whether every replica that the partition map assigns to this node can vote, which means that no lost
    /// data is left to restore.
    public boolean isRebuilt() {
        return isRebuilt;
    }

    /// Makes the existing replicas start asking for what they have missed.
    public void begin() {
        hosted.keySet().forEach(group -> stalledTicksByGroup.put(group, 0));
        behind = hosted.values().stream()
                .map(host -> behind(host, peers.replicasOf(host.id())))
                .toList();
    }

    public void tick() {
        ticks++;
        if (!isRebuilt) {
            checkVoters();
        }
        if (stalledTicksByGroup.isEmpty()) {
            return;
        }
        List<LaggingReplica> laggingReplicas = new ArrayList<>();
        for (GroupId group : List.copyOf(stalledTicksByGroup.keySet())) {
            GroupHost host = hosted.get(group);
            // Stop waiting if the replica is gone, is no longer a voter, or has caught up.
            if (host == null
                    || !peers.votersOf(group).contains(peers.self())
                    || host.group().isUpToDate()) {
                stalledTicksByGroup.remove(group);
            } else if (peers.takesPart() && requestMissedWrites(host, peers.replicasOf(group))) {
                laggingReplicas.add(behind(host, peers.replicasOf(group)));
            }
        }
        if (stalledTicksByGroup.isEmpty()) {
            // Refresh the statistics first: a node that reports ready must not show an outdated number of learners.
            onCaughtUp.run();
        }
        behind = List.copyOf(laggingReplicas);
    }

    private LaggingReplica behind(GroupHost host, Replicas replicas) {
        boolean isSelfAvailable = host.group().isVoter() || host.group().isSoleAndRestored(replicas);
        List<NodeId> available = replicas.all().stream()
                .filter(node -> node.equals(peers.self()) ? isSelfAvailable : peers.takesPart(node))
                .toList();
        return new LaggingReplica(host.id(), available);
    }

    /// Finds the replicas that should vote but cannot, and waits for them too. It is also called when the partition
    /// map changes, because a node that has lost data may be assigned further groups.
    public void checkVoters() {
        List<GroupId> groupsWithoutVoter = peers.groups().stream()
                .filter(group -> peers.votersOf(group).contains(peers.self()) && !isVoter(hosted.get(group)))
                .toList();
        groupsWithoutVoter.forEach(group -> stalledTicksByGroup.putIfAbsent(group, 0));
        isRebuilt = groupsWithoutVoter.isEmpty();
    }

    private static boolean isVoter(@Nullable GroupHost host) {
        return host != null && host.group().isVoter();
    }

    /// Makes a replica ask for what it has missed, if a majority is reachable.
    ///
    /// @return whether the replica is still expected to catch up
    private boolean requestMissedWrites(GroupHost host, Replicas replicas) {
        int stalledTicks = replicas.isMajority(peers::isReachable)
                ? host.group().catchUp(replicas, ticks, stalledTicksByGroup.getOrDefault(host.id(), 0))
                : 0;
        stalledTicksByGroup.put(host.id(), stalledTicks);
        return stalledTicks < GIVE_UP_TICKS;
    }
}
