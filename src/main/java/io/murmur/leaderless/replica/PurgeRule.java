package io.murmur.leaderless.replica;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The rules that say when a deleted key may be purged (removed from disk), and that keep its old values from coming
/// back.
///
/// A key whose values have all expired counts as deleted, so an expired object is its own tombstone. A deleted key
/// may be purged when these conditions hold on every replica:
///
/// - The replica has exactly the same object, synced to disk.
/// - For each writer in the object's context, the replica's clock covers all events up to the counter in that
///   context.
///
/// Then no replica holds an older value, and every replica can recognise an older value that is still in flight by
/// its dot. A dot is *seen before* if the replica's clock covers it, but the replica's object neither holds nor
/// covers it. The replica refuses to merge such a value.
///
/// A row that was lost looks the same as a row that was purged. So anti-entropy, which detects the loss, may bring
/// the value back if it asked for the value after the replica's last purge. In that case the other replica holds the
/// value because it was never purged.
///
/// A key with a separate expiry event is deleted first, and that delete is purged ([PurgeStep]). Otherwise a value
/// could come back without that event, or the event could come back and apply to new additions.
public final class PurgeRule {

    private PurgeRule() {}

    /// Returns whether `object` was deleted, or all its values have expired.
    public static boolean isDeletedOrExpired(StoredObject object, long wallMillis) {
        return object.isKnown() && !object.isAliveAt(wallMillis);
    }

    /// Returns whether `object` was written but holds no value, not even an expired one.
    public static boolean isDeleted(StoredObject object) {
        return object.isKnown() && !object.isAlive();
    }

    /// Returns whether a replica with this clock may vote to purge `object`.
    public static boolean mayPurge(StoredObject object, PartitionClock clock, long wallMillis) {
        return isDeletedOrExpired(object, wallMillis)
                && writersWithGaps(object, clock).isEmpty();
    }

    /// Returns the writers in the context of `object` for which the clock has a gap, up to their counter in that
    /// context.
    ///
    /// The missing events may belong to other keys, but the replica cannot tell. The context names only a writer's
    /// last event of this key, and not the earlier ones.
    public static List<ActorId> writersWithGaps(StoredObject object, PartitionClock clock) {
        VersionVector context = object.context();
        List<ActorId> writersWithGaps = new ArrayList<>(0);
        for (int i = 0; i < context.size(); i++) {
            if (clock.appliedOf(context.actorAt(i)).contiguousTo() < context.counterAt(i)) {
                writersWithGaps.add(context.actorAt(i));
            }
        }
        return writersWithGaps;
    }

    /// Returns whether the clock contains none of the events of `actor` with the counters `from` to `to`.
    public static boolean hasNoEventsInRange(PartitionClock clock, ActorId actor, long from, long to) {
        IntervalSet range = IntervalSet.EMPTY.with(from, to);
        // The range is unchanged by the subtraction only if the clock has none of its counters.
        return range.minus(clock.appliedOf(actor)).equals(range);
    }

    /// Returns the siblings of `incoming` that the replica has *seen before*. Its clock covers them, but the context
    /// of its object does not.
    public static List<Sibling> seenBefore(StoredObject current, StoredObject incoming, PartitionClock clock) {
        List<Sibling> purgedSiblings = new ArrayList<>();
        for (Sibling sibling : incoming.siblings()) {
            Dot dot = sibling.dot();
            if (!current.context().covers(dot) && clock.covers(dot)) {
                purgedSiblings.add(sibling);
            }
        }
        return purgedSiblings;
    }

    /// Returns whether `event` sets the expiry time of a value that `current` holds. Such an event was not purged,
    /// even if it was seen before. Instead, the replica has handed the key off, and has later received an older
    /// copy of it.
    static boolean expiresValueOf(StoredObject current, Sibling event) {
        return current.siblings().stream()
                .anyMatch(value -> value.isValue()
                        && (event.part() instanceof FieldLifetime lifetime
                                ? lifetime.appliesTo().covers(value.dot())
                                : event.expiryCovers(value.dot())));
    }

    /// Returns whether merging `object` would bring back a value that was seen before. This applies to a value that
    /// has not expired. It also applies to an expired value that arrives together with a new sibling, because the
    /// local wall clock alone cannot decide that such a value may be dropped.
    public static boolean wouldResurrectValue(List<Sibling> purgedSiblings, StoredObject object, long wallMillis) {
        boolean areAllSeenBefore = purgedSiblings.size() == object.siblings().size();
        return !purgedSiblings.isEmpty()
                && purgedSiblings.stream()
                        .anyMatch(sibling ->
                                sibling.isValue() && (!areAllSeenBefore || object.expiryTimeOf(sibling) > wallMillis));
    }

    /// Returns the applied dots of a message that the replica may add to its clock. There are none if some siblings
    /// of the message were seen before. Those siblings may be void and may never have been stored here, and the
    /// events that they superseded may still exist on other replicas.
    public static List<Dot> appliedWithout(List<Sibling> purgedSiblings, List<Dot> applied) {
        return purgedSiblings.isEmpty() ? applied : List.of();
    }

    /// Returns the part of `object` that remains to be merged without the siblings that were seen before.
    ///
    /// None of these siblings may be visible. They are not needed any more, because the values that the deletes
    /// among them superseded are gone from every replica. The remaining siblings keep the whole context, which
    /// covers the removed siblings.
    public static StoredObject without(List<Sibling> purgedSiblings, StoredObject object) {
        if (purgedSiblings.isEmpty()) {
            return object;
        }
        List<Sibling> remaining = new ArrayList<>(object.siblings());
        Set<Dot> purged = new TreeSet<>();
        purgedSiblings.forEach(sibling -> purged.add(sibling.dot()));
        remaining.removeIf(sibling -> purged.contains(sibling.dot()));
        return remaining.isEmpty() ? StoredObject.ABSENT : object.withSiblings(remaining);
    }

    /// Returns whether a writer's node was declared lost, or has lost its data since.
    public static boolean hasEnded(ActorId writer, ClusterState cluster) {
        long incarnation = cluster.incarnationOf(writer.node());
        return cluster.isLost(writer.node())
                || (incarnation != ClusterState.UNKNOWN
                        && !writer.hasSameIncarnationAs(new ActorId(writer.node(), incarnation)));
    }
}
