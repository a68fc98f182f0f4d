package io.murmur.leaderless.value;

import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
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
    private final boolean keepsExpiryBeforeSeries;

    public ObjectMerge(Safeguards safeguards) {
        this.dropsCoveredSiblings = safeguards.has(Safeguard.MERGE_BY_CONTEXT);
        this.tracksSupersededTotals = safeguards.has(Safeguard.SUBTRACT_SUPERSEDED_INCREMENTS);
        this.keepsExpiryBeforeSeries = safeguards.has(Safeguard.KEEP_EXPIRY_BEFORE_SERIES);
    }

    /// Returns the merge (least upper bound) of `left` and `right`.
    public StoredObject merge(StoredObject left, StoredObject right) {
        if (!right.isKnown() || left.equals(right)) {
            return left;
        }
        if (!left.isKnown()) {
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

    /// Applies an expiry event to `current`. The event supersedes the earlier expiry events that its writer had seen,
    /// but no value.
    ///
    /// The writer's context is not merged into the object. It may cover values that only other replicas hold, and a
    /// merge would then delete those values there. The last expiry that has already passed is kept, because the new
    /// expiry would otherwise bring back expired values. So is the last one that had passed at the new expiry's
    /// issue time: the new expiry overrides those that have passed since, so they hide nothing.
    ///
    /// @param wallMillis the time that decides whether a value has expired
    public StoredObject expire(StoredObject current, Sibling written, long wallMillis) {
        Expiry expiry = Objects.requireNonNull(written.expiry());
        VersionVector writerContext = Objects.requireNonNull(expiry.appliesTo());
        List<Sibling> kept = new ArrayList<>(current.siblings());
        long seriesMillis = keepsExpiryBeforeSeries ? Math.min(wallMillis, expiry.issuedMillis()) : wallMillis;
        kept.removeIf(sibling -> sibling.isExpiry()
                && writerContext.covers(sibling.dot())
                && (expiry.hasPassed(wallMillis)
                        || !(isLatestPassedExpiry(sibling, current, wallMillis)
                                || isLatestPassedExpiry(sibling, current, seriesMillis))));
        kept.add(written);
        return sortedObject(current.context().with(written.dot()), kept, current);
    }

    private static boolean isLatestPassedExpiry(Sibling expiry, StoredObject current, long wallMillis) {
        return hasPassed(expiry, wallMillis)
                && current.siblings().stream()
                        .noneMatch(other -> hasPassed(other, wallMillis) && other.expiryCovers(expiry.dot()));
    }

    private static boolean hasPassed(Sibling sibling, long wallMillis) {
        Expiry expiry = sibling.expiry();
        return sibling.isExpiry() && expiry != null && expiry.hasPassed(wallMillis);
    }

    /// Applies an increment to `current`. It supersedes only the previous increment of the same count
    /// ([RunningTotal]).
    ///
    /// An earlier count of the same writer may have expired here while another replica has extended its expiry. So
    /// the last expired count is kept until the next count has also expired.
    ///
    /// @param wallMillis the time that decides whether a value has expired
    public StoredObject applyIncrement(StoredObject current, Sibling written, long wallMillis) {
        List<Sibling> kept = new ArrayList<>(current.siblings());
        kept.removeIf(sibling -> isSameCount(sibling, written));
        Sibling lastExpired = null;
        for (Sibling sibling : current.siblings()) {
            boolean isSameWriter = sibling.keyTotal() != null
                    && sibling.isWrittenBy(written.dot().actor());
            if (isSameWriter && !isSameCount(sibling, written) && current.expiryTimeOf(sibling) <= wallMillis) {
                // Drop the previous expired count, if there is one. Removing null does nothing.
                kept.remove(lastExpired);
                lastExpired = sibling;
            }
        }
        kept.add(written);
        return sortedObject(current.context().with(written.dot()), kept, current);
    }

    private static boolean isSameCount(Sibling before, Sibling written) {
        RunningTotal left = before.keyTotal();
        RunningTotal right = written.keyTotal();
        return left != null
                && right != null
                && before.isWrittenBy(written.dot().actor())
                && left.since() == right.since();
    }

    /// Applies a change of elements or of a HyperLogLog to `current`. Removes the siblings that `superseded` selects,
    /// and adds `written`.
    ///
    /// @param written the new events, ordered by dot: one for each element, or a single one for a removal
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
        for (Sibling sibling : removed) {
            RunningTotal added = sibling.elementTotal();
            Element element = sibling.element();
            if (added != null && element != null && !sibling.isWrittenBy(supersedingDot.actor())) {
                otherWritersEntries.add(new ElementTotals.Entry(element, sibling.dot(), added, supersedingDot));
            } else if (sibling.part() instanceof RowSpan && !sibling.isWrittenBy(supersedingDot.actor())) {
                otherWritersEntries.add(RowSpan.supersededUpTo(sibling.dot(), supersedingDot));
            }
        }
        return before.with(before.ofElements().afterSuperseding(supersedingDot, otherWritersEntries, kept));
    }

    /// Applies a write or a delete to `current`. It supersedes the siblings that the context of `past` covers. The
    /// other siblings are concurrent, and stay.
    public StoredObject write(StoredObject current, CausalPast past, Sibling written) {
        List<Sibling> kept = siblingsNotCoveredBy(current, past.context());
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

    private static StoredObject sortedObject(VersionVector context, List<Sibling> kept, StoredObject before) {
        kept.sort(BY_DOT);
        return StoredObject.of(context, kept, before.superseded());
    }
}
