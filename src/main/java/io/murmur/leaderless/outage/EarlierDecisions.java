package io.murmur.leaderless.outage;

import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.type.collection.ConditionalScore;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A summary of the decisions ([Sibling#isDecision]) that a key held before a change. A decision is an event of an
/// operation that depends on a value that it has read, such as `SET NX` or a pop. This class finds out whether a
/// decision that the change adds is concurrent with an earlier one, without comparing each pair of events.
///
/// The earlier decisions cannot have seen the added one, or this replica would already have known it. It remains to
/// show that the added decision has not seen an earlier one. Events do not record what their writer had seen, so
/// this needs one of two proofs:
///
/// - The added decision does not have a later timestamp. A writer's hybrid clock is ahead of all that it has seen.
/// - An earlier decision is still there, although the added decision would have superseded it if it had seen it.
///
/// Of two concurrent decisions, the first proof works on the side that made the later one. The second also works on
/// the other side, but not for increments or for different elements.
final class EarlierDecisions {
    private final Set<Element> keptElements = new LinkedHashSet<>();
    private long latestHybridTime;
    private boolean hasAny;
    private boolean hasKept;
    private boolean hasKeptDeleteOrRemoval;

    EarlierDecisions(RowChange row) {
        // An operation that was executed on both sides belongs to one client, and does not conflict with itself.
        Set<OperationId> addedOperations = new TreeSet<>();
        for (Sibling sibling : row.after().siblings()) {
            if (sibling.isDecision() && !row.before().holds(sibling.dot())) {
                addedOperations.add(sibling.operation());
            }
        }
        for (Sibling sibling : row.before().siblings()) {
            if (sibling.isDecision() && !addedOperations.contains(sibling.operation())) {
                add(sibling, row.after().holds(sibling.dot()));
            }
        }
    }

    private void add(Sibling decision, boolean isKept) {
        hasAny = true;
        if (Long.compareUnsigned(decision.hybridTime(), latestHybridTime) > 0) {
            latestHybridTime = decision.hybridTime();
        }
        if (isKept) {
            hasKept = true;
            hasKeptDeleteOrRemoval |= decision.isDelete() || decision.isRemoval();
            Element element = elementSetBy(decision);
            if (element != null) {
                keptElements.add(element);
            }
        }
    }

    private static @Nullable Element elementSetBy(Sibling event) {
        return event.part() instanceof Element || event.part() instanceof ConditionalScore ? event.element() : null;
    }

    /// Returns whether `added`, which must be a decision, was certainly made without knowing an earlier one.
    boolean areConcurrentWith(Sibling added) {
        if (hasAny && Long.compareUnsigned(added.hybridTime(), latestHybridTime) <= 0) {
            return true;
        }
        Element element = elementSetBy(added);
        if (element != null) {
            return hasKeptDeleteOrRemoval || keptElements.contains(element);
        }
        return hasKept && added.part() == null && !added.isExpiry();
    }
}
