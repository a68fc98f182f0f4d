package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import java.util.List;

/// Computes what a replica reports with its acknowledgement (`ReplicaReply.Stored`), if it knows more about the key
/// than the sender. A write that replaces its key then passes to the general route ([FirstRound]). Only coordinators
/// of 0.7 use the report for other writes.
public final class UnseenBySender {

    private UnseenBySender() {}

    /// Returns an empty object if the sender knows enough. Otherwise returns the object that the replica held before.
    ///
    /// If the sender has sent a repair or a plain value, the result has only the causal history, without siblings.
    /// A `SET` has to supersede the other values, but need not see them. The exception is a replica that knows more
    /// only because of later writes. It reports its object, so that the `SET` does not undo them.
    ///
    /// @param before the object that the replica held before the merge
    /// @param merged the object that it holds now
    /// @param applied the new events of `sent`, and the events that they superseded. Empty for a repair
    public static StoredObject of(StoredObject before, StoredObject merged, StoredObject sent, List<Dot> applied) {
        if (!hasUnseenSibling(merged, sent)
                || (!applied.isEmpty()
                        && !knowsMore(merged, sent, applied.getFirst().actor()))) {
            return StoredObject.ABSENT;
        }
        Sibling event = applied.isEmpty() ? null : sent.find(applied.getFirst());
        if (event != null && !event.isPlainValue()) {
            return before;
        }
        return event != null && FirstRound.holdsNothingOlder(merged, event.dot()) ? merged : historyOf(merged.past());
    }

    private static StoredObject historyOf(CausalPast past) {
        return StoredObject.of(past.context(), List.of(), past.totals());
    }

    /// Combines the reports of two replicas. If one report has only a history, the result also has only a history,
    /// because a merge would treat all siblings in that history as superseded. Earlier releases send only a history
    /// in more cases than this release does.
    public static StoredObject combine(StoredObject left, StoredObject right, ObjectMerge merge) {
        boolean lacksSiblings = left.isKnown()
                && right.isKnown()
                && (left.siblings().isEmpty() || right.siblings().isEmpty());
        return lacksSiblings ? historyOf(left.past().merge(right.past())) : merge.merge(left, right);
    }

    private static boolean hasUnseenSibling(StoredObject merged, StoredObject sent) {
        for (Sibling sibling : merged.siblings()) {
            if (!sent.context().covers(sibling.dot())) {
                return true;
            }
        }
        return false;
    }

    /// Returns whether `other` has events that `sent` lacks. Later events of the same writer do not count, because the
    /// writer has made them on top of `sent`.
    public static boolean knowsMore(StoredObject other, StoredObject sent, ActorId writer) {
        return !sent.context()
                .raisedTo(writer, other.context().counterOf(writer))
                .dominates(other.context());
    }
}
