package io.murmur.cluster.load;

import io.murmur.cluster.load.LoadMessage.Refusals;
import io.murmur.cluster.load.LoadMessage.Reply;
import io.murmur.cluster.load.LoadMessage.Request;
import io.murmur.cluster.load.LoadMessage.Series;
import io.murmur.cluster.load.LoadMessage.Tuning;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records the load of this node, and fetches that of the other members. Not thread-safe.
///
/// After each interval, this node asks every reachable member for the intervals since its last reply. After a start or
/// an outage, the reply also has the member's copies of the intervals of other nodes. A restarted node thereby gets
/// back its own history, and that of nodes that are down.
///
/// A reply dates its intervals by their age. This node converts the ages to its own monotonic clock, with an error of
/// at most half the round trip. It therefore ignores a reply that took longer than [#ROUND_TRIP_MILLIS_MAX].
public final class LoadExchange {

    public static final int ROUND_TRIP_MILLIS_MAX = 4_000;

    /// The time between the end of an interval and the requests for it. The other nodes tick once in this time.
    static final int REQUEST_OFFSET_MILLIS = 2_000;

    /// A report or an interval describes the present for this long.
    static final int CURRENT_MILLIS = 25_000;

    /// The minimum time between two requests to a member. It doubles with each request that gets no reply.
    private static final int PAUSE_MILLIS = 1_500;

    private static final int DOUBLINGS_MAX = 5;

    /// How long samples are requested after [#wantSamples], and how long received ones are shown.
    private static final int SAMPLES_MILLIS = 6_000;

    /// The most nodes whose history one reply holds. This bounds its size in a large cluster.
    private static final int SERIES_MAX = 8;

    /// Another member.
    public record Member(NodeId id, String name, boolean isReachable) {}

    /// A request to send.
    public record Addressed(NodeId to, Request request) {}

    /// A member's last reply, without its intervals.
    private record Report(long requestMillis, NodeSummary summary, Samples samples) {}

    private static final class Peer {
        private final String name;
        private @Nullable Report report;
        private @Nullable Refusals refusals;
        private @Nullable Tuning tuning;
        /// Whether the member has replied since it was last unreachable.
        private boolean hasReplied;

        private int unanswered;
        private long askedMillis;
        private long askedRound;

        Peer(String name) {
            this.name = name;
        }
    }

    private final String self;
    private final IntervalRecorder recorder = new IntervalRecorder();
    private final LoadHistory history = new LoadHistory();
    private final TreeMap<NodeId, Peer> peers = new TreeMap<>();
    private long samplesUntilMillis = Long.MIN_VALUE;
    private long lastRound;

    /// @param self the name of this node
    public LoadExchange(String self) {
        this.self = self;
    }

    static long millisOf(Now now) {
        return Math.floorDiv(now.nanos(), 1_000_000);
    }

    /// Records this node's requests. Must be called about once per second while the node accepts clients.
    ///
    /// @param members the number of members, including this node
    /// @param counters provides the counts since this process started
    public void record(Now now, int members, Supplier<RequestCounts> counters) {
        Interval ended = recorder.record(millisOf(now), now.wallMillis(), members, counters);
        if (ended != null) {
            history.add(self, ended);
        }
    }

    /// Returns the requests that are due. Must be called about once per second.
    public List<Addressed> tick(Now now, List<Member> others) {
        long nowMillis = millisOf(now);
        long round = Math.floorDiv(now.wallMillis() - REQUEST_OFFSET_MILLIS, Interval.MILLIS);
        if (round != lastRound) {
            lastRound = round;
            history.dropExpired(nowMillis);
        }
        peers.keySet().retainAll(others.stream().map(Member::id).toList());
        List<Addressed> requests = new ArrayList<>();
        for (Member member : others) {
            Peer peer = peers.computeIfAbsent(member.id(), _ -> new Peer(member.name()));
            if (!member.isReachable()) {
                peer.hasReplied = false;
                peer.unanswered = 0;
            } else if (isDue(peer, nowMillis, round)) {
                peer.unanswered = Math.min(peer.unanswered + 1, DOUBLINGS_MAX);
                peer.askedMillis = nowMillis;
                peer.askedRound = round;
                requests.add(new Addressed(member.id(), requestFor(peer, nowMillis)));
            }
        }
        return requests;
    }

    private boolean isDue(Peer peer, long nowMillis, long round) {
        long waitedMillis = nowMillis - peer.askedMillis;
        if (peer.unanswered > 0) {
            return waitedMillis >= PAUSE_MILLIS << peer.unanswered;
        }
        boolean areSamplesDue = nowMillis < samplesUntilMillis && waitedMillis >= PAUSE_MILLIS;
        return !peer.hasReplied || round != peer.askedRound || areSamplesDue;
    }

    private Request requestFor(Peer peer, long nowMillis) {
        Report report = peer.report;
        // The margin covers the time that the request travels.
        long periodMillis =
                report == null ? Long.MAX_VALUE : nowMillis - report.requestMillis() + ROUND_TRIP_MILLIS_MAX;
        return new Request(
                nowMillis, (int) Math.min(periodMillis, LoadHistory.KEPT_MILLIS), nowMillis < samplesUntilMillis);
    }

    /// Asks the other members for samples of their commands during the next seconds.
    public void wantSamples(Now now) {
        samplesUntilMillis = millisOf(now) + SAMPLES_MILLIS;
    }

    /// Returns the reply to a request.
    public Reply answer(NodeId from, Request request, Now now, NodeSummary summary, Samples samples) {
        List<Series> series = nodesToReport(from, request)
                .map(node -> new Series(node, history.recent(node, request.periodMillis(), millisOf(now))))
                .filter(one -> !one.intervals().isEmpty())
                .limit(SERIES_MAX)
                .toList();
        return new Reply(request.sentMillis(), summary, samples, series);
    }

    /// Returns the nodes whose intervals the sender may lack. Those that it cannot ask come first.
    private Stream<String> nodesToReport(NodeId from, Request request) {
        if (request.periodMillis() <= CURRENT_MILLIS) {
            return Stream.of(self);
        }
        Peer sender = peers.get(from);
        Stream<String> both = sender == null ? Stream.of(self) : Stream.of(self, sender.name);
        return Stream.concat(both, history.longestSilentFirst().stream()).distinct();
    }

    /// Handles a reply.
    public void onReply(NodeId from, Reply reply, Now now) {
        Peer peer = peers.get(from);
        long roundTripMillis = millisOf(now) - reply.requestMillis();
        if (peer == null || roundTripMillis < 0 || roundTripMillis > ROUND_TRIP_MILLIS_MAX) {
            return;
        }
        peer.report = new Report(reply.requestMillis(), reply.summary(), reply.samples());
        peer.hasReplied = true;
        peer.unanswered = 0;
        long repliedMillis = reply.requestMillis() + roundTripMillis / 2;
        for (Series series : reply.history()) {
            series.intervals().forEach(interval -> history.add(series.node(), interval.shiftedBy(repliedMillis)));
        }
    }

    /// Handles the refusals that accompany a reply. Either of the two may be handled first.
    public void onRefusals(NodeId from, Refusals refusals) {
        Peer peer = peers.get(from);
        if (peer != null && (peer.refusals == null || refusals.requestMillis() > peer.refusals.requestMillis())) {
            peer.refusals = refusals;
        }
    }

    /// Returns the commands that the other members have refused, as of their current replies.
    public List<RefusedCommand> refusedAtOtherNodes(Now now) {
        List<RefusedCommand> all = new ArrayList<>();
        for (Peer peer : peers.values()) {
            Refusals refusals = peer.refusals;
            if (refusals != null && isCurrent(peer, refusals.requestMillis(), now)) {
                long ageMillis = millisOf(now) - refusals.requestMillis();
                refusals.commands().forEach(refused -> all.add(refused.olderBy(ageMillis)));
            }
        }
        return all;
    }

    /// Handles the changed settings that accompany a reply. Either of the two may be handled first.
    public void onTuning(NodeId from, Tuning tuning) {
        Peer peer = peers.get(from);
        if (peer != null && (peer.tuning == null || tuning.requestMillis() > peer.tuning.requestMillis())) {
            peer.tuning = tuning;
        }
    }

    /// Returns the changed settings of the other members by their names, as of their current replies.
    public SortedMap<String, List<TunedSetting>> tunedAtOtherNodes(Now now) {
        SortedMap<String, List<TunedSetting>> all = new TreeMap<>();
        for (Peer peer : peers.values()) {
            Tuning tuning = peer.tuning;
            if (tuning != null && isCurrent(peer, tuning.requestMillis(), now)) {
                all.put(peer.name, tuning.settings());
            }
        }
        return all;
    }

    /// Returns whether a message that accompanied a reply still applies. A later reply that came alone revokes it.
    private static boolean isCurrent(Peer peer, long requestMillis, Now now) {
        return (peer.report == null || peer.report.requestMillis() <= requestMillis)
                && millisOf(now) - requestMillis <= CURRENT_MILLIS;
    }

    /// Returns what this node knows now, given its own summary and samples.
    public ClusterLoad snapshot(Now now, NodeSummary summary, Samples samples) {
        SortedMap<String, ClusterLoad.Node> nodes = new TreeMap<>();
        nodes.put(self, new ClusterLoad.Node(summary, true, samples));
        for (Peer peer : peers.values()) {
            Report report = peer.report;
            if (report != null) {
                long ageMillis = millisOf(now) - report.requestMillis();
                boolean isCurrent = peer.hasReplied && ageMillis <= CURRENT_MILLIS;
                Samples recent = isCurrent && ageMillis <= SAMPLES_MILLIS ? report.samples() : Samples.NONE;
                nodes.put(peer.name, new ClusterLoad.Node(report.summary(), isCurrent, recent));
            }
        }
        return new ClusterLoad(now, nodes, history.copy());
    }
}
