package io.murmur.shard;

import io.murmur.consensus.raft.Replicas;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Brings the replicas of a started node up to date, and tells the node how far they are. The public methods run on
/// any thread, the others on that of the shard.
///
/// An idle Raft group sends no messages, so a restarted replica would not learn what it has missed, nor which of its
/// entries are committed. So each replica asks for the leader until it has caught up once. If there is no leader, the
/// preferred replica stands for election first, and the others a moment later. A replica that cannot win, because
/// it lacks entries or has lost data, then urges the others to stand.
public final class CatchUp {

    /// A replica that has not caught up since the start.
    ///
    /// @param available the replicas whose disks let them take part; this one only if it can vote
    public record Behind(int group, List<NodeId> available) {}

    private static final int ASK_EVERY_TICKS = 2;
    private static final int STAND_AFTER_TICKS = 4;
    private static final int URGE_EVERY_TICKS = 9;

    /// A group that elects no leader for so long, although a majority is reachable, is not reported any more.
    private static final int GIVE_UP_TICKS = 10_000 / DiskWatch.TICK_MILLIS;

    private final Shard shard;
    private final NodeId self;

    /// The groups that have not caught up, each with the ticks for which it has had a majority but no leader.
    private final SortedMap<Integer, Integer> waiting = new TreeMap<>();

    private long ticks;
    private volatile List<Behind> behind = List.of();
    private volatile boolean isRebuilt;

    CatchUp(Shard shard, NodeId self) {
        this.shard = shard;
        this.self = self;
    }

    /// The replicas that have not caught up since the start, and still may.
    public List<Behind> behind() {
        return behind;
    }

    /// Whether every replica that the map gives to this node votes, so that no loss of data is left to repair.
    public boolean isRebuilt() {
        return isRebuilt;
    }

    /// Makes the replicas that are here now ask for their leaders.
    void begin(Map<Integer, Replicas> groups, Map<Integer, HostedRaftGroup> hosted) {
        hosted.keySet().forEach(group -> waiting.put(group, 0));
        behind = hosted.values().stream()
                .map(one -> behind(one, Objects.requireNonNull(groups.get(one.number))))
                .toList();
    }

    void tick(Map<Integer, Replicas> groups, Map<Integer, HostedRaftGroup> hosted) {
        ticks++;
        if (!isRebuilt) {
            noteVoters(groups, hosted);
        }
        if (waiting.isEmpty()) {
            return;
        }
        List<Behind> found = new ArrayList<>();
        for (int group : List.copyOf(waiting.keySet())) {
            HostedRaftGroup one = hosted.get(group);
            Replicas replicas = groups.get(group);
            if (one == null || replicas == null || !replicas.voters().contains(self) || one.isUpToDate()) {
                waiting.remove(group);
            } else if (shard.disk.takesPart() && seekLeader(one, replicas)) {
                found.add(behind(one, replicas));
            }
        }
        if (waiting.isEmpty()) {
            // A node that reports ready must not show an earlier number of replicas that fetch.
            shard.refreshStatistics();
        }
        behind = List.copyOf(found);
    }

    private Behind behind(HostedRaftGroup one, Replicas replicas) {
        boolean counts = one.isVoter() || one.isSoleAndRestored(replicas);
        List<NodeId> available = replicas.all().stream()
                .filter(node ->
                        node.equals(self) ? counts : shard.disk.states.of(node).takesPart())
                .toList();
        return new Behind(one.number, available);
    }

    /// Also called when the map changes, since a node that has lost data may be given further groups.
    void noteVoters(Map<Integer, Replicas> groups, Map<Integer, HostedRaftGroup> hosted) {
        List<Integer> lacking = groups.entrySet().stream()
                .filter(group -> group.getValue().voters().contains(self))
                .map(Map.Entry::getKey)
                .filter(group -> !isVoter(hosted.get(group)))
                .toList();
        lacking.forEach(group -> waiting.putIfAbsent(group, 0));
        isRebuilt = lacking.isEmpty();
    }

    private static boolean isVoter(@Nullable HostedRaftGroup one) {
        return one != null && one.isVoter();
    }

    /// @return whether the replica may still catch up
    private boolean seekLeader(HostedRaftGroup one, Replicas replicas) {
        if (!replicas.isMajority(shard::isReachable)) {
            waiting.put(one.number, 0);
            return true;
        }
        int leaderless = one.hasLeader() ? 0 : waiting.getOrDefault(one.number, 0) + 1;
        waiting.put(one.number, leaderless);
        if (leaderless == 1 || ticks % ASK_EVERY_TICKS == 0) {
            boolean isPreferred = replicas.voters().stream()
                    .filter(shard::isReachable)
                    .limit(1)
                    .anyMatch(self::equals);
            shard.touch(one).seekLeader(isPreferred || leaderless > STAND_AFTER_TICKS);
        }
        if (leaderless > 0 && leaderless % URGE_EVERY_TICKS == 0) {
            shard.touch(one).urgeElection();
        }
        return leaderless < GIVE_UP_TICKS;
    }
}
