package io.murmur.leaderless.replica;

import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import java.util.ArrayList;
import java.util.List;

/// When a deleted key may be forgotten, and what must not come back afterwards.
///
/// A key that was deleted, or whose values have ended (an expired object is its own tombstone), may go when every
/// replica holds exactly the same of it, on its synced disk, and its clock covers all events of the writers they name,
/// up to the last one they name. Then nothing older is alive at any replica, and whatever still travels is known to
/// each of them by its dot: a dot that a replica's clock covers, and that its object neither holds nor covers, was
/// *seen before*. It is refused. But a row that was lost looks the same. So an exchange, which finds that out, may
/// bring it back, if it asked for it after the last purge: who was asked then holds it because it was never purged.
///
/// What has ended because an event beside it says so ([PurgeStep]) is deleted first, and the delete is
/// purged: value and event can come back one without the other, a delete covers both.
public final class PurgeRule {

    private PurgeRule() {}

    /// Whether `object` was deleted, or all its values have ended.
    public static boolean isDead(StoredObject object, long wallMillis) {
        return object.isKnown() && !object.isAliveAt(wallMillis);
    }

    /// Whether `object` holds no value, ended or not.
    public static boolean isDeleted(StoredObject object) {
        return object.isKnown() && !object.isAlive();
    }

    /// Whether a replica with this clock may vouch for `object`.
    public static boolean mayGo(StoredObject object, PartitionClock clock, long wallMillis) {
        return isDead(object, wallMillis) && missed(object, clock).isEmpty();
    }

    /// The writers that `object` names and of whose events, up to the last one it names, a replica with this clock
    /// misses some. Another key's events may be missing between two of this key's. But a writer's earlier events of
    /// this key have no other name in the context than that of its last.
    public static List<ActorId> missed(StoredObject object, PartitionClock clock) {
        VersionVector context = object.context();
        List<ActorId> missed = new ArrayList<>(0);
        for (int i = 0; i < context.size(); i++) {
            if (clock.appliedOf(context.actorAt(i)).contiguousTo() < context.counterAt(i)) {
                missed.add(context.actorAt(i));
            }
        }
        return missed;
    }

    /// Whether a replica with this clock has none of the events that `actor` named from `from` to `to`.
    public static boolean hasNone(PartitionClock clock, ActorId actor, long from, long to) {
        IntervalSet asked = IntervalSet.EMPTY.with(from, to);
        return asked.minus(clock.appliedOf(actor)).equals(asked);
    }

    /// The siblings of `incoming` that a replica has seen before: its clock covers them, and its object does
    /// not know them.
    public static List<Sibling> seenBefore(StoredObject current, StoredObject incoming, PartitionClock clock) {
        List<Sibling> seen = new ArrayList<>();
        for (Sibling sibling : incoming.siblings()) {
            Dot dot = sibling.dot();
            if (clock.covers(dot) && !current.context().covers(dot)) {
                seen.add(sibling);
            }
        }
        return seen;
    }

    /// Whether something of `object` would come back with it that was seen before: a value that has not ended, or
    /// one that comes with something new. Of that one the own clock alone does not say that it may go.
    public static boolean wouldComeBack(List<Sibling> seen, StoredObject object, long wallMillis) {
        boolean isAllSeen = seen.size() == object.siblings().size();
        return seen.stream()
                .anyMatch(sibling -> sibling.isValue() && (!isAllSeen || object.endOf(sibling) > wallMillis));
    }

    /// What a message accounts for besides the events it brings: nothing if some of those were seen before. They may
    /// be void and never have been here, and what they had superseded may live elsewhere.
    public static List<Dot> appliedWithout(List<Sibling> seen, List<Dot> applied) {
        return seen.isEmpty() ? applied : List.of();
    }

    /// What is left to merge of `object` where these siblings of it, none of which is shown, were seen
    /// before: they have nothing left to do, for what deletes superseded is gone at every replica. What comes
    /// with them keeps the context, which covers them.
    public static StoredObject without(List<Sibling> seen, StoredObject object) {
        if (seen.isEmpty()) {
            return object;
        }
        List<Sibling> left = new ArrayList<>(object.siblings());
        left.removeAll(seen);
        return left.isEmpty() ? StoredObject.ABSENT : object.only(left);
    }
}
