package io.murmur.leaderless.value;

import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Merges two states of one key, and applies new events to a state.
///
/// A sibling survives a merge if both sides hold it, or if one side holds it and the context of the other side does
/// not cover it. So the merge is commutative, associative and idempotent.
///
/// A merge drops an event only if a causally later event has superseded it. It keeps two siblings with the same
/// operation id, which arise when two coordinators execute the same operation. It also keeps the writes that lose
/// under last-writer-wins. [StoredObject#visible] hides both kinds when the key is read.
///
/// The reason is that any rule that drops one of two concurrent events could form a cycle with a third event, which
/// causally supersedes the surviving one. All three events would then be lost (`src/docs/internals/replication.md`,
/// "Versions").
public final class ObjectMerge {

    private static final Comparator<Sibling> BY_DOT = Comparator.comparing(Sibling::dot);

    private final boolean dropsCoveredSiblings;
    private final boolean tracksSupersededTotals;

    public ObjectMerge(Safeguards safeguards) {
        this.dropsCoveredSiblings = safeguards.has(Safeguard.MERGE_BY_CONTEXT);
        this.tracksSupersededTotals = safeguards.has(Safeguard.SUBTRACT_SUPERSEDED_INCREMENTS);
    }

    /// Returns the merge (least upper bound) of `left` and `right`.
    public StoredObject merge(StoredObject left, StoredObject right) {
        if (!right.isKnown() || left.equals(right)) {
            return left;
        }
        if (!left.isKnown() || replaces(right, left)) {
            return right;
        }
        List<Sibling> kept = new ArrayList<>(
                Math.max(left.siblings().size(), right.siblings().size()) + 1);
        int rightIndex = 0;
        // Both lists are sorted by dot, so they are merged in one pass.
        for (Sibling sibling : left.siblings()) {
            Dot dot = sibling.dot();
            rightIndex = addRightSiblingsBefore(dot, right, rightIndex, left.context(), kept);
            boolean isInBoth = rightIndex < right.siblings().size()
                    && right.siblings().get(rightIndex).dot().equals(dot);
            if (isInBoth || survives(dot, right.context())) {
                kept.add(sibling);
            }
            rightIndex += isInBoth ? 1 : 0;
        }
        addRightSiblingsBefore(null, right, rightIndex, left.context(), kept);
        VersionVector context = right.context().dominates(left.context())
                ? right.context()
                : left.context().merge(right.context());
        Totals superseded = left.superseded().merge(left.context(), right.superseded(), right.context());
        // A write usually supersedes all siblings that a replica holds. The received object is then the result, and
        // reusing it saves encoding it again.
        boolean equalsRight = context.equals(right.context())
                && kept.equals(right.siblings())
                && superseded.equals(right.superseded());
        return equalsRight ? right : StoredObject.of(context, kept, superseded);
    }

    /// Returns whether `later` is the merge of both objects, as after most writes: it has seen all events of `earlier`,
    /// and its own siblings are new. This test needs no new lists.
    private boolean replaces(StoredObject later, StoredObject earlier) {
        boolean areAllNew = dropsCoveredSiblings
                && earlier.superseded().isEmpty()
                && later.superseded().isEmpty();
        for (int i = 0; areAllNew && i < later.siblings().size(); i++) {
            areAllNew = !earlier.context().covers(later.siblings().get(i).dot());
        }
        return areAllNew && later.context().dominates(earlier.context());
    }

    /// Adds the surviving siblings of `right` to `kept`. Starts at index `rightIndex` and stops before `dot`, or at
    /// the end if `dot` is null. Returns the index at which it stopped.
    private int addRightSiblingsBefore(
            @Nullable Dot dot, StoredObject right, int rightIndex, VersionVector left, List<Sibling> kept) {
        int index = rightIndex;
        while (index < right.siblings().size()
                && (dot == null || right.siblings().get(index).dot().compareTo(dot) < 0)) {
            if (survives(right.siblings().get(index).dot(), left)) {
                kept.add(right.siblings().get(index));
            }
            index++;
        }
        return index;
    }

    /// Returns whether an event that only one side holds survives the merge, given the context of the other side.
    private boolean survives(Dot dot, VersionVector other) {
        return !dropsCoveredSiblings || !other.covers(dot);
    }

    /// Applies a change that leaves the rest of the key in place. Removes the siblings that `superseded` selects, and
    /// adds `written`. Unlike [#write], it adds only its own events to the context, so it never supersedes a value
    /// that only other replicas hold.
    ///
    /// @param written the new events, ordered by dot
    public StoredObject applyElementChange(StoredObject current, Predicate<Sibling> superseded, List<Sibling> written) {
        List<Sibling> kept = new ArrayList<>(current.siblings().size() + written.size());
        List<Sibling> removed = new ArrayList<>();
        for (Sibling sibling : current.siblings()) {
            (superseded.test(sibling) ? removed : kept).add(sibling);
        }
        kept.addAll(written);
        kept.sort(BY_DOT);
        Dot last = written.getLast().dot();
        Totals totals = tracksSupersededTotals
                ? totalsAfterElementChange(removed, last, kept, current.superseded())
                : current.superseded();
        return StoredObject.of(current.context().with(last), kept, totals);
    }

    /// Returns the totals with the superseded increments of other writers added. A writer that supersedes its own
    /// increment continues the same count, so that increment needs no entry.
    private static Totals totalsAfterElementChange(
            List<Sibling> removed, Dot supersedingDot, List<Sibling> kept, Totals before) {
        List<ElementTotals.Entry> otherWritersEntries = new ArrayList<>(0);
        Totals totals = before;
        for (Sibling sibling : removed) {
            RunningTotal added = sibling.elementTotal();
            Element element = sibling.element();
            if (added != null && element != null && !sibling.isWrittenBy(supersedingDot.actor())) {
                otherWritersEntries.add(new ElementTotals.Entry(element, sibling.dot(), added, supersedingDot));
            } else if (sibling.part() instanceof RowSpan && !sibling.isWrittenBy(supersedingDot.actor())) {
                otherWritersEntries.add(RowSpan.supersededUpTo(sibling.dot(), supersedingDot));
            } else if (sibling.part() instanceof RunningTotal sum && !sibling.isWrittenBy(supersedingDot.actor())) {
                totals = totals.with(new Totals.Entry(sibling.dot(), sum));
            }
        }
        return totals.with(totals.ofElements().afterSuperseding(supersedingDot, otherWritersEntries, kept));
    }

    /// Applies a write or a delete to `current`. It supersedes the siblings that the context of `past` covers. The
    /// other siblings are concurrent, and stay.
    public StoredObject write(StoredObject current, CausalPast past, Sibling written) {
        return write(current, past, written, null);
    }

    /// Like [#write(StoredObject, CausalPast, Sibling)], but keeps the expiry event `spared` of `current`.
    public StoredObject write(StoredObject current, CausalPast past, Sibling written, @Nullable Sibling spared) {
        List<Sibling> kept = siblingsNotCoveredBy(current, past.context());
        if (spared != null && past.context().covers(spared.dot())) {
            kept.add(spared);
        }
        kept.add(written);
        kept.sort(BY_DOT);
        VersionVector context = current.context().merge(past.context()).with(written.dot());
        Totals superseded = totalsAfterWrite(current, past, kept, written.dot());
        return StoredObject.of(context, kept, superseded);
    }

    /// Returns the totals with the increments that a write supersedes added. The writers of those increments may not
    /// know of the write and continue from their old totals, so readers must be able to subtract these totals.
    private Totals totalsAfterWrite(StoredObject current, CausalPast past, List<Sibling> kept, Dot supersedingDot) {
        if (!tracksSupersededTotals) {
            return current.superseded();
        }
        Totals superseded = current.superseded();
        for (Totals.Entry entry : past.totals().entries()) {
            superseded = superseded.with(entry);
        }
        List<ElementTotals.Entry> ofElements =
                new ArrayList<>(past.totals().ofElements().entries());
        for (Sibling sibling : current.siblings()) {
            if (!past.context().covers(sibling.dot())) {
                continue;
            }
            if (sibling.part() instanceof RowSpan) {
                ofElements.add(RowSpan.supersededUpTo(sibling.dot(), supersedingDot));
            } else if (sibling.part() instanceof RunningTotal added) {
                Element element = added.element();
                if (element == null) {
                    superseded = superseded.with(new Totals.Entry(sibling.dot(), added));
                } else {
                    ofElements.add(new ElementTotals.Entry(element, sibling.dot(), added, supersedingDot));
                }
            }
        }
        return superseded.with(superseded.ofElements().afterSuperseding(supersedingDot, ofElements, kept));
    }

    private static List<Sibling> siblingsNotCoveredBy(StoredObject current, VersionVector writerContext) {
        List<Sibling> kept = new ArrayList<>(current.siblings().size() + 1);
        for (Sibling sibling : current.siblings()) {
            if (!writerContext.covers(sibling.dot())) {
                kept.add(sibling);
            }
        }
        return kept;
    }
}
