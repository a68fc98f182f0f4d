package io.murmur.leaderless.replica.message;

import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Converts between a whole object and a *delta*, which contains only the siblings that one write has added
/// (`src/docs/internals/replication.md`, "Writes").
///
/// A delta is enough for a replica whose context covers the context of the object before the write. The reason is
/// that contexts are causally closed. A replica that knows an event also knows all events that the event's creator
/// knew, and has dropped all siblings that the creator had dropped. So such a replica holds each older sibling of the
/// object, or knows that it was superseded. The older siblings therefore do not have to be sent.
public final class Changes {

    private static final Comparator<Sibling> BY_DOT = Comparator.comparing(Sibling::dot);

    private Changes() {}

    /// Returns the delta of `whole`, which must be the request that replicates one write.
    ///
    /// @param previousContext the context of the object before the write
    public static ReplicaRequest.MergeChange toDelta(ReplicaRequest.Merge whole, VersionVector previousContext) {
        List<Sibling> addedSiblings = new ArrayList<>(1);
        for (Dot dot : new TreeSet<>(whole.applied())) {
            Sibling sibling = whole.object().find(dot);
            if (sibling != null) {
                addedSiblings.add(sibling);
            }
        }
        return new ReplicaRequest.MergeChange(
                whole.routing(),
                whole.key(),
                previousContext,
                whole.object().withSiblings(addedSiblings),
                whole.applied());
    }

    /// Returns whether a replica that holds `current` can apply the delta.
    public static boolean isApplicable(ReplicaRequest.MergeChange delta, StoredObject current) {
        return current.context().dominates(delta.before());
    }

    /// Expands a delta to a request that has the same effect on `current` as the whole object. Call this only if
    /// [#isApplicable] is true.
    public static ReplicaRequest.Merge expand(StoredObject current, ReplicaRequest.MergeChange delta) {
        Set<Dot> applied = new TreeSet<>(delta.applied());
        List<Sibling> siblings = new ArrayList<>(current.siblings().size() + 1);
        // Rebuild the sender's object from the local siblings that the sender knew and that the write did not
        // supersede.
        for (Sibling sibling : current.siblings()) {
            if (delta.before().covers(sibling.dot()) && !applied.contains(sibling.dot())) {
                siblings.add(sibling);
            }
        }
        siblings.addAll(delta.change().siblings());
        siblings.sort(BY_DOT);
        StoredObject after = delta.change();
        StoredObject whole = StoredObject.of(after.context(), siblings, after.superseded());
        return new ReplicaRequest.Merge(delta.routing(), delta.key(), whole, delta.applied());
    }
}
