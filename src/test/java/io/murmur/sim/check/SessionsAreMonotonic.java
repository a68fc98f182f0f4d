package io.murmur.sim.check;

import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Checks the session guarantees. Each version of a key that a read or write shows to a session must include all
/// versions that the session was shown before it sent the request.
///
/// For reads, that means "read your writes" and "monotonic reads". For writes, it means "monotonic writes" and
/// "writes follow reads" (Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994).
///
/// A late retry overlaps with the client's next requests, as on a second connection with the session's token. Replies
/// that arrive while it is under way are not in that token, so they bind only later requests.
///
/// A read with R = 1 can show a write that only one replica holds. If that row then becomes corrupt, no rule could show
/// the write again, and the session continues without it.
public final class SessionsAreMonotonic implements Checker {

    private record Seen(long session, Key key) implements Comparable<Seen> {
        @Override
        public int compareTo(Seen other) {
            int bySession = Long.compare(session, other.session);
            return bySession == 0 ? key.compareTo(other.key) : bySession;
        }
    }

    @Override
    public void check(History history) {
        // All that a session has seen of a key, by the time of each reply.
        TreeMap<Seen, TreeMap<Long, VersionVector>> seen = new TreeMap<>();
        List<Fact.Corrupted> corrupted = history.all(Fact.Corrupted.class);
        for (Fact.Shown shown : history.all(Fact.Shown.class)) {
            TreeMap<Long, VersionVector> byTime =
                    seen.computeIfAbsent(new Seen(shown.session(), shown.key()), _ -> new TreeMap<>());
            VersionVector before = seenAt(shown.sentNanos(), byTime);
            for (Fact.Corrupted row : corrupted) {
                if (row.key().equals(shown.key()) && row.nanos() <= shown.nanos()) {
                    before = withoutOnlyCopies(before, row);
                }
            }
            VersionVector purged = history.purgedBefore(shown.key(), shown.nanos());
            if (before.size() > 0) {
                history.judged("SessionsAreMonotonic");
            }
            if (byTime.higherKey(shown.sentNanos()) != null) {
                history.judged("SessionsAreMonotonic.overlaps");
            }
            if (!shown.context().merge(purged).dominates(before)) {
                history.violate("session " + shown.session() + " was shown " + shown.context() + " of " + shown.key()
                        + ", after it had seen " + before);
            }
            byTime.put(shown.nanos(), seenAt(shown.nanos(), byTime).merge(shown.context()));
        }
    }

    /// Removes the events that no disk held apart from the corrupted row.
    private static VersionVector withoutOnlyCopies(VersionVector seen, Fact.Corrupted row) {
        VersionVector remaining = seen;
        for (int index = 0; index < seen.size(); index++) {
            ActorId actor = seen.actorAt(index);
            if (seen.counterAt(index) <= row.held().counterOf(actor)) {
                remaining = remaining.loweredTo(actor, row.elsewhere().counterOf(actor));
            }
        }
        return remaining;
    }

    private static VersionVector seenAt(long nanos, NavigableMap<Long, VersionVector> byTime) {
        Map.Entry<Long, VersionVector> latest = byTime.floorEntry(nanos);
        return latest == null ? VersionVector.EMPTY : latest.getValue();
    }
}
