package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatCheck;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatExtension;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatVerdict;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.heartbeat.Suspicion;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state that [MembershipMachine] keeps about one other member: its process, its clock and its reachability.
///
/// The member is unknown until its first heartbeat is accepted. Each later heartbeat replaces the previous one.
final class PeerState {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final FormedCluster.Member member;
    private final DetectorContext context;
    private final PeerClock clock;
    private final Reachability reachability;
    private @Nullable Heartbeat lastHeartbeat;
    private long lastHeartbeatNanos;
    private long joiningUntilNanos;
    /// The [HeartbeatExtension#sentNanos] of the last heartbeat to the member.
    private long sentNanos;
    private boolean isProbed;
    /// The value of `sentNanos` when the probe began. The echo of a later heartbeat ends the probe.
    private long probedAfterNanos;
    private boolean heardUs;
    private HeartbeatVerdict.@Nullable Refused possibleCopy;
    private PeerProgress rememberedProgress;

    PeerState(FormedCluster.Member member, PeerProgress rememberedProgress, DetectorContext context, Now now) {
        this.member = member;
        this.rememberedProgress = rememberedProgress;
        this.context = context;
        this.clock = new PeerClock(context.limits().clockWindowMillis());
        this.reachability = new Reachability(context, now);
        this.sentNanos = now.nanos();
    }

    FormedCluster.Member member() {
        return member;
    }

    NodeId node() {
        return member.node();
    }

    PeerClock clock() {
        return clock;
    }

    Reachability reachability() {
        return reachability;
    }

    /// Returns the boot number of the member's known process, or [Contact#NO_BOOT].
    long boot() {
        return lastHeartbeat == null ? Contact.NO_BOOT : lastHeartbeat.self().boot();
    }

    /// Returns whether the member's current process has ever confirmed a heartbeat of this process.
    boolean hasHeardUs() {
        return heardUs;
    }

    boolean isHeard(Now now) {
        return lastHeartbeat != null && reachability.isHeard(now);
    }

    /// Returns the epoch in the member's last heartbeat, or 0 if there was none.
    long epoch() {
        return lastHeartbeat == null ? 0 : lastHeartbeat.epoch();
    }

    /// Returns the known progress of the member's data directory.
    PeerProgress rememberedProgress() {
        return rememberedProgress;
    }

    /// Returns the state against which the member's next heartbeat is checked.
    HeartbeatCheck.@Nullable KnownProcess knownProcess(Now now) {
        return lastHeartbeat == null
                ? null
                : new HeartbeatCheck.KnownProcess(lastHeartbeat.self(), reachability.isProcessAlive(now));
    }

    /// Returns whether a later heartbeat of the same process has arrived before this one.
    boolean isOvertaken(Heartbeat heartbeat) {
        HeartbeatExtension known = extension();
        HeartbeatExtension arrived = heartbeat.extension();
        return heartbeat.self().boot() == boot()
                && known != null
                && arrived != null
                && arrived.sentNanos() - known.sentNanos() < 0;
    }

    /// Records an accepted heartbeat.
    ///
    /// @return whether it is the first heartbeat, or comes from another process than the previous one
    boolean accept(Heartbeat heartbeat, long senderWallMillis, Now now) {
        boolean isNewProcess = boot() != heartbeat.self().boot();
        if (isNewProcess) {
            clock.onNewProcess();
            reachability.onNewProcess();
            possibleCopy = null;
            heardUs = false;
            joiningUntilNanos = now.nanosAfterMillis(context.limits().pekkoWaitMillis());
        }
        boolean confirms = hearsUs(heartbeat);
        HeartbeatExtension extension = heartbeat.extension();
        if (extension == null) {
            clock.addSampleOfEarlierRelease(senderWallMillis, now);
        } else {
            long lateMillis = clock.addSample(senderWallMillis, confirms ? extension : null, now);
            context.health().onHeartbeat(node(), lateMillis, now);
            isProbed &= !confirms || extension.echoedNanos() - probedAfterNanos <= 0;
            // A member that has not watched this node only assumes that the link still works. That can neither restore
            // a link nor speak for one on which a request depends.
            confirms &= (reachability.isReachable() && !(extension.isSilent() && reachability.hasTraffic(now)))
                    || extension.heldMillis() <= context.limits().unreachableMillis();
        }
        heardUs |= confirms;
        reachability.onHeartbeat(confirms, now);
        lastHeartbeat = heartbeat;
        lastHeartbeatNanos = now.nanos();
        rememberedProgress = rememberedProgress.updatedWith(heartbeat.self(), heartbeat.dataDirectory());
        return isNewProcess;
    }

    /// Records that another process on the member's data directory sent a heartbeat while the known process still
    /// seems to be alive. A quick restart looks the same, so two processes are proven only if the known one sends
    /// another heartbeat.
    void recordPossibleCopy(HeartbeatVerdict.Refused copied) {
        possibleCopy = copied;
    }

    /// Returns and clears the rejection that [#recordPossibleCopy] recorded, or returns null if there is none. Called
    /// after a heartbeat of the known process, which proves the copy.
    HeartbeatVerdict.@Nullable Refused takeProvenCopy() {
        HeartbeatVerdict.Refused proven = possibleCopy;
        possibleCopy = null;
        return proven;
    }

    /// Keeps the member watched until it has confirmed a heartbeat that is yet to be sent.
    void beginProbe() {
        isProbed = true;
        probedAfterNanos = sentNanos;
    }

    /// Returns whether the member must be watched even if it is no neighbour and has no traffic.
    boolean needsWatch(Now now) {
        return isProbed || extension() == null || !reachability.isReachable() || reachability.isInDoubt(now);
    }

    boolean hasHeartbeatWithin(long millis, Now now) {
        return isHeard(now) && now.nanos() - lastHeartbeatNanos <= millis * NANOS_PER_MILLI;
    }

    /// Returns the suspicions in the member's last heartbeat.
    List<Suspicion> reportedSuspicions() {
        HeartbeatExtension extension = extension();
        return extension == null ? List.of() : extension.suspicions();
    }

    Contact nextContact(boolean isInPekkoCluster, Now now) {
        return new Contact(
                lastHeartbeat == null, isInPekkoCluster, isHeard(now) ? boot() : Contact.NO_BOOT, rememberedProgress);
    }

    HeartbeatExtension nextExtension(boolean isStopping, List<Suspicion> suspicions, List<NodeId> refuted, Now now) {
        sentNanos += Math.max(1, now.nanos() - sentNanos);
        HeartbeatExtension received = extension();
        return new HeartbeatExtension(
                sentNanos,
                received == null ? 0 : received.sentNanos(),
                received == null
                        ? 0
                        : Math.clamp((now.nanos() - lastHeartbeatNanos) / NANOS_PER_MILLI, 0, Integer.MAX_VALUE),
                reachability.isWatched(),
                isStopping,
                reachability.isSilent(now),
                suspicions,
                refuted);
    }

    /// Returns whether the member is certainly in no Pekko cluster. It must have reported so recently, and after
    /// this process started.
    boolean isOutsidePekkoCluster(Now now) {
        return lastHeartbeat != null
                && hasHeartbeatWithin(context.limits().unreachableMillis(), now)
                && hearsUs(lastHeartbeat)
                && !hasJoinedPekkoCluster();
    }

    /// Returns whether the known process has received a heartbeat that was sent at this time or later.
    boolean hasConfirmedSince(long nanos) {
        HeartbeatExtension extension = extension();
        return lastHeartbeat != null
                && extension != null
                && hearsUs(lastHeartbeat)
                && extension.echoedNanos() - nanos >= 0;
    }

    boolean hasJoinedPekkoCluster() {
        return lastHeartbeat != null && lastHeartbeat.contact().joined();
    }

    /// Returns the member as others see it.
    ///
    /// @param inPekko the stage of the known process according to Pekko Cluster
    MemberView view(MemberStage inPekko, Now now) {
        return lastHeartbeat == null
                ? new MemberView(node(), member.name(), null, false, null, false, false, MemberStage.OUTSIDE)
                : new MemberView(
                        node(),
                        member.name(),
                        lastHeartbeat.self(),
                        reachability.isReachable(),
                        lastHeartbeat.endpoints(),
                        hasJoinedPekkoCluster(),
                        lastHeartbeat.dataDirectory().isServing(),
                        stage(inPekko, now));
    }

    private MemberStage stage(MemberStage inPekko, Now now) {
        HeartbeatExtension extension = extension();
        if (extension == null) {
            return MemberStage.OUTSIDE;
        } else if (extension.isStopping()) {
            // A process that could not join the Pekko cluster cannot leave it either.
            return MemberStage.LEAVING;
        }
        return inPekko == MemberStage.OUTSIDE && !now.hasReached(joiningUntilNanos) ? MemberStage.JOINING : inPekko;
    }

    private @Nullable HeartbeatExtension extension() {
        return lastHeartbeat == null ? null : lastHeartbeat.extension();
    }

    private boolean hearsUs(Heartbeat heartbeat) {
        return heartbeat.contact().heardBoot() == context.ownBoot();
    }
}
