package io.murmur.shard;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.GroupId;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Brings the replicas of a started node up to date, and tells the node how far they are. The public methods run on
/// any thread, the others on that of the shard.
///
/// An idle group sends no messages, so a restarted replica would not learn what it has missed. So each replica asks
/// ([HostedGroup#catchUp]) until it has caught up once.
public final class CatchUp {

    /// A replica that has not caught up since the start.
    ///
    /// @param available the replicas whose disks let them take part; this one only if it can vote
    public record Behind(GroupId group, List<NodeId> available) {}

    /// A group that cannot serve for this long, although a majority is reachable, is not reported any more.
    private static final int GIVE_UP_TICKS = 10_000 / DiskWatch.TICK_MILLIS;

    private final Peers peers;
    private final Map<GroupId, GroupHost> hosted;
    private final Runnable whenDone;

    /// The groups that have not caught up, each with the ticks for which it has had a majority but could not serve.
    private final SortedMap<GroupId, Integer> waiting = new TreeMap<>();

    private long ticks;
    private volatile List<Behind> behind = List.of();
    private volatile boolean isRebuilt;

    /// @param whenDone runs before the last replica is reported to have caught up
    CatchUp(Peers peers, Map<GroupId, GroupHost> hosted, Runnable whenDone) {
        this.peers = peers;
        this.hosted = hosted;
        this.whenDone = whenDone;
    }

    /// The replicas that have not caught up since the start, and still may.
    public List<Behind> behind() {
        return behind;
    }

    /// Whether every replica that the map gives to this node votes, so that no loss of data is left to repair.
    public boolean isRebuilt() {
        return isRebuilt;
    }

    /// Makes the replicas that are here now ask for what they have missed.
    void begin() {
        hosted.keySet().forEach(group -> waiting.put(group, 0));
        behind = hosted.values().stream()
                .map(host -> behind(host, peers.replicasOf(host.id())))
                .toList();
    }

    void tick() {
        ticks++;
        if (!isRebuilt) {
            noteVoters();
        }
        if (waiting.isEmpty()) {
            return;
        }
        List<Behind> found = new ArrayList<>();
        for (GroupId group : List.copyOf(waiting.keySet())) {
            GroupHost host = hosted.get(group);
            if (host == null
                    || !peers.votersOf(group).contains(peers.self())
                    || host.group().isUpToDate()) {
                waiting.remove(group);
            } else if (peers.takesPart() && ask(host, peers.replicasOf(group))) {
                found.add(behind(host, peers.replicasOf(group)));
            }
        }
        if (waiting.isEmpty()) {
            // A node that reports ready must not show an earlier number of learners.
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

    /// Also called when the map changes, since a node that has lost data may be given further groups.
    void noteVoters() {
        List<GroupId> lacking = peers.groups().stream()
                .filter(group -> peers.votersOf(group).contains(peers.self()) && !isVoter(hosted.get(group)))
                .toList();
        lacking.forEach(group -> waiting.putIfAbsent(group, 0));
        isRebuilt = lacking.isEmpty();
    }

    private static boolean isVoter(@Nullable GroupHost host) {
        return host != null && host.group().isVoter();
    }

    /// @return whether the replica may still catch up
    private boolean ask(GroupHost host, Replicas replicas) {
        int stalled = replicas.isMajority(peers::isReachable)
                ? host.group().catchUp(replicas, ticks, waiting.getOrDefault(host.id(), 0))
                : 0;
        waiting.put(host.id(), stalled);
        return stalled < GIVE_UP_TICKS;
    }
}
