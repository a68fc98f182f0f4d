package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatCheck;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatVerdict;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.machine.Now;
import org.jspecify.annotations.Nullable;

/// What this process knows of another member.
///
/// Unknown -> known: its first heartbeat was accepted. Later heartbeats replace the earlier ones.
final class PeerState {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final FormedCluster.Member member;
    private final long ownBoot;
    private final long silenceNanos;
    private final long doubtNanos;
    private final ClockOffsetWindow clock;
    private @Nullable Heartbeat last;
    private long saidHeartbeatAt;
    private long heardAt;
    /// When it last reported that it hears this process. Meaningless if it never did.
    private long heardUsAt;
    private boolean heardUs;
    /// Whether the known process seems to have ended since its last heartbeat.
    private boolean ended;
    private HeartbeatVerdict.@Nullable Refused suspicion;
    private PeerProgress remembered;

    PeerState(FormedCluster.Member member, long ownBoot, PeerProgress remembered, MembershipLimits limits) {
        this.member = member;
        this.remembered = remembered;
        this.ownBoot = ownBoot;
        this.silenceNanos = limits.unreachableMillis() * NANOS_PER_MILLI;
        this.doubtNanos = limits.doubtMillis() * NANOS_PER_MILLI;
        this.clock = new ClockOffsetWindow(limits.windowMillis());
    }

    FormedCluster.Member member() {
        return member;
    }

    ClockOffsetWindow clock() {
        return clock;
    }

    boolean isKnown() {
        return last != null;
    }

    /// Whether it ever answered this process.
    boolean hasHeardUs() {
        return heardUs;
    }

    /// The last epoch that it has said to know; 0 if it was not heard.
    long epoch() {
        return last == null ? 0 : last.epoch();
    }

    /// Known progress of its data directory.
    PeerProgress remembered() {
        return remembered;
    }

    /// The state against which its next heartbeat is checked. Only heartbeats prove that a certain process is alive.
    /// Other frames contain no boot number here, so frames of a restarted process would make the previous one seem
    /// alive for ever.
    HeartbeatCheck.@Nullable Known known(Now now) {
        return last == null ? null : new HeartbeatCheck.Known(last.self(), hasSaidHeartbeatLately(now));
    }

    /// Adopts an accepted heartbeat.
    ///
    /// @return whether it comes from another process than the previous one, or is the first
    boolean accept(Heartbeat heartbeat, long senderWallMillis, Now now) {
        boolean fresh = last == null || last.self().boot() != heartbeat.self().boot();
        if (fresh) {
            clock.clear();
            suspicion = null;
            heardUs = false;
        }
        if (hearsUs(heartbeat)) {
            heardUs = true;
            heardUsAt = now.nanos();
        }
        last = heartbeat;
        ended = false;
        remembered = remembered.after(heartbeat.self(), heartbeat.dataDirectory());
        saidHeartbeatAt = now.nanos();
        heardAt = now.nanos();
        clock.sample(senderWallMillis, now);
        return fresh;
    }

    /// Another process on its data directory sent a heartbeat while the known process still seems to be alive. A quick
    /// restart looks the same. So there are two processes only if the known one sends another heartbeat.
    void suspect(HeartbeatVerdict.Refused copied) {
        suspicion = copied;
    }

    /// The suspicion that the known process has just confirmed with a heartbeat; null if there was none.
    HeartbeatVerdict.@Nullable Refused takeSuspicion() {
        HeartbeatVerdict.Refused confirmed = suspicion;
        suspicion = null;
        return confirmed;
    }

    /// The process with this boot number seems to have ended. Its last frames may still arrive, so only a heartbeat
    /// proves the opposite.
    void end(long boot) {
        ended = last != null && last.self().boot() == boot;
    }

    void frameHeard(Now now) {
        heardAt = now.nanos();
    }

    /// This process was stopped, so the others only seemed to be silent.
    void forgiveSilence(long nanos) {
        heardAt += nanos;
        heardUsAt += nanos;
    }

    /// The boot number for the next heartbeat to this member, if it was heard of recently.
    long heardBoot(Now now) {
        return last != null && isHeard(now) ? last.self().boot() : Contact.NOBODY;
    }

    /// Whether a Pekko cluster may be founded without this member: it has reported recently, and after this process
    /// started, that it is in none.
    boolean isSurelyOutside(Now now) {
        return last != null
                && hasSaidHeartbeatLately(now)
                && hearsUs(last)
                && !last.contact().joined();
    }

    MemberView view(Now now) {
        return last == null
                ? new MemberView(member.node(), member.name(), null, false, null, false, false)
                : new MemberView(
                        member.node(),
                        member.name(),
                        last.self(),
                        isHeard(now) && hasHeardUsLately(last, now),
                        last.endpoints(),
                        last.contact().joined(),
                        last.dataDirectory().answers());
    }

    private boolean hearsUs(Heartbeat heartbeat) {
        return heartbeat.contact().hears() == ownBoot;
    }

    /// A report that it does not hear this process may be outdated: after a pause of this process, the next heartbeat
    /// corrects it. So it is believed only after some time.
    private boolean hasHeardUsLately(Heartbeat heartbeat, Now now) {
        return hearsUs(heartbeat) || (heardUs && now.nanos() - heardUsAt <= doubtNanos);
    }

    private boolean isHeard(Now now) {
        return !ended && now.nanos() - heardAt <= silenceNanos;
    }

    private boolean hasSaidHeartbeatLately(Now now) {
        return !ended && now.nanos() - saidHeartbeatAt <= silenceNanos;
    }
}
