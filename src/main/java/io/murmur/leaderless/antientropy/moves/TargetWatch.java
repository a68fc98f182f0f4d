package io.murmur.leaderless.antientropy.moves;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.TargetState;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Asks the gateways of this region for the targets of the held objects, in rounds. A round also follows the marks for
/// which those targets are held, and ends with a [WaitGraph]. Mutable.
final class TargetWatch {
    private static final int MARKS_PER_REQUEST = 1_024;

    /// The pause between two rounds. It doubles while nothing new is held.
    private static final long PAUSE_MILLIS_MIN = 4;

    /// The pause also grows with the number of marks, so that a backlog does not occupy the node.
    private static final int MARKS_PER_PAUSE_MILLI = 100;

    /// How long one mark has been waited for.
    private static final class Wait {
        private final long sinceNanos;
        /// When all linked clusters had first sent all they had, although the target was missing.
        private @Nullable Long firstLackedNanos;

        Wait(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    private final MoveSettings settings;
    private final Correlations correlations;
    private final Map<Long, List<MoveMark>> unanswered = new TreeMap<>();
    private Map<MoveMark, Wait> asked = new LinkedHashMap<>();
    private Map<MoveMark, Wait> askedBefore = new LinkedHashMap<>();
    private Map<MoveMark, TargetState> arrived = new LinkedHashMap<>();
    private boolean isInRound;
    /// When the round began, or when the last one ended.
    private long changedNanos;

    private long pauseMillis;

    TargetWatch(MoveSettings settings, Correlations correlations) {
        this.settings = settings;
        this.correlations = correlations;
    }

    /// Shortens the pause, because something has changed.
    void hurry() {
        pauseMillis = 0;
    }

    boolean isDue(Now now) {
        long millis = Math.max(pauseMillis, askedBefore.size() / MARKS_PER_PAUSE_MILLI);
        return !isInRound && (millis == 0 || millisSince(changedNanos, now) >= millis);
    }

    void begin(List<MoveMark> marks, ClusterState cluster, Now now, Outputs<?> out) {
        isInRound = true;
        changedNanos = now.nanos();
        pauseMillis = Math.clamp(2 * pauseMillis, PAUSE_MILLIS_MIN, settings.resendMillis() / 2);
        ask(unasked(marks, now), cluster, out);
    }

    private List<MoveMark> unasked(List<MoveMark> marks, Now now) {
        List<MoveMark> added = new ArrayList<>();
        for (MoveMark mark : marks) {
            if (!asked.containsKey(mark)) {
                asked.put(mark, Objects.requireNonNullElseGet(askedBefore.get(mark), () -> new Wait(now.nanos())));
                added.add(mark);
            }
        }
        return added;
    }

    private void ask(List<MoveMark> marks, ClusterState cluster, Outputs<?> out) {
        Map<NodeId, List<MoveMark>> byGateway = new TreeMap<>();
        for (MoveMark mark : marks) {
            if (cluster.epochOf(mark.partition()) == 0) {
                // A client has made the mark up, in a context token.
                arrived.put(mark, new TargetState(TargetState.Arrival.ON_ALL, TargetState.NEVER, false, List.of()));
                continue;
            }
            NodeId gateway = cluster.gatewayOf(mark.partition());
            if (gateway != null) {
                byGateway.computeIfAbsent(gateway, _ -> new ArrayList<>()).add(mark);
            }
        }
        byGateway.forEach((gateway, ofGateway) -> {
            for (int from = 0; from < ofGateway.size(); from += MARKS_PER_REQUEST) {
                var request = new SyncMessage.AskTargets(
                        correlations.next(),
                        ofGateway.subList(from, Math.min(from + MARKS_PER_REQUEST, ofGateway.size())));
                unanswered.put(request.correlation(), request.marks());
                out.send(gateway, request);
            }
        });
    }

    void onShown(SyncMessage.TargetsShown reply, ClusterState cluster, Now now, Outputs<?> out) {
        List<MoveMark> marks = unanswered.remove(reply.correlation());
        if (marks == null || reply.states().isEmpty() || reply.states().size() > marks.size()) {
            return;
        }
        changedNanos = now.nanos();
        List<MoveMark> next = new ArrayList<>(marks.subList(reply.states().size(), marks.size()));
        for (int i = 0; i < reply.states().size(); i++) {
            TargetState state = reply.states().get(i);
            if (countsAsArrived(state, Objects.requireNonNull(asked.get(marks.get(i))), now)) {
                arrived.put(marks.get(i), state);
            }
            next.addAll(unasked(state.waitsFor(), now));
        }
        ask(next, cluster, out);
    }

    private boolean countsAsArrived(TargetState state, Wait wait, Now now) {
        return switch (state.arrival()) {
            case PENDING -> false;
            case MISSING -> isLost(state, wait, now);
            // A `passive` read may ask any replica. But one that stays behind must not stop the moves.
            case ON_MAJORITY -> millisSince(wait.sinceNanos, now) >= settings.resendMillis();
            case ON_ALL -> true;
        };
    }

    /// Returns whether no linked cluster will ever send the missing events. One complete pull does not show that,
    /// because the other gateway may be behind the replicas of its own region.
    private boolean isLost(TargetState state, Wait wait, Now now) {
        if (state.fetchedAgoMillis() == TargetState.NEVER) {
            wait.firstLackedNanos = null;
            return false;
        } else if (state.fetchedAgoMillis() >= millisSince(wait.sinceNanos, now)) {
            return false;
        } else if (wait.firstLackedNanos == null) {
            wait.firstLackedNanos = now.nanos();
        }
        return millisSince(wait.firstLackedNanos, now) - state.fetchedAgoMillis() >= settings.lostAfterMillis();
    }

    /// Ends the round and returns its result, if all replies have arrived or are overdue. Otherwise returns null.
    @Nullable
    WaitGraph finish(Now now) {
        if (!isInRound || (!unanswered.isEmpty() && millisSince(changedNanos, now) < settings.resendMillis() / 2)) {
            return null;
        }
        var graph = new WaitGraph(arrived);
        if (!unanswered.isEmpty()) {
            // A lost reply hides the marks behind it. They must keep their times.
            askedBefore.forEach(asked::putIfAbsent);
        }
        askedBefore = asked;
        endRound(now);
        return graph;
    }

    /// Forgets all marks, because nothing is held any more.
    void clear(Now now) {
        if (isInRound || !askedBefore.isEmpty()) {
            askedBefore = new LinkedHashMap<>();
            endRound(now);
        }
    }

    private void endRound(Now now) {
        isInRound = false;
        changedNanos = now.nanos();
        unanswered.clear();
        asked = new LinkedHashMap<>();
        arrived = new LinkedHashMap<>();
    }

    private static long millisSince(long nanos, Now now) {
        return (now.nanos() - nanos) / MoveSettings.NANOS_PER_MILLI;
    }
}
