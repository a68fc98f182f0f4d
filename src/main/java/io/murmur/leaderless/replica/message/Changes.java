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

/// Between a whole object and what a write has changed of it (`src/docs/design-replication.md`, "Writes").
///
/// Contexts are closed: who knows an event knows all that its writer's replica knew, and has dropped what that had
/// dropped. So whoever covers the context before holds of the object before what is still alive, or knows why it is
/// not, and the rest of the object needs not to travel.
public final class Changes {

    private static final Comparator<Sibling> BY_DOT = Comparator.comparing(Sibling::dot);

    private Changes() {}

    /// What `whole`, which brings one write, has changed.
    ///
    /// @param before the context of the object before
    public static ReplicaRequest.MergeChange of(ReplicaRequest.Merge whole, VersionVector before) {
        List<Sibling> written = new ArrayList<>(1);
        for (Dot dot : new TreeSet<>(whole.applied())) {
            Sibling sibling = whole.object().find(dot);
            if (sibling != null) {
                written.add(sibling);
            }
        }
        return new ReplicaRequest.MergeChange(
                whole.routing(), whole.key(), before, whole.object().only(written), whole.applied());
    }

    /// Whether what has changed is enough for a replica that holds `current`.
    public static boolean isEnough(ReplicaRequest.MergeChange change, StoredObject current) {
        return current.context().dominates(change.before());
    }

    /// What merges into `current` as the whole object would, where the change is enough.
    public static ReplicaRequest.Merge wholeFor(StoredObject current, ReplicaRequest.MergeChange change) {
        Set<Dot> applied = new TreeSet<>(change.applied());
        List<Sibling> siblings = new ArrayList<>(current.siblings().size() + 1);
        for (Sibling sibling : current.siblings()) {
            if (change.before().covers(sibling.dot()) && !applied.contains(sibling.dot())) {
                siblings.add(sibling);
            }
        }
        siblings.addAll(change.change().siblings());
        siblings.sort(BY_DOT);
        StoredObject after = change.change();
        StoredObject whole = StoredObject.of(after.context(), siblings, after.superseded());
        return new ReplicaRequest.Merge(change.routing(), change.key(), whole, change.applied());
    }
}
