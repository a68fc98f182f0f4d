package io.murmur.cluster.membership;

import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What [MembershipMachine] knows of the Pekko cluster: whether this process is in it, and the stages of processes.
final class PekkoView {

    private static final long JOIN_AGAIN_MILLIS = 5_000;

    private final long ownBoot;

    /// The processes that are up or leaving, by boot number.
    private final Map<Long, MemberStage> stages = new TreeMap<>();

    private boolean isJoined;
    private boolean mayFound;
    private @Nullable Long joinAgainNanos;

    PekkoView(long ownBoot) {
        this.ownBoot = ownBoot;
    }

    boolean isJoined() {
        return isJoined;
    }

    void setJoined(boolean joined) {
        isJoined = joined;
    }

    /// Records a stage. A process that is leaving keeps that stage until [#forget].
    void setStage(long boot, MemberStage stage) {
        if (stageOf(boot) != MemberStage.LEAVING) {
            stages.compute(boot, (_, _) -> stage == MemberStage.OUTSIDE ? null : stage);
        }
    }

    /// Forgets that a process has left, because its node has a new one.
    void forget(long boot) {
        stages.remove(boot, MemberStage.LEAVING);
    }

    MemberStage stageOf(long boot) {
        return stages.getOrDefault(boot, MemberStage.OUTSIDE);
    }

    boolean isStopping() {
        return stageOf(ownBoot) == MemberStage.LEAVING;
    }

    /// Returns whether no node seems to be in a Pekko cluster. The founder then needs current heartbeats of all.
    boolean needsFounding(Collection<PeerState> peers) {
        return !isJoined && peers.stream().noneMatch(PeerState::hasJoinedPekkoCluster);
    }

    /// Publishes a notice when this node should try to join. Only members that accept its heartbeats may let it in, so
    /// a node that was removed stays outside, and a member never joins the Pekko cluster of removed nodes.
    void checkMustJoin(Collection<PeerState> peers, Now now, Outputs<Void> out) {
        if (isJoined || isStopping() || (joinAgainNanos != null && !now.hasReached(joinAgainNanos))) {
            return;
        }
        List<String> names = peers.stream()
                .filter(peer -> peer.reachability().isReachable() && peer.hasJoinedPekkoCluster())
                .map(peer -> peer.member().name())
                .toList();
        if (!names.isEmpty()) {
            joinAgainNanos = now.nanosAfterMillis(JOIN_AGAIN_MILLIS);
            out.publish(new TransportNotice.JoinTransport(names));
        }
    }

    /// Publishes a notice when this node may found the Pekko cluster. Only the node with the lowest name may do so,
    /// and only while all members are in its epoch and in no Pekko cluster. This rules out a second Pekko cluster.
    void checkMayFound(boolean hasLowestName, long epoch, Collection<PeerState> peers, Now now, Outputs<Void> out) {
        boolean mayFoundNow = hasLowestName
                && !isJoined
                && !isStopping()
                && peers.stream().allMatch(peer -> peer.isOutsidePekkoCluster(now) && peer.epoch() == epoch);
        if (mayFoundNow && !mayFound) {
            out.publish(new TransportNotice.MayFormTransport());
        }
        mayFound = mayFoundNow;
    }
}
