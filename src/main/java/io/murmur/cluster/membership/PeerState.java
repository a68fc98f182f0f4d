package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatCheck;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatVerdict;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.machine.Now;
import org.jspecify.annotations.Nullable;

/// The state that [MembershipMachine] keeps about one other member.
///
/// The member is unknown until its first heartbeat is accepted. Each later heartbeat replaces the previous one.
final class PeerState {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final FormedCluster.Member member;
    private final long ownBoot;
    private final long unreachableNanos;
    /// How long the member may report that it gets no heartbeats from this process before it counts as unreachable.
    private final long doubtNanos;
    private final ClockOffsetWindow clock;
    private @Nullable Heartbeat lastHeartbeat;
    private long roundTripNanos;
    private long lastHeartbeatNanos;
    private long lastMessageNanos;
    /// The time at which the member last reported that it receives this process's heartbeats. Valid only if
    /// `heardUs` is true.
    private long heardUsAtNanos;
    private boolean heardUs;
    /// Whether the member's known process seems to have ended since its last heartbeat.
    private boolean hasEnded;
    private HeartbeatVerdict.@Nullable Refused suspicion;
    private PeerProgress rememberedProgress;

    PeerState(FormedCluster.Member member, long ownBoot, PeerProgress rememberedProgress, MembershipLimits limits) {
        this.member = member;
        this.rememberedProgress = rememberedProgress;
        this.ownBoot = ownBoot;
        this.unreachableNanos = limits.unreachableMillis() * NANOS_PER_MILLI;
        this.doubtNanos = limits.doubtMillis() * NANOS_PER_MILLI;
        this.clock = new ClockOffsetWindow(limits.clockWindowMillis());
    }

    FormedCluster.Member member() {
        return member;
    }

    ClockOffsetWindow clock() {
        return clock;
    }

    boolean isKnown() {
        return lastHeartbeat != null;
    }

    /// Returns whether the member's current process has ever confirmed a heartbeat of this process.
    boolean hasHeardUs() {
        return heardUs;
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
    ///
    /// Only heartbeats prove that a particular process is alive. Other frames are recorded here without a boot
    /// number, so the frames of a restarted process would make its predecessor seem alive forever.
    HeartbeatCheck.@Nullable KnownProcess knownProcess(Now now) {
        return lastHeartbeat == null
                ? null
                : new HeartbeatCheck.KnownProcess(lastHeartbeat.self(), hasRecentHeartbeat(now));
    }

    /// Records an accepted heartbeat.
    ///
    /// @return whether it is the first heartbeat, or comes from another process than the previous one
    boolean accept(Heartbeat heartbeat, long senderWallMillis, Now now) {
        boolean isNewProcess = lastHeartbeat == null
                || lastHeartbeat.self().boot() != heartbeat.self().boot();
        if (isNewProcess) {
            clock.clear();
            suspicion = null;
            heardUs = false;
        }
        if (hearsUs(heartbeat)) {
            heardUs = true;
            heardUsAtNanos = now.nanos();
        }
        lastHeartbeat = heartbeat;
        hasEnded = false;
        rememberedProgress = rememberedProgress.updatedWith(heartbeat.self(), heartbeat.dataDirectory());
        lastHeartbeatNanos = now.nanos();
        lastMessageNanos = now.nanos();
        clock.addSample(senderWallMillis, now);
        return isNewProcess;
    }

    /// Records that another process on the member's data directory sent a heartbeat while the known process still
    /// seems to be alive. A quick restart looks the same, so two processes are proven only if the known one sends
    /// another heartbeat.
    void suspect(HeartbeatVerdict.Refused copied) {
        suspicion = copied;
    }

    /// Returns and clears the rejection that [#suspect] recorded, or returns null if there is none. Called after a
    /// heartbeat of the known process, which confirms the suspicion.
    HeartbeatVerdict.@Nullable Refused takeSuspicion() {
        HeartbeatVerdict.Refused confirmed = suspicion;
        suspicion = null;
        return confirmed;
    }

    /// Records that the process with this boot number seems to have ended. Its last frames may still arrive, so
    /// only a heartbeat proves that it is alive.
    void markEnded(long boot) {
        hasEnded = lastHeartbeat != null && lastHeartbeat.self().boot() == boot;
    }

    /// Sets the measured round trip time of the link to the member.
    void setRoundTrip(long nanos) {
        roundTripNanos = nanos;
    }

    void onFrame(Now now) {
        lastMessageNanos = now.nanos();
    }

    /// Discounts a pause of this process, during which the member only seemed to be silent.
    void discountPause(long pauseNanos) {
        lastMessageNanos += pauseNanos;
        heardUsAtNanos += pauseNanos;
    }

    /// Returns the value of [Contact#heardBoot] for the next heartbeat to this member: the member's boot number if a
    /// message from it arrived recently, and otherwise [Contact#NO_BOOT].
    long heardBoot(Now now) {
        return lastHeartbeat != null && hasRecentMessage(now)
                ? lastHeartbeat.self().boot()
                : Contact.NO_BOOT;
    }

    /// Returns whether the member is certainly in no Pekko cluster. It must have reported so recently, and after
    /// this process started.
    boolean isOutsidePekkoCluster(Now now) {
        return lastHeartbeat != null
                && hasRecentHeartbeat(now)
                && hearsUs(lastHeartbeat)
                && !lastHeartbeat.contact().joined();
    }

    MemberView view(Now now) {
        return lastHeartbeat == null
                ? new MemberView(member.node(), member.name(), null, false, null, false, false)
                : new MemberView(
                        member.node(),
                        member.name(),
                        lastHeartbeat.self(),
                        // The member is reachable only if messages arrive in both directions.
                        hasRecentMessage(now) && hasHeardUsLately(lastHeartbeat, now),
                        lastHeartbeat.endpoints(),
                        lastHeartbeat.contact().joined(),
                        lastHeartbeat.dataDirectory().isServing());
    }

    private boolean hearsUs(Heartbeat heartbeat) {
        return heartbeat.contact().heardBoot() == ownBoot;
    }

    /// Returns whether the member has recently reported that it receives this process's heartbeats. A negative
    /// report is believed only after some time, because after a pause of this process the next heartbeat corrects
    /// it. The correction takes a round trip to arrive.
    private boolean hasHeardUsLately(Heartbeat heartbeat, Now now) {
        return hearsUs(heartbeat) || (heardUs && now.nanos() - heardUsAtNanos <= doubtNanos + roundTripNanos);
    }

    private boolean hasRecentMessage(Now now) {
        return !hasEnded && now.nanos() - lastMessageNanos <= unreachableNanos;
    }

    private boolean hasRecentHeartbeat(Now now) {
        return !hasEnded && now.nanos() - lastHeartbeatNanos <= unreachableNanos;
    }
}
