package io.murmur.sim.check;

import io.murmur.leaderless.value.change.Refusal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Records which nodes and links had faults in a run, and when. From that it determines whether a client's request
/// had to succeed. Instances are mutable.
public final class Conditions {

    /// The time in nanoseconds for which nodes may fail to detect a change. A reply that depends on the change is
    /// not required before this time has passed.
    public static final long SETTLE_NANOS = 1_000_000_000;

    private static final long ONGOING = Long.MAX_VALUE;

    private record Span(long from, long to) {
        boolean meets(long first, long last) {
            return from <= last && first <= to;
        }

        boolean contains(long first, long last) {
            return from <= first && last <= to;
        }
    }

    /// The periods of one kind of fault. The last period may still be open.
    private static final class Trouble {
        private final List<Span> spans = new ArrayList<>();

        void set(boolean on, long nanos) {
            boolean isOn = !spans.isEmpty() && spans.getLast().to() == ONGOING;
            if (on && !isOn) {
                spans.add(new Span(nanos, ONGOING));
            } else if (!on && isOn) {
                spans.add(new Span(spans.removeLast().from(), nanos));
            }
        }

        boolean meets(long first, long last) {
            return spans.stream().anyMatch(span -> span.meets(first, last));
        }

        boolean lasts(long first, long last) {
            return spans.stream().anyMatch(span -> span.contains(first, last));
        }
    }

    /// Abilities that the replicas of a node may lose for a while.
    public enum Ability {
        /// Create events.
        NAME,
        /// Store and acknowledge events.
        STORE,
        /// Serve reads.
        ANSWER
    }

    private final List<Trouble> away = new ArrayList<>();
    private final List<Map<Ability, Trouble>> unable = new ArrayList<>();
    private final Trouble[][] linkDown;
    private final List<Load> loads = new ArrayList<>(List.of(new Load(0, 0)));

    /// The number of requests that were in flight from a given moment on.
    private record Load(long from, int requests) {}

    public Conditions(int nodes) {
        linkDown = new Trouble[nodes][nodes];
        for (int from = 0; from < nodes; from++) {
            away.add(new Trouble());
            Map<Ability, Trouble> troubles = new EnumMap<>(Ability.class);
            for (Ability ability : Ability.values()) {
                troubles.put(ability, new Trouble());
            }
            unable.add(troubles);
            for (int to = 0; to < nodes; to++) {
                linkDown[from][to] = new Trouble();
            }
        }
    }

    /// Records whether the process of `node` is down or paused.
    public void away(int node, boolean on, long nanos) {
        away.get(node).set(on, nanos);
    }

    /// Records that a paused node has sent a message, after which the others consider it reachable for a while.
    public void heardWhileAway(int node, long nanos) {
        away(node, false, nanos);
        away(node, true, nanos);
    }

    /// Records the abilities that the replicas of `node` lack from this time on. They have all other abilities.
    public void unable(int node, Set<Ability> what, long nanos) {
        unable.get(node).forEach((ability, trouble) -> trouble.set(what.contains(ability), nanos));
    }

    /// Records why the replicas of `node` refuse requests from this time on. `why` is null if they do not refuse.
    public void closed(int node, @Nullable Refusal why, long nanos) {
        unable(
                node,
                switch (why) {
                    case DISK_FULL -> EnumSet.of(Ability.NAME, Ability.STORE);
                    case CLOCK_AHEAD -> EnumSet.of(Ability.NAME);
                    case ROTTEN, BOOTSTRAPPING -> EnumSet.allOf(Ability.class);
                    case null, default -> EnumSet.noneOf(Ability.class);
                },
                nanos);
    }

    /// Records whether messages from one node to the other are dropped.
    public void linkDown(int from, int to, boolean on, long nanos) {
        linkDown[from][to].set(on, nanos);
    }

    /// Adds `more`, which may be negative, to the number of requests in flight.
    public void underWay(int more, long nanos) {
        loads.add(new Load(nanos, loads.getLast().requests() + more));
    }

    /// Returns whether more than `places` requests were in flight at some moment from `first` on. A request counts
    /// against the limit of one coordinator at a time, so with fewer requests no coordinator can have been full.
    public boolean isCrowded(int places, long first) {
        int most = 0;
        for (Load load : loads) {
            most = load.from() < first ? load.requests() : Math.max(most, load.requests());
        }
        return most > places;
    }

    /// Returns whether all nodes were running, could reach each other and had working replicas, for long enough
    /// that all nodes knew it.
    public boolean areGood(long first, long last) {
        long from = first - SETTLE_NANOS;
        for (int node = 0; node < away.size(); node++) {
            if (isAway(node, from, last)
                    || unable.get(node).values().stream().anyMatch(trouble -> trouble.meets(from, last))
                    || Arrays.stream(linkDown[node]).anyMatch(trouble -> trouble.meets(from, last))) {
                return false;
            }
        }
        return true;
    }

    /// Returns whether no link between these nodes went down or came up, for long enough that all nodes knew it.
    public boolean areLinksSteady(List<Integer> nodes, long first, long last) {
        long from = first - SETTLE_NANOS;
        return nodes.stream()
                .flatMap(one -> nodes.stream().map(other -> linkDown[one][other]))
                .allMatch(trouble -> !trouble.meets(from, last) || trouble.lasts(from, last));
    }

    /// A client request, from its start to its end.
    ///
    /// @param replicas the replicas of the request's key
    /// @param needed the number of replicas that the request needs
    public record Request(int coordinator, List<Integer> replicas, int needed, boolean writes, long first, long last) {}

    /// Returns whether `request` had to succeed. That requires all of these:
    ///
    /// - The node that received the request was running and could reach enough replicas the whole time.
    /// - If another replica must coordinate, the replicas could also reach each other.
    /// - All other replicas were unreachable the whole time, so that no node could consider them reachable.
    public boolean owes(Request request) {
        long from = request.first() - SETTLE_NANOS;
        long last = request.last();
        int asked = request.coordinator();
        List<Integer> there = new ArrayList<>();
        for (int replica : request.replicas()) {
            if (replica == asked || !isApart(asked, replica, from, last)) {
                there.add(replica);
            }
        }
        List<Integer> counting = there.stream()
                .filter(replica -> can(replica, request.writes() ? Ability.STORE : Ability.ANSWER, from, last))
                .toList();
        boolean isSteady = !isAway(asked, from, last)
                && there.stream()
                        .allMatch(replica -> !isAway(replica, from, last)
                                && isJoined(asked, replica, from, last)
                                && isUnchanging(replica, request.first(), last));
        return isSteady
                && counting.size() >= request.needed()
                && (mayCoordinate(counting, request, asked, from)
                        || (areJoined(there, from, last)
                                && there.stream()
                                        .anyMatch(replica -> mayCoordinate(counting, request, replica, from))));
    }

    private boolean mayCoordinate(List<Integer> counting, Request request, int replica, long from) {
        return counting.contains(replica) && (!request.writes() || can(replica, Ability.NAME, from, request.last()));
    }

    /// Returns whether the node's abilities stayed the same. If a disk fills up between the two rounds of a write,
    /// the outcome of the write is unknown.
    private boolean isUnchanging(int node, long first, long last) {
        return unable.get(node).values().stream()
                .allMatch(trouble -> !trouble.meets(first, last) || trouble.lasts(first, last));
    }

    private boolean can(int node, Ability ability, long from, long last) {
        Trouble trouble = unable.get(node).get(ability);
        return trouble != null && !trouble.meets(from, last);
    }

    private boolean isAway(int node, long from, long last) {
        return away.get(node).meets(from, last);
    }

    private boolean areJoined(List<Integer> nodes, long from, long last) {
        return nodes.stream().allMatch(one -> nodes.stream().allMatch(other -> isJoined(one, other, from, last)));
    }

    private boolean isJoined(int one, int other, long from, long last) {
        return !linkDown[one][other].meets(from, last) && !linkDown[other][one].meets(from, last);
    }

    private boolean isApart(int one, int other, long from, long last) {
        return away.get(other).lasts(from, last)
                || (linkDown[one][other].lasts(from, last) && linkDown[other][one].lasts(from, last));
    }
}
