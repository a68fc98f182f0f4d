package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// What a write that replaces its key has done on the fast route, before a replica of its quorum turned out to know
/// more about the key.
///
/// The general route then writes it again, so that it supersedes [#past], and gives it the reply that it would have had
/// on the quorum's state. No contents of the key can refuse such a write. Other writes have read a quorum before, and
/// need no second round. A value that only later writes have met is [not written again][#needsSecondEvent].
///
/// @param applied the events of the write, followed by those that they have superseded. Empty if an earlier attempt
///     has created them
/// @param local the object of the local replica before the write. Values that the write has replaced may be left out
/// @param written the object of the local replica after the write
/// @param reported the merge of what the other replicas have reported ([UnseenBySender])
/// @param wallMillis the time of the write, at which the general route judges expiry too
public record FirstRound(
        List<Dot> applied, StoredObject local, StoredObject written, StoredObject reported, long wallMillis) {

    public FirstRound {
        applied = List.copyOf(applied);
    }

    /// Returns whether the replicas have reported only their causal history, without their siblings.
    public boolean hasOnlyHistory() {
        return reported.siblings().isEmpty();
    }

    /// Returns this round with the result of a read.
    public FirstRound with(StoredObject read) {
        return hasOnlyHistory() ? new FirstRound(applied, local, written, read, wallMillis) : this;
    }

    /// Returns the history that the write may supersede. Later writes of other clients are not part of it.
    public CausalPast past() {
        return written.past().merge(reported.past());
    }

    /// Returns whether the write must get a second event. A value needs none if `current` has merged [#past],
    /// and the quorum knew more only because of later writes. It then suffices to replicate `current`.
    ///
    /// A second event would undo those writes, and also each `DEL` or `PERSIST` that sees only the first event.
    public boolean needsSecondEvent(OperationId operation, StoredObject current) {
        return !current.context().dominates(past().context())
                || written.siblings().stream()
                        .noneMatch(event -> event.isPlainValue()
                                && event.operation().equals(operation)
                                && holdsNothingOlder(current, event.dot()));
    }

    /// Returns whether `object`, which knows of the value `event`, has nothing left that this value must replace.
    ///
    /// Only an expiry event records what its writer had seen. If the value is gone, some sibling has replaced it,
    /// but any other may be older.
    static boolean holdsNothingOlder(StoredObject object, Dot event) {
        List<Sibling> siblings = object.siblings();
        if (object.holds(event)) {
            return siblings.stream().allMatch(sibling -> sibling.dot().equals(event) || sibling.expiryCovers(event));
        }
        return siblings.size() == 1
                && (siblings.getFirst().isPlainValue() || siblings.getFirst().isDelete());
    }

    /// Returns the state of the quorum without this write.
    private StoredObject before(ObjectMerge merge) {
        if (hasOnlyHistory()) {
            return local;
        } else if (applied.isEmpty() || !reported.context().covers(applied.getFirst())) {
            return merge.merge(local, reported);
        }
        // A replica already had the write, for example from a resend. Its report does not show whether the values
        // that the write has superseded were still there. Assume that they were gone if a plain value or a delete
        // that the local replica had not seen has replaced the key.
        Dot first = applied.getFirst();
        StoredObject merged = merge.merge(written, reported);
        List<Sibling> siblings = new ArrayList<>(merged.siblings());
        siblings.removeIf(
                sibling -> sibling.isWrittenBy(first.actor()) && sibling.dot().counter() >= first.counter());
        boolean wasReplaced = siblings.stream()
                .anyMatch(sibling -> (sibling.isPlainValue() || sibling.isDelete())
                        && !local.context().covers(sibling.dot()));
        local.siblings().stream()
                .filter(sibling -> !written.holds(sibling.dot()) && (!wasReplaced || isContinued(sibling, merged)))
                .forEach(siblings::add);
        siblings.sort(Comparator.comparing(Sibling::dot));
        return merged.withSiblings(siblings);
    }

    private static boolean isContinued(Sibling sum, StoredObject merged) {
        return merged.siblings().stream()
                .anyMatch(later -> later.includes(sum.dot()) && Objects.equals(later.element(), sum.element()));
    }

    /// Returns the reply. If two clients delete the key at once, only one of them must be told that it existed. So a
    /// delete counts only what the local replica still has.
    public WriteResult resultOf(Mutation write, StoredObject current, Terms terms) {
        StoredObject before = before(terms.merge());
        List<Sibling> counted = new ArrayList<>(before.siblings());
        if (write.isRemoval() && write.replyDependsOnOrder()) {
            counted.removeIf(value -> value.isValue() && !current.holds(value.dot()) && !wasSuperseded(value));
        }
        return WriteResult.of(write, before.withSiblings(counted), terms);
    }

    private boolean wasSuperseded(Sibling sibling) {
        return local.holds(sibling.dot()) && !written.holds(sibling.dot());
    }
}
