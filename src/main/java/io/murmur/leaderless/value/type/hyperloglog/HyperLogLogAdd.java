package io.murmur.leaderless.value.type.hyperloglog;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Part;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Changed;
import io.murmur.leaderless.value.change.Effect;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Adds elements to a HyperLogLog (`PFADD`; see `src/docs/internals/types.md`, "HyperLogLogs").
///
/// The first event holds only the added elements. It is not combined with the existing additions, because other
/// replicas may have deleted some of them. A second round, if there is one, knows the combined state of several
/// replicas. Its event replaces all existing additions, including the expired ones, with the union of those that are
/// still valid. If the key turns out to have another type, the second event reverts the first instead.
///
/// @param sketch the sketch of the added elements
public record HyperLogLogAdd(HyperLogLog sketch) implements TypeChange {

    public static final int KIND = 0;

    /// An addition combines all additions of the key when their number reaches a multiple of this constant.
    public static final int COMBINE_INTERVAL = 8;

    @Override
    public int events(Attempt attempt) {
        return 1;
    }

    @Override
    public @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        return terms.attempt().isFirst() && hasWrongType(current, terms.conflict(), terms.wallMillis())
                ? Refusal.WRONG_TYPE
                : null;
    }

    @Override
    public Changed applyTo(StoredObject current, NewEvents events, Terms terms) {
        boolean isRevert = terms.attempt() == Attempt.REVERT;
        boolean shouldCombine =
                terms.attempt() == Attempt.SUPERSEDE || !terms.isEnabled(Safeguard.COMBINE_HYPERLOGLOG_AFTER_QUORUM);
        Predicate<Sibling> superseded = isRevert
                ? sibling -> sibling.operation().equals(terms.operation())
                : sibling -> shouldCombine && sibling.part() instanceof HyperLogLogAddition;
        HyperLogLog newSketch = shouldCombine
                ? HyperLogLog.union(List.of(sketch, HyperLogLogAddition.in(current, terms.wallMillis())))
                : sketch;
        Part part = isRevert ? Element.REVERTED : new HyperLogLogAddition(newSketch);
        // The event must be later than all elements of collections. Otherwise a hidden collection would determine the
        // type of the key.
        NewEvents adjustedEvents = events.laterThan(current, sibling -> sibling.element() != null && sibling.isValue());
        Sibling written = new Sibling(
                adjustedEvents.first(),
                adjustedEvents.hybridTime(),
                terms.operation(),
                null,
                isRevert ? null : terms.expiryOf(withoutOtherTypes(current)),
                part);
        return new Changed(
                current,
                terms.merge()
                        .applyElementChange(
                                current, sibling -> sibling.isRemoval() || superseded.test(sibling), List.of(written)));
    }

    /// Returns the object without collections and counters, whose expiry does not apply to a HyperLogLog. Expiry
    /// events stay, because they apply to the whole key.
    private static StoredObject withoutOtherTypes(StoredObject current) {
        List<Sibling> remaining = current.siblings().stream()
                .filter(sibling -> sibling.element() == null && sibling.keyTotal() == null)
                .toList();
        return remaining.size() == current.siblings().size() ? current : current.withSiblings(remaining);
    }

    /// Returns whether a second round must combine the additions. That is the case for one in [#COMBINE_INTERVAL]
    /// additions, and for an addition that finds an expired one.
    @Override
    public boolean isIncomplete(Effect effect) {
        return countAdditions(effect.object()) % COMBINE_INTERVAL == 0
                || effect.hasExpired(sibling -> sibling.part() instanceof HyperLogLogAddition);
    }

    @Override
    public Attempt attemptAfterRead(StoredObject current) {
        return countAdditions(current) + 1 >= COMBINE_INTERVAL ? Attempt.SUPERSEDE : Attempt.FIRST;
    }

    private static long countAdditions(StoredObject object) {
        return object.siblings().stream()
                .filter(sibling -> sibling.part() instanceof HyperLogLogAddition)
                .count();
    }

    @Override
    public boolean hasWrongType(StoredObject stateWithoutChange, ConflictRule rule, long wallMillis) {
        return HyperLogLogView.hasOtherType(stateWithoutChange, rule, wallMillis);
    }

    /// Returns 1 if the change created the key or altered the sketch, and otherwise 0.
    @Override
    public long replyNumber(Effect effect, ConflictRule rule, Collection<Value> existingElements) {
        StoredObject before = effect.stateBeforeChange();
        HyperLogLog visibleSketch = HyperLogLogView.of(before, rule, effect.wallMillis());
        return !before.isAliveAt(effect.wallMillis()) || (visibleSketch != null && !visibleSketch.includes(sketch))
                ? 1
                : 0;
    }

    @Override
    public void writeTo(BytesWriter out) {
        sketch.writeTo(out.u8(KIND));
    }

    /// Reads the rest of a change after its kind.
    public static HyperLogLogAdd read(BytesReader in) {
        return new HyperLogLogAdd(HyperLogLog.readFrom(in));
    }
}
