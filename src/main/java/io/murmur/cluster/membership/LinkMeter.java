package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.heartbeat.LinkProbe;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Measures the links of this node, and collects the measurements of the other members. Not thread-safe.
///
/// Members send each other a [LinkProbe] when [LinkSchedule] says so. A probe echoes the timestamp of the last probe in
/// the other direction, and says how long it has held it. A sample is the time since that timestamp minus the holding
/// time, so clocks need not agree. [LinkEstimate] turns the samples into a time.
///
/// Both ends of a link measure it and report their time to all members. The smaller time counts, so all members get
/// the same result. A time is kept until its node leaves the cluster, but an outdated one yields to a current one.
public final class LinkMeter {

    /// The time between two rounds of probes.
    public static final long INTERVAL_MILLIS = 250;

    private static final long NANOS_PER_MICRO = 1_000;
    /// A probe that was held for longer is not echoed, because the two clocks may run at slightly different rates.
    private static final long HELD_NANOS_MAX = 1_000_000_000;
    /// The age at which a time is outdated in a small cluster.
    private static final long OUTDATED_NANOS_MIN = 10_000_000_000L;

    /// Twice the time between two probes of idle links.
    private static final long OUTDATED_NANOS_PER_PROBE = 2_000_000_000L;

    /// A time that one end of a link has measured, and when this node learnt it.
    private record Measurement(int micros, long learntNanos) {}

    /// A probe that has not been echoed yet.
    private record Received(long boot, long sentNanos, long arrivedNanos) {}

    /// A result of [#times].
    ///
    /// @param oldestNanos when the oldest measurement that was current at `builtNanos` was learnt
    private record Built(LinkTimes times, long builtNanos, long oldestNanos) {}

    /// The state of one member, which may be this node.
    private static final class Member {
        private final LinkEstimate estimate = new LinkEstimate();
        /// The times that this member has measured, by the other end of the link.
        private final TreeMap<NodeId, Measurement> measurements = new TreeMap<>();
        private @Nullable Received received;
        /// The last node whose time was reported to this member.
        private @Nullable NodeId lastReported;
    }

    private final NodeId self;
    private final long boot;
    private final Member own = new Member();
    private final Map<NodeId, Member> members = new TreeMap<>();
    /// Null if a time has changed since the last call of [#times].
    private @Nullable Built built;

    /// Creates a meter that knows no other member.
    ///
    /// @param boot the boot number of this process
    public LinkMeter(NodeId self, long boot) {
        this.self = self;
        this.boot = boot;
        members.put(self, own);
    }

    /// Sets the members of the cluster, and forgets the links of former members.
    public void setMembers(Collection<NodeId> nodes) {
        nodes.forEach(node -> members.computeIfAbsent(node, _ -> new Member()));
        if (members.keySet().removeIf(node -> !node.equals(self) && !nodes.contains(node))) {
            members.values().forEach(member -> member.measurements.keySet().retainAll(members.keySet()));
            built = null;
        }
    }

    /// Returns the next probe for a member. It must be sent at once.
    public LinkProbe nextProbe(NodeId to, long nowNanos) {
        Member member = members.get(to);
        return member == null
                ? new LinkProbe(nowNanos, LinkProbe.Echo.NONE, List.of())
                : new LinkProbe(nowNanos, takeEcho(member, nowNanos), nextTimes(member));
    }

    private static LinkProbe.Echo takeEcho(Member member, long nowNanos) {
        Received received = member.received;
        member.received = null;
        if (received == null) {
            return LinkProbe.Echo.NONE;
        }
        long heldNanos = nowNanos - received.arrivedNanos();
        return heldNanos < 0 || heldNanos > HELD_NANOS_MAX
                ? LinkProbe.Echo.NONE
                : new LinkProbe.Echo(received.boot(), received.sentNanos(), (int) (heldNanos / NANOS_PER_MICRO));
    }

    /// Returns this node's times, continuing after the last one that the member has been sent.
    private List<LinkProbe.Time> nextTimes(Member member) {
        int count = Math.min(own.measurements.size(), LinkProbe.TIMES_MAX);
        List<LinkProbe.Time> times = new ArrayList<>(count);
        while (times.size() < count) {
            var following = member.lastReported == null ? null : own.measurements.higherEntry(member.lastReported);
            var entry = following == null ? own.measurements.firstEntry() : following;
            times.add(new LinkProbe.Time(entry.getKey(), entry.getValue().micros()));
            member.lastReported = entry.getKey();
        }
        return times;
    }

    /// Handles a probe. Probes of nodes that are not members are ignored.
    ///
    /// @param senderBoot the boot number of the process that sent the probe
    /// @param nowNanos the time at which the probe arrived
    public void onProbe(NodeId from, long senderBoot, LinkProbe probe, long nowNanos) {
        Member member = members.get(from);
        if (member == null || from.equals(self)) {
            return;
        }
        member.received = new Received(senderBoot, probe.sentNanos(), nowNanos);
        for (LinkProbe.Time time : probe.times()) {
            if (members.containsKey(time.to()) && !time.to().equals(from)) {
                store(member, time.to(), new Measurement(time.micros(), nowNanos));
            }
        }
        LinkProbe.Echo echo = probe.echo();
        long sampleMicros = (nowNanos - echo.sentNanos()) / NANOS_PER_MICRO - echo.heldMicros();
        // A sample is negative if this node's monotonic clock stood still, for example in a suspended machine.
        if (echo.boot() == boot && sampleMicros >= 0) {
            member.estimate.add((int) Math.min(sampleMicros, Integer.MAX_VALUE), nowNanos - probe.sentNanos());
            if (member.estimate.isKnown()) {
                store(own, from, new Measurement(member.estimate.micros(), nowNanos));
            }
        }
    }

    private void store(Member member, NodeId to, Measurement measurement) {
        Measurement previous = member.measurements.put(to, measurement);
        if (previous == null
                || previous.micros() != measurement.micros()
                || (built != null && isOutdated(previous, built.builtNanos()))) {
            built = null;
        }
    }

    /// Returns the times of all links that either end has measured. The result is reused until a measurement changes
    /// or may have become outdated.
    public LinkTimes times(long nowNanos) {
        if (built == null || nowNanos - built.oldestNanos() > outdatedNanos()) {
            built = new Built(buildTimes(nowNanos), nowNanos, nowNanos - greatestCurrentAge(nowNanos));
        }
        return built.times();
    }

    private long greatestCurrentAge(long nowNanos) {
        return members.values().stream()
                .flatMap(member -> member.measurements.values().stream())
                .filter(measurement -> !isOutdated(measurement, nowNanos))
                .mapToLong(measurement -> nowNanos - measurement.learntNanos())
                .reduce(0, Math::max);
    }

    private LinkTimes buildTimes(long nowNanos) {
        LinkTimes.Builder builder = LinkTimes.builder();
        members.forEach((from, member) -> member.measurements.forEach((to, measurement) -> {
            Member other = members.get(to);
            Measurement reverse = other == null ? null : other.measurements.get(from);
            builder.put(from, to, reverse == null ? measurement.micros() : combine(measurement, reverse, nowNanos));
        }));
        return builder.build();
    }

    private boolean isOutdated(Measurement measurement, long nowNanos) {
        return nowNanos - measurement.learntNanos() > outdatedNanos();
    }

    /// Idle links take turns, and so do the times that a probe carries.
    private long outdatedNanos() {
        return Math.max(
                OUTDATED_NANOS_MIN,
                OUTDATED_NANOS_PER_PROBE * members.size() * Math.ceilDiv(members.size(), LinkProbe.TIMES_MAX));
    }

    private int combine(Measurement one, Measurement other, long nowNanos) {
        if (isOutdated(one, nowNanos) == isOutdated(other, nowNanos)) {
            return Math.min(one.micros(), other.micros());
        }
        return isOutdated(one, nowNanos) ? other.micros() : one.micros();
    }

    /// Returns whether the link to a member should be probed even if it is idle.
    boolean needsSamples(NodeId node) {
        Member member = members.get(node);
        return member != null && member.estimate.needsSamples();
    }
}
