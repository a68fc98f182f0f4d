package io.murmur.leaderless.rows;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ElementTotals;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Part;
import io.murmur.leaderless.value.RowNote;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StageVote;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.change.Addition;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Safeguard;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Writes the *marks* of a head, which are the events that describe its rows, such as a `RowSpan` or a `RowNote`.
public final class HeadMarks {
    private HeadMarks() {}

    /// Replaces the writer's [RowSpan] after the writer has added to rows. An expired span stays beside the new
    /// one, because another replica may have renewed it. Beyond [Terms#expiredSpansMax] such spans, the last
    /// one also represents the rows of all later spans that have expired.
    ///
    /// @param added the new span, whose `since` is the first counter that this write has used for a row
    /// @param expiry the expiry time that the write gives the new elements, or null if they expire with the key
    static StoredObject renewSpan(
            StoredObject head, RowSpan added, @Nullable Expiry expiry, NewEvents event, Terms terms) {
        List<Sibling> own = head.rowSpans().stream()
                .filter(span -> span.isWrittenBy(terms.self()))
                .toList();
        Sibling last = own.isEmpty() ? null : own.getLast();
        boolean continues = last != null && head.keyExpiryTimeOf(last) > terms.wallMillis();
        long since = !continues
                ? added.since()
                : own.size() > 1 && own.getLast().part() instanceof RowSpan later
                        ? later.since()
                        : RowSpan.deletedUpTo(head, terms.self()) + 1;
        boolean keepsLast = !continues && own.size() <= terms.expiredSpansMax() && keepsExpiredRows(terms);
        // The key has the type of the collection, so its plain values and deletes are hidden. They are removed
        // together, because removing only a delete could make a value visible again.
        boolean hasDelete = head.siblings().stream().anyMatch(Sibling::isDelete);
        boolean dropsValues = hasDelete
                && terms.conflict() == ConflictRule.LAST_WRITER
                && head.visible(terms.conflict(), terms.wallMillis()).isEmpty();
        return Addition.apply(
                head,
                sibling -> isReplacedNote(sibling, terms)
                        || sibling.isDelete()
                        || (dropsValues && sibling.isPlainValue())
                        || (!keepsLast && sibling.equals(last)),
                List.of(markOf(head, new RowSpan(added.type(), since, added.bytes()), expiry, event, terms)),
                terms);
    }

    /// Replaces the writer's span after it has added the hidden rows of a copy. The key keeps its existence, its type
    /// and its expiry time.
    ///
    /// @param added the span to use if the writer has none that continues
    static StoredObject coverStagedRows(StoredObject head, RowSpan added, NewEvents event, Terms terms) {
        List<Sibling> own = head.rowSpans().stream()
                .filter(span -> span.isWrittenBy(terms.self()))
                .toList();
        Sibling last = own.isEmpty() ? null : own.getLast();
        Sibling span = last != null && head.keyExpiryTimeOf(last) > terms.wallMillis()
                ? new Sibling(event.first(), last.hybridTime(), terms.operation(), null, last.expiry(), last.part())
                : markOf(head, added, null, event, terms);
        boolean keepsLast = last != null
                && own.size() <= terms.expiredSpansMax()
                && head.keyExpiryTimeOf(last) <= terms.wallMillis();
        return terms.merge().applyElementChange(head, sibling -> !keepsLast && sibling.equals(last), List.of(span));
    }

    /// Replaces a [RowStage] and the writer's spans with one span, which shows the rows of the copy.
    static StoredObject showStagedRows(StoredObject head, Sibling stage, RowSpan span, NewEvents event, Terms terms) {
        return write(
                head,
                span,
                event,
                terms,
                sibling -> sibling.equals(stage)
                        || sibling.isDelete()
                        || (sibling.part() instanceof RowSpan && sibling.isWrittenBy(terms.self())));
    }

    static @Nullable Sibling lastSpanOf(StoredObject head, ActorId writer) {
        return head.rowSpans().stream()
                .filter(span -> span.isWrittenBy(writer))
                .reduce((_, later) -> later)
                .orElse(null);
    }

    /// Returns the span for the copies of a conversion, or null if the writer's span has expired. It has
    /// the timestamp of the newest element, so that it changes neither the type of the key nor its expiry time.
    ///
    /// @param from the counter of the first copy
    static @Nullable Sibling spanForCopies(StoredObject head, KeyType type, long from, Terms terms) {
        Sibling last = lastSpanOf(head, terms.self());
        Sibling newest = head.siblings().stream()
                .filter(value -> value.isValue()
                        && Addition.typeOf(value) == type
                        && (value.elementName() != null || value.equals(last))
                        && head.expiryTimeOf(value) > terms.wallMillis())
                .max(Sibling::compareByWriteOrder)
                .orElse(null);
        if (newest == null || (last != null && head.keyExpiryTimeOf(last) <= terms.wallMillis())) {
            return null;
        }
        long since = last != null && last.part() instanceof RowSpan earlier ? earlier.since() : from;
        return new Sibling(
                new Dot(terms.self(), from),
                newest.hybridTime(),
                terms.operation(),
                null,
                last != null && last.isValue() ? last.expiry() : newest.expiry(),
                new RowSpan(type, since, head.bytesWithRows()));
    }

    /// Replaces the writer's span with one from [#spanForCopies], after it has written the copies.
    static StoredObject coverCopies(StoredObject head, Sibling span, NewEvents event, Terms terms) {
        Sibling last = lastSpanOf(head, terms.self());
        var written = new Sibling(event.first(), span.hybridTime(), span.operation(), null, span.expiry(), span.part());
        return terms.merge().applyElementChange(head, sibling -> sibling.equals(last), List.of(written));
    }

    /// Returns whether a writer may have several spans, which earlier releases would misread.
    static boolean keepsExpiredRows(Terms terms) {
        return terms.derivesExpiry() && terms.isEnabled(Safeguard.KEEP_EXPIRED_VALUES);
    }

    /// Makes a restored head cover the rows whose span no other replica had. The replica's own rows stay, because they
    /// may have replaced acknowledged values. Those of another writer are deleted, since that writer has lost them
    /// too.
    public static StoredObject replaceLostSpan(
            StoredObject restored, KeyType type, List<Dot> lost, NewEvents event, Terms terms) {
        var span = new RowSpan(type, RowSpan.deletedUpTo(restored, terms.self()) + 1, restored.statedBytes());
        VersionVector context = restored.context();
        for (Dot dot : lost) {
            context = context.with(dot);
        }
        return renewSpan(
                StoredObject.of(context, restored.siblings(), restored.superseded()), span, null, event, terms);
    }

    public static StoredObject note(StoredObject head, RowNote note, NewEvents event, Terms terms) {
        return write(head, note, event, terms, _ -> false);
    }

    /// Ends a collection whose last element a command has removed, but keeps its expired rows, which another replica
    /// may have renewed.
    public static StoredObject endKey(StoredObject head, RowNote note, NewEvents event, Terms terms) {
        Predicate<Sibling> ending = endingWithKey(head, note.type(), terms);
        int deadlines = (int) head.expiries().stream().filter(ending).count();
        return write(head, note.withoutDeadlines(deadlines), event, terms, ending);
    }

    /// Deletes all rows of a collection that is empty or has expired. Its pending deadlines and the hidden values of
    /// other types end with it. A deadline that has passed stays, because it may hide elements that other replicas
    /// hold.
    ///
    /// @param isByCommand false if a merge has emptied the collection. No client has ended the key then, so its
    ///     deadlines and hidden values stay
    public static StoredObject endRows(
            StoredObject head, KeyType type, boolean isByCommand, NewEvents event, Terms terms) {
        Predicate<Sibling> isOfRows = sibling -> sibling.part() instanceof RowSpan
                || sibling.part() instanceof RowNote
                || sibling.part() instanceof RowStage
                || sibling.part() instanceof StageVote;
        boolean keyEnds = isByCommand || !terms.isEnabled(Safeguard.MERGE_KEEPS_HIDDEN_VALUES);
        return write(
                head,
                new Element(type, null),
                event,
                terms,
                keyEnds ? isOfRows.or(endingWithKey(head, type, terms)) : isOfRows);
    }

    /// Returns whether readers may leave out some rows because these have expired with the key.
    public static boolean mayHideExpiredRows(StoredObject head, long wallMillis) {
        return !head.deadlines().inForce(wallMillis).isEmpty()
                || head.rowSpans().stream().anyMatch(span -> head.keyExpiryTimeOf(span) <= wallMillis);
    }

    /// Returns the spans that keep the key alive for longer than some of its other values.
    public static List<Sibling> outlastingSpans(StoredObject head, long wallMillis) {
        if (!head.hasRows() || !head.holdsExpiredAt(Expiry.NEVER - 1)) {
            return List.of();
        }
        long earliest = head.siblings().stream()
                .filter(value -> value.isValue() && head.expiryTimeOf(value) > wallMillis)
                .mapToLong(head::keyExpiryTimeOf)
                .min()
                .orElse(Expiry.NEVER);
        return head.rowSpans().stream()
                .filter(span -> span.isValue() && head.keyExpiryTimeOf(span) > earliest)
                .toList();
    }

    /// Removes the spans of the writer of `span`, which has no values in rows any more.
    public static StoredObject endSpansOfWriter(StoredObject head, Sibling span, NewEvents event, Terms terms) {
        KeyType type = Addition.typeOf(span);
        Predicate<Sibling> isOfWriter = other ->
                other.part() instanceof RowSpan && other.isWrittenBy(span.dot().actor());
        return head.rowSpans().stream().allMatch(isOfWriter)
                ? endRows(head, type, false, event, terms)
                : write(head, new Element(type, null), event, terms, isOfWriter);
    }

    /// Selects the pending deadlines and the hidden values of other types, unless the head has a live element.
    private static Predicate<Sibling> endingWithKey(StoredObject head, KeyType type, Terms terms) {
        long wallMillis = terms.wallMillis();
        Predicate<Sibling> isAlive = sibling -> sibling.isValue() && head.expiryTimeOf(sibling) > wallMillis;
        boolean keyEnds = terms.isEnabled(Safeguard.END_KEY_WITH_LAST_ELEMENT)
                && head.siblings().stream()
                        .filter(isAlive)
                        .noneMatch(value -> Addition.typeOf(value) == type && value.elementName() != null);
        List<Sibling> pending = head.deadlines().pending(wallMillis);
        return sibling ->
                keyEnds && (pending.contains(sibling) || (isAlive.test(sibling) && Addition.typeOf(sibling) != type));
    }

    /// Returns whether the head holds this value of an element, although the [history][#pastOf] leaves it out. That
    /// happens if the value follows a row of its writer that has not arrived.
    public static boolean isElementBeyond(CausalPast past, Sibling sibling) {
        return sibling.isValue()
                && sibling.elementName() != null
                && !past.context().covers(sibling.dot());
    }

    /// Removes the elements that [#isElementBeyond] selects. Readers have seen them, so a delete must not spare them.
    public static StoredObject removeElementsBeyond(CausalPast past, StoredObject head, NewEvents event, Terms terms) {
        KeyType type =
                Objects.requireNonNull(head.rowSpans().getFirst().element()).type();
        return write(head, new Element(type, null), event, terms, sibling -> isElementBeyond(past, sibling));
    }

    private static StoredObject write(
            StoredObject head, Part mark, NewEvents event, Terms terms, Predicate<Sibling> superseded) {
        return terms.merge()
                .applyElementChange(
                        head,
                        sibling -> sibling.isRemoval() || isReplacedNote(sibling, terms) || superseded.test(sibling),
                        List.of(markOf(head, mark, null, event, terms)));
    }

    private static Sibling markOf(StoredObject head, Part mark, @Nullable Expiry expiry, NewEvents event, Terms terms) {
        // The latest mark decides the type and the size, so this one must be later than the head's values and
        // notes.
        NewEvents latest = event.laterThan(head, sibling -> sibling.isValue() || sibling.part() instanceof RowNote)
                .notBefore(terms.wallMillis());
        return new Sibling(event.first(), latest.hybridTime(), terms.operation(), null, expiry, mark);
    }

    /// Returns whether `events` covers all rows that the spans of `head` represent. The counter of a span directly
    /// follows that of its last row.
    public static boolean areRowsWithin(VersionVector events, StoredObject head) {
        return head.rowSpans().stream()
                .allMatch(span ->
                        events.counterOf(span.dot().actor()) >= span.dot().counter() - 1);
    }

    /// Returns the last event that each writer has written to a row, be it an addition or a removal.
    public static VersionVector lastRowsOf(StoredObject head) {
        VersionVector last = VersionVector.EMPTY;
        for (Sibling mark : head.siblings()) {
            if (mark.part() instanceof RowSpan || isNoteOfRemoval(mark)) {
                last = last.raisedTo(mark.dot().actor(), mark.dot().counter() - 1);
            }
        }
        return last;
    }

    private static boolean isNoteOfRemoval(Sibling mark) {
        return mark.part() instanceof RowNote && !mark.isCorrection();
    }

    /// Returns whether a new mark replaces `mark` because it is a note. The note of a removal stays until its own
    /// writer adds a mark that is not a correction, because it tells the replicas which rows to await.
    private static boolean isReplacedNote(Sibling mark, Terms terms) {
        return isNoteOfRemoval(mark)
                ? mark.isWrittenBy(terms.self()) && !terms.operation().equals(OperationId.ofCorrections(terms.self()))
                : mark.part() instanceof RowNote;
    }

    /// Returns the history that a reader of the collection has seen. It leaves out the rows that are still to arrive,
    /// so that `RENAME` or a script does not delete them unseen.
    public static CausalPast pastOf(StoredObject head, VersionVector arrived) {
        VersionVector seen = arrived.merge(ElementRows.deletedIn(head));
        CausalPast past = head.past();
        if (areRowsWithin(seen, head)) {
            return past;
        }
        VersionVector context = VersionVector.EMPTY;
        for (Sibling span : head.rowSpans()) {
            ActorId writer = span.dot().actor();
            context = context.raisedTo(
                    writer,
                    seen.counterOf(writer) < span.dot().counter() - 1
                            ? 0
                            : head.context().counterOf(writer));
        }
        VersionVector lowered = context.merge(seen).intersect(head.context());
        List<ElementTotals.Entry> entries =
                new ArrayList<>(past.totals().ofElements().entries());
        entries.removeIf(entry -> !lowered.covers(entry.event()) || !lowered.covers(entry.by()));
        for (Sibling span : head.rowSpans()) {
            long counter = lowered.counterOf(span.dot().actor());
            if (counter > 0 && counter < span.dot().counter()) {
                Dot last = new Dot(span.dot().actor(), counter);
                entries.add(RowSpan.supersededUpTo(last, last));
            }
        }
        return new CausalPast(
                lowered,
                new Totals(
                        past.totals().entries().stream()
                                .filter(entry -> lowered.covers(entry.dot()))
                                .toList(),
                        ElementTotals.NONE.withLiveIncrements(entries)));
    }
}
