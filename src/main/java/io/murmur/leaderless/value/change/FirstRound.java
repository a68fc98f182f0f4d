package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Safeguard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What a write has done on the fast route, before a replica of its quorum turned out to know more about the key.
///
/// The general route then follows one rule: **the write gets the reply and the effect that it would have had on the
/// quorum's state**, [#before]. Its events are already durable, so there are three cases:
///
/// | on the quorum's state, the write | the replica |
/// |---|---|
/// | is refused, which needs `read-before-write = off` | [withdraws][#withdraw] the events |
/// | has the same effect | leaves them, see [#isComplete] |
/// | has another effect | [replaces][#redo] them |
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

    /// Returns whether the general route must read the key, because the reports do not tell enough.
    public boolean needsRead(Mutation write) {
        return !write.replacesKey() && (hasOnlyHistory() || reported.hasRows());
    }

    /// Returns this round with the result of a read.
    public FirstRound with(StoredObject read) {
        return hasOnlyHistory() ? new FirstRound(applied, local, written, read, wallMillis) : this;
    }

    /// Returns the history that the write may supersede. Later writes of other clients are not part of it.
    public CausalPast past() {
        return written.past().merge(reported.past());
    }

    /// Returns the state of the quorum without this write.
    public StoredObject before(ObjectMerge merge) {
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
        // If a later write has replaced this increment, the number from before it is lost, and the totals include the
        // increment itself. That write overlaps this one, so start from the value that it has left.
        boolean isOvertaken = isReplacedIncrement(merged);
        siblings.removeIf(sibling -> sibling.isWrittenBy(first.actor())
                && sibling.dot().counter() >= first.counter()
                && !(isOvertaken && isValueOfSameTarget(sibling)));
        boolean wasReplaced = siblings.stream()
                .anyMatch(sibling -> (sibling.isPlainValue() || sibling.isDelete())
                        && !local.context().covers(sibling.dot()));
        local.siblings().stream()
                .filter(sibling -> !written.holds(sibling.dot()) && (!wasReplaced || isContinued(sibling, merged)))
                .filter(sibling -> !(isOvertaken && isContinued(sibling, written)))
                .forEach(siblings::add);
        return sorted(merged, siblings);
    }

    /// Returns whether this write is an increment that no longer counts in `merged`.
    private boolean isReplacedIncrement(StoredObject merged) {
        Sibling sum = written.find(applied.getFirst());
        return sum != null
                && sum.part() instanceof RunningTotal
                && (!isContinued(sum, merged) || merged.superseded().hasSuperseded(sum, sum.dot()));
    }

    /// Returns whether a sibling sets the key or the element that this write increments.
    private boolean isValueOfSameTarget(Sibling sibling) {
        return sibling.value() != null
                && Objects.equals(sibling.element(), firstEvent().element());
    }

    private static boolean isContinued(Sibling sum, StoredObject merged) {
        return merged.siblings().stream()
                .anyMatch(later -> later.includes(sum.dot()) && Objects.equals(later.element(), sum.element()));
    }

    /// Returns why the write must be refused on the quorum's state, or null. The limits on elements and siblings
    /// are ignored, because a merge may exceed them anyway.
    public @Nullable Refusal refusalOf(Mutation write, StoredObject before, Terms terms) {
        Refusal refusal = write.replacesKey() ? null : write.refusalOf(before, terms);
        return refusal == Refusal.TOO_MANY_ELEMENTS
                        || refusal == Refusal.TOO_MANY_SIBLINGS
                        || !terms.isEnabled(Safeguard.WITHDRAW_REFUSED_WRITE)
                ? null
                : refusal;
    }

    /// Returns the reply. If two clients add or remove the same element at once, one of them must be told that it
    /// has made the change:
    ///
    /// - A removal counts only what the local replica still has.
    /// - Of two additions on different replicas, the one with the earlier timestamp ignores the other.
    public WriteResult resultOf(Mutation write, StoredObject before, StoredObject current, Terms terms) {
        List<Sibling> counted = new ArrayList<>(before.siblings());
        if (write.isRemoval() && write.replyDependsOnOrder()) {
            counted.removeIf(value -> value.isValue() && !current.holds(value.dot()) && !wasSuperseded(value));
        } else if (write instanceof TypeChange && !write.isIncrement()) {
            Sibling own = firstEvent();
            counted.removeIf(value -> value.isValue()
                    && !local.context().covers(value.dot())
                    && Sibling.compareByWriteOrder(value, own) > 0);
        }
        return WriteResult.of(write, before.withSiblings(counted), terms);
    }

    /// Returns whether the events of the first round have all the effect that [#redo] would have.
    ///
    /// @param unused dots that no event has yet
    public boolean isComplete(
            Mutation write, StoredObject before, StoredObject current, NewEvents unused, Terms terms) {
        if (!terms.isEnabled(Safeguard.REDO_ON_QUORUM_STATE)) {
            return true;
        } else if (write.isOfWholeKey()) {
            return false;
        } else if (write.isIncrement()
                && (hasJoinedExpiredSum(before) || hasOtherTimes(write, before, unused, terms))) {
            return false;
        }
        StoredObject after = applyAgain(write, before, current, unused, terms);
        return current.siblings().stream()
                        .allMatch(sibling -> after.holds(sibling.dot())
                                || isOwn(sibling, terms)
                                || sibling.isRemoval()
                                || sibling.isDelete()
                                || !before.holds(sibling.dot()))
                && (write.isIncrement()
                        || current.siblings().stream()
                                .noneMatch(sibling -> isOwn(sibling, terms) && hasWrongTime(sibling, current)));
    }

    /// Returns whether a value of this write may have a wrong expiry time. A time that was copied into the value
    /// may be outdated. A time that is derived from deadlines has already passed only if the clocks differ.
    private boolean hasWrongTime(Sibling own, StoredObject current) {
        return own.isValue() && (own.expiry() != null || current.expiryTimeOf(own) <= wallMillis);
    }

    /// Executes a write that does not replace the key again, in place of its first events.
    public StoredObject redo(Mutation write, StoredObject before, StoredObject current, NewEvents events, Terms terms) {
        if (write.isIncrement() && !hasJoinedExpiredSum(before) && terms.isEnabled(Safeguard.ADD_ONCE)) {
            // Do not add the amount again. It is either still part of the sum, or a delete has superseded it.
            return correctTimes(write, before, current, events, terms);
        }
        // A first expiry event that was in time stays, because it may be all that keeps a value alive.
        boolean keepsFirst = write instanceof Mutation.Expire
                ? before.siblings().stream().noneMatch(value -> isRevived(value, before, current))
                : write.isIncrement() && !terms.isEnabled(Safeguard.ADD_ONCE);
        return keepsFirst ? write.applyTo(current, events, terms) : applyAgain(write, before, current, events, terms);
    }

    /// Applies the write as if the first round had not happened. The siblings that it has superseded are put back for
    /// that, because they decide whether the key exists and which series of deadlines is pending.
    private StoredObject applyAgain(
            Mutation write, StoredObject before, StoredObject current, NewEvents events, Terms terms) {
        StoredObject after = write.applyTo(rewind(before, current, terms), events, terms);
        List<Sibling> siblings = new ArrayList<>(after.siblings());
        siblings.removeIf(sibling -> current.context().covers(sibling.dot()) && !current.holds(sibling.dot()));
        current.expiries().stream().filter(this::follows).forEach(siblings::add);
        return sorted(after, siblings);
    }

    private StoredObject rewind(StoredObject before, StoredObject current, Terms terms) {
        List<Sibling> siblings = new ArrayList<>(current.siblings());
        siblings.removeIf(sibling -> isOwn(sibling, terms) || follows(sibling));
        before.siblings().stream().filter(this::wasSuperseded).forEach(siblings::add);
        return sorted(current, siblings);
    }

    /// Returns whether this is the deadline of a later command, which has seen the first round.
    private boolean follows(Sibling sibling) {
        return sibling.expiryCovers(applied.getFirst());
    }

    private boolean wasSuperseded(Sibling sibling) {
        return local.holds(sibling.dot()) && !written.holds(sibling.dot());
    }

    private static StoredObject sorted(StoredObject object, List<Sibling> siblings) {
        siblings.sort(Comparator.comparing(Sibling::dot));
        return object.withSiblings(siblings);
    }

    private boolean isRevived(Sibling value, StoredObject before, StoredObject current) {
        return value.isValue()
                && before.keyExpiryTimeOf(value) <= wallMillis
                && current.keyExpiryTimeOf(value) > wallMillis;
    }

    /// Gives the sum the expiry times that it would have copied from the quorum's state, without adding to it.
    private StoredObject correctTimes(
            Mutation write, StoredObject before, StoredObject current, NewEvents events, Terms terms) {
        Sibling sum = latestSumIn(current, terms);
        StoredObject right = write.applyTo(before, events, terms);
        Sibling times = Objects.requireNonNull(right.find(events.first()));
        Predicate<Sibling> obsolete = Addition.obsoleteIn(rewind(before, current, terms), terms)
                .or(sibling -> before.holds(sibling.dot())
                        && !right.holds(sibling.dot())
                        && (sibling.part() instanceof FieldLifetime
                                || (sibling.isValue() && before.expiryTimeOf(sibling) <= wallMillis)));
        if (sum == null || !(sum.part() instanceof RunningTotal total)) {
            return terms.merge().applyElementChange(current, Sibling::isRemoval, List.of(events.asMarker(terms)));
        }
        var same = new Sibling(
                events.first(),
                sum.hybridTime(),
                sum.operation(),
                null,
                times.expiry(),
                total.plus(0, fieldExpiryOf(times)));
        return terms.merge().applyElementChange(current, obsolete.or(sum::equals), List.of(same));
    }

    /// Returns whether the write is an increment that has continued a sum which the quorum knows as expired.
    private boolean hasJoinedExpiredSum(StoredObject before) {
        Sibling sum = firstEvent();
        List<Sibling> siblings = new ArrayList<>(before.siblings());
        siblings.add(sum);
        return sorted(before, siblings).expiryTimeOf(sum) <= wallMillis;
    }

    /// Returns whether an increment has copied other expiry times than it would on the quorum's state.
    private boolean hasOtherTimes(Mutation write, StoredObject before, NewEvents unused, Terms terms) {
        Sibling right =
                Objects.requireNonNull(write.applyTo(before, unused, terms).find(unused.first()));
        return right.storedExpiryTime() != firstEvent().storedExpiryTime()
                || fieldExpiryOf(right) != fieldExpiryOf(firstEvent());
    }

    private static long fieldExpiryOf(Sibling sum) {
        return Objects.requireNonNull(sum.part()).inheritedFieldExpiry();
    }

    private Sibling firstEvent() {
        return Objects.requireNonNull(written.find(applied.getFirst()));
    }

    /// Undoes the write with one new event. For an increment, only its own amount is subtracted from the sum,
    /// because the sum may include later increments.
    public StoredObject withdraw(
            Mutation write, StoredObject before, StoredObject current, NewEvents event, Terms terms) {
        Sibling sum = write.isIncrement() ? latestSumIn(current, terms) : null;
        Sibling rest = event.asMarker(terms);
        if (sum != null && sum.part() instanceof RunningTotal total && write instanceof TypeChange increment) {
            Dot first = applied.getFirst();
            long amount = current.superseded().hasSuperseded(sum, first) ? 0 : increment.amount();
            RunningTotal left = total.plus(-amount, total.inheritedFieldExpiry());
            // The sum gets its earlier timestamp back, so that the withdrawn write does not decide the type of the
            // key.
            Sibling earlier = before.siblings().stream()
                    .filter(other -> sum.includes(other.dot()) && Objects.equals(other.element(), sum.element()))
                    .findFirst()
                    .orElse(sum);
            var reduced = new Sibling(
                    event.first(),
                    earlier.hybridTime(),
                    OperationId.ofCorrections(terms.self()),
                    null,
                    sum.expiry(),
                    left);
            rest = current.superseded().leavesNothingOf(reduced) ? rest : reduced;
        }
        return terms.merge()
                .applyElementChange(current, sibling -> sibling.isRemoval() || isOwn(sibling, terms), List.of(rest));
    }

    /// Returns the sum that includes this increment, or null if it is gone or its writer has begun another. An earlier
    /// sum must not get a new event, because [io.murmur.leaderless.value.Totals] tells sums apart by their dots.
    private @Nullable Sibling latestSumIn(StoredObject current, Terms terms) {
        Sibling latest = null;
        for (Sibling sibling : current.siblings()) {
            if (sibling.part() instanceof RunningTotal
                    && sibling.isWrittenBy(terms.self())
                    && Objects.equals(sibling.element(), firstEvent().element())) {
                latest = sibling;
            }
        }
        return latest != null && isOwn(latest, terms) ? latest : null;
    }

    private boolean isOwn(Sibling sibling, Terms terms) {
        return sibling.part() instanceof RunningTotal
                ? firstEvent().part() instanceof RunningTotal
                        && sibling.includes(applied.getFirst())
                        && Objects.equals(sibling.element(), firstEvent().element())
                : sibling.operation().equals(terms.operation());
    }
}
