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
    public record Behind(GroupId group, List<NodeId> available) {}

    /// A group is no longer reported as behind after it has been unable to serve for this number of ticks, although a
    /// majority was reachable.
    private static final int GIVE_UP_TICKS = 10_000 / DiskWatch.TICK_MILLIS;

    private final Peers peers;
    private final Map<GroupId, GroupHost> hosted;
    private final Runnable whenDone;

    /// The groups that have not caught up. Each value is the number of ticks for which the group had a majority but
    /// could not serve.
    private final SortedMap<GroupId, Integer> waiting = new TreeMap<>();

    private long ticks;
    private volatile List<Behind> behind = List.of();
    private volatile boolean isRebuilt;

    /// Creates the tracker for the replicas in `hosted`.
    ///
    /// @param whenDone runs just before the last replica is reported as caught up
    public CatchUp(Peers peers, Map<GroupId, GroupHost> hosted, Runnable whenDone) {
        this.peers = peers;
        this.hosted = hosted;
        this.whenDone = whenDone;
    }

    /// Returns the replicas that have not caught up since the node started, and that are still expected to.
    public List<Behind> behind() {
        return behind;
    }

    /// Returns whether every replica that the partition map assigns to this node can vote, which means that no lost
    /// data is left to restore.
    public boolean isRebuilt() {
        return isRebuilt;
    }

    /// Makes the existing replicas start asking for what they have missed.
    public void begin() {
        hosted.keySet().forEach(group -> waiting.put(group, 0));
        behind = hosted.values().stream()
                .map(host -> behind(host, peers.replicasOf(host.id())))
                .toList();
    }

    public void tick() {
        ticks++;
        if (!isRebuilt) {
            checkVoters();
        }
        if (waiting.isEmpty()) {
            return;
        }
        List<Behind> found = new ArrayList<>();
        for (GroupId group : List.copyOf(waiting.keySet())) {
            GroupHost host = hosted.get(group);
            // Stop waiting if the replica is gone, is no longer a voter, or has caught up.
            if (host == null
                    || !peers.votersOf(group).contains(peers.self())
                    || host.group().isUpToDate()) {
                waiting.remove(group);
            } else if (peers.takesPart() && ask(host, peers.replicasOf(group))) {
                found.add(behind(host, peers.replicasOf(group)));
            }
        }
        if (waiting.isEmpty()) {
            // Refresh the statistics first: a node that reports ready must not show an outdated number of learners.
            whenDone.run();
        }
        behind = List.copyOf(found);
    }

    private Behind behind(GroupHost host, Replicas replicas) {
        boolean counts = host.group().isVoter() || host.group().isSoleAndRestored(replicas);
        List<NodeId> available = replicas.all().stream()
                .filter(node -> node.equals(peers.self()) ? counts : peers.takesPart(node))
                .toList();
        return new Behind(host.id(), available);
    }

    /// Finds the replicas that should vote but cannot, and waits for them too. It is also called when the partition
    /// map changes, because a node that has lost data may be assigned further groups.
    public void checkVoters() {
        List<GroupId> lacking = peers.groups().stream()
                .filter(group -> peers.votersOf(group).contains(peers.self()) && !isVoter(hosted.get(group)))
                .toList();
        lacking.forEach(group -> waiting.putIfAbsent(group, 0));
        isRebuilt = lacking.isEmpty();
    }

    private static boolean isVoter(@Nullable GroupHost host) {
        return host != null && host.group().isVoter();
    }

    /// Makes a replica ask for what it has missed, if a majority is reachable.
    ///
    /// @return whether the replica is still expected to catch up
    private boolean ask(GroupHost host, Replicas replicas) {
        int stalled = replicas.isMajority(peers::isReachable)
                ? host.group().catchUp(replicas, ticks, waiting.getOrDefault(host.id(), 0))
                : 0;
        waiting.put(host.id(), stalled);
        return stalled < GIVE_UP_TICKS;
    }
}
