package io.murmur.leaderless.rows;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.ConversionMark;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ElementTotals;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.value.RowNote;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.change.Addition;
import io.murmur.leaderless.value.change.ConvertHead;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One step of a *conversion*, which moves the elements of an oversized head into rows while clients keep writing.
///
/// An element cannot simply be written again, because its new event would undo a concurrent removal. So each page of
/// elements takes three steps, and each step leaves a [ConversionMark]. A step is *confirmed* if all replicas have
/// stored the previous mark, and this one has then merged their state (`leaderless.conversion`).
///
/// | step | effect |
/// |---|---|
/// | copy | The rows get hidden [copies][ElementCopy]. From now on, a change of an element also changes its copy. |
/// | seal | Increments go to rows, and a delete whose history lacks the copies is refused. |
/// | show | The copies replace their originals. |
///
/// A confirmed step has seen all writes that were made without knowledge of the copies. It first removes the copies
/// that these writes have made stale, and a later page copies those elements again. That later attempt succeeds
/// even for a busy counter, because after the seal its increments do not change the head. A confirmed step also
/// drops the totals of counts that no replica can continue.
///
/// Only the writer of the newest mark continues the conversion, so any replica can take over by writing a mark.
/// That replica removes the copies of other replicas only when their originals are gone. The reason is that a
/// failed replica may have shown its copies in a message that is still in flight.
public final class HeadConversion {
    /// The result if no step follows.
    public static final WriteResult DONE = new WriteResult(false, 0);
    private static final long PAGE_BYTES_MAX = 1 << 20;

    private final RowEdit.Draft draft;
    private final Key owner;
    private final LocalCollection local;
    private final RowLimits limits;
    private final Terms terms;

    /// The marks before this step.
    private final List<Sibling> marks;

    /// The other replicas' marks that hide nothing any more.
    private final List<Sibling> obsolete = new ArrayList<>(0);

    /// The elements whose copies are this replica's, and still equal their originals.
    private final Set<Value> copied = new TreeSet<>();

    private List<ElementTotals.Entry> endedTotals = List.of();

    public HeadConversion(RowEdit.Draft draft, Key owner, LocalCollection local, RowLimits limits, Terms terms) {
        this.draft = draft;
        this.owner = owner;
        this.local = local;
        this.limits = limits;
        this.terms = terms;
        this.marks = ConversionMark.allIn(head());
    }

    /// Returns whether a head needs a conversion, and has none that is running.
    ///
    /// @param headElements see [RowLimits#headElements]
    /// @param abandonedBeforeMillis see [ConvertHead#abandonedBeforeMillis]
    public static boolean isDue(StoredObject head, int headElements, long abandonedBeforeMillis) {
        if (headElements == 0 || !(head.hasRows() || mayBeOversized(head, headElements))) {
            return false;
        }
        List<Sibling> marks = ConversionMark.allIn(head);
        boolean isUnfinished = !marks.isEmpty()
                && (head.superseded().ofElements().entries().stream()
                                        .filter(entry -> !MoveMark.isMark(entry))
                                        .count()
                                > headElements
                        || marks.stream().map(ConversionMark::of).anyMatch(ConversionMark::hasCopies));
        return marks.stream().allMatch(mark -> mark.sinceMillis() < abandonedBeforeMillis)
                && (isUnfinished || isOversized(head, headElements));
    }

    private static boolean mayBeOversized(StoredObject head, int headElements) {
        return head.siblings().size() > RowLimits.oversizedAbove(headElements, head.valueBytes());
    }

    private static boolean isOversized(StoredObject head, int headElements) {
        return mayBeOversized(head, headElements)
                && namesIn(head).size() > RowLimits.oversizedAbove(headElements, head.valueBytes());
    }

    private static Set<Value> namesIn(StoredObject head) {
        Set<Value> names = new LinkedHashSet<>();
        for (Sibling sibling : head.siblings()) {
            if (sibling.isValue() && sibling.elementName() != null && Addition.typeOf(sibling) != KeyType.LIST) {
                names.add(sibling.elementName());
            }
        }
        return names;
    }

    /// Returns whether a replica lacks copies that may be shown at any moment. It must not change their originals.
    public static boolean lacksCopies(StoredObject head, Supplier<VersionVector> complete) {
        return ConversionMark.allIn(head).stream().anyMatch(mark -> {
            ActorId writer = mark.dot().actor();
            return ConversionMark.of(mark).isSealedBy(writer)
                    && ConversionMark.of(mark).to()
                            > Math.max(complete.get().counterOf(writer), RowSpan.deletedUpTo(head, writer));
        });
    }

    /// Takes the step, and returns what [ConvertHead] describes.
    public WriteResult apply(ConvertHead step) {
        KeyType type = head().typeAt(terms.conflict(), terms.wallMillis());
        Sibling newest = marks.stream().max(Sibling::compareByWriteOrder).orElse(null);
        boolean isOwn = newest != null && newest.isWrittenBy(terms.self());
        if (type == null
                || type == KeyType.STRING
                || type == KeyType.LIST
                || RowStage.isRunningIn(head(), terms.wallMillis())
                || (newest != null && !isOwn && newest.sinceMillis() >= step.abandonedBeforeMillis())) {
            return DONE;
        }
        ConversionMark own = marks.stream()
                .filter(mark -> mark.isWrittenBy(terms.self()))
                .map(ConversionMark::of)
                .findFirst()
                .orElse(null);
        if (newest != null && own != null && isOwn && newest.dot().counter() == step.confirmed()) {
            return proceed(type, own);
        } else if (own != null && own.hasCopies()) {
            return mark(own, true);
        }
        ConversionMark page = copyPage(type);
        return page != null ? mark(page, true) : marks.isEmpty() ? DONE : mark(idle(type), true);
    }

    private WriteResult proceed(KeyType type, ConversionMark own) {
        endedTotals = endedTotalsWithin(own.source());
        boolean hasRemoved = removeStaleCopies(type);
        if (!own.hasCopies()) {
            ConversionMark page = copyPage(type);
            boolean isDone = !hasRemoved && endedTotals.isEmpty() && obsolete.isEmpty();
            return page != null ? mark(page, true) : isDone ? DONE : mark(idle(type), false);
        } else if (!own.isSealedBy(terms.self())) {
            VersionVector sealed = ConversionMark.sealedIn(marks).raisedTo(terms.self(), own.to());
            return mark(new ConversionMark(type, own.from(), own.to(), own.source(), sealed), false);
        }
        // A head can arrive before its rows. So if this step has removed stale copies, all replicas must store that
        // removal before a further step shows the other copies.
        return hasRemoved
                ? mark(own, false)
                : mark(idle(type), false, event -> event.elementName() != null && copied.contains(event.elementName()));
    }

    private ConversionMark idle(KeyType type) {
        VersionVector known = head().context().raisedTo(terms.self(), draft.lastCounter() + 1);
        return new ConversionMark(type, 0, 0, known, ConversionMark.sealedIn(marks));
    }

    /// Copies the next elements, and returns the mark that hides them. Returns null if none can be copied.
    private @Nullable ConversionMark copyPage(KeyType type) {
        StoredObject head = head();
        boolean isNeeded = (head.hasRows() && !marks.isEmpty()) || isOversized(head, limits.headElements());
        long from = draft.lastCounter() + 1;
        Sibling span = isNeeded ? HeadMarks.spanForCopies(head, type, from, terms) : null;
        List<ElementCopy> page = span == null ? List.of() : nextPage(type, keyExpiryTimeOf(span));
        if (span == null || page.isEmpty()) {
            return null;
        }
        page.forEach(this::write);
        long to = draft.lastCounter();
        draft.change(owner, 1, event -> HeadMarks.coverCopies(head, span, event, terms));
        return new ConversionMark(type, from, to, head.context(), ConversionMark.sealedIn(marks));
    }

    private long keyExpiryTimeOf(Sibling span) {
        return head().keyExpiryTimeOf(span);
    }

    private List<ElementCopy> nextPage(KeyType type, long keyExpiryTime) {
        List<Value> names = List.copyOf(namesIn(head()));
        RowFilter filter = RowFilter.of(head(), terms.conflict(), terms.wallMillis());
        int size = limits.conversionElements();
        List<ElementCopy> page = new ArrayList<>();
        long bytes = 0;
        for (int first = 0; first < names.size(); first += size) {
            for (ElementState state : statesOf(type, names.subList(first, Math.min(names.size(), first + size)))) {
                ElementCopy copy = ElementCopy.of(state, keyExpiryTime, terms.wallMillis());
                if (copy != null && filter.isAfterCutoff(copy.visible())) {
                    page.add(copy);
                    bytes += copy.visible().length();
                }
                if (page.size() == size || bytes > PAGE_BYTES_MAX) {
                    return page;
                }
            }
        }
        return page;
    }

    private List<ElementState> statesOf(KeyType type, List<Value> names) {
        RowFilter filter = RowFilter.of(head(), terms.conflict(), terms.wallMillis());
        return ElementState.of(type, names, head(), name -> filter.apply(draft.current(rowKeyOf(name))));
    }

    private void write(ElementCopy copy) {
        Value name = copy.state().name();
        Key key = rowKeyOf(name);
        draft.change(key, 1, event -> replace(key, _ -> false, copy.withDot(event.first())));
        if (copy.fieldExpiryTime() != Expiry.NEVER) {
            draft.change(
                    key,
                    1,
                    event -> replace(
                            key,
                            old -> old.part() instanceof FieldLifetime,
                            event.asLifetimes(
                                            Collections.singletonMap(name, copy.fieldExpiryTime()),
                                            draft.current(key),
                                            terms)
                                    .getFirst()));
        }
    }

    /// Sorts the hidden copies into [#copied] and stale ones, and removes the latter. Returns whether there were any.
    private boolean removeStaleCopies(KeyType type) {
        long before = draft.lastCounter();
        for (Sibling mark : marks) {
            Map<Value, Sibling> copies = copiesOf(mark);
            boolean isOwn = mark.isWrittenBy(terms.self());
            if (copies.isEmpty() && !isOwn) {
                obsolete.add(mark);
            }
            RowFilter filter =
                    RowFilter.of(head(), terms.conflict(), terms.wallMillis()).withCopies();
            for (ElementState state : statesOf(type, List.copyOf(copies.keySet()))) {
                Sibling copy = Objects.requireNonNull(copies.get(state.name()));
                if (isOwn && isCurrent(copy, state, ConversionMark.of(mark), filter)) {
                    copied.add(state.name());
                } else if (isOwn || !state.inHead().isAlive()) {
                    remove(rowKeyOf(state.name()), copy);
                }
            }
        }
        if (draft.lastCounter() == before) {
            return false;
        }
        var note = new RowNote(type, head().bytesWithRows(), Expiry.NEVER, VersionVector.EMPTY);
        draft.change(owner, 1, event -> HeadMarks.note(head(), note, event, terms));
        return true;
    }

    private Map<Value, Sibling> copiesOf(Sibling mark) {
        ActorId writer = mark.dot().actor();
        long after = Math.max(ConversionMark.of(mark).from() - 1, RowSpan.deletedUpTo(head(), writer));
        Map<Value, Sibling> copies = new TreeMap<>();
        local.index()
                .values(
                        VersionVector.EMPTY.raisedTo(writer, after),
                        VersionVector.EMPTY.raisedTo(
                                writer, ConversionMark.of(mark).to()),
                        Integer.MAX_VALUE)
                .forEach((dot, key) -> {
                    Sibling copy = draft.current(key).find(dot);
                    if (copy != null && copy.isValue()) {
                        copies.put(Objects.requireNonNull(copy.elementName()), copy);
                    }
                });
        return copies;
    }

    /// Returns whether a copy may replace the originals. Equal values are not enough. A concurrent removal removes
    /// the whole copy, so the replica that removes it must have seen all events from which it was made.
    private boolean isCurrent(Sibling copy, ElementState state, ConversionMark mark, RowFilter withCopies) {
        if (!terms.isEnabled(Safeguard.SHOW_ONLY_CURRENT_COPIES)) {
            return true;
        }
        Sibling span = HeadMarks.lastSpanOf(head(), terms.self());
        ElementCopy expected = span == null ? null : ElementCopy.of(state, keyExpiryTimeOf(span), terms.wallMillis());
        StoredObject row = withCopies.apply(draft.current(rowKeyOf(state.name())));
        return span != null
                && expected != null
                && row.holds(copy.dot())
                && expected.matches(copy, row)
                && head().fieldExpiryTimeOf(span) >= expected.fieldExpiryTime()
                && state.inHead().siblings().stream()
                        .allMatch(event -> !event.isValue() || mark.source().covers(event.dot()));
    }

    private void remove(Key row, Sibling copy) {
        boolean isLast =
                draft.current(row).siblings().stream().noneMatch(other -> other.isValue() && !other.equals(copy));
        draft.change(row, 1, event -> replace(row, old -> isLast || old.equals(copy), event.asMarker(terms)));
    }

    /// Returns the totals whose counts have ended. Their writers have seen them superseded, and so begin new counts.
    ///
    /// @param everywhere the events of the head that all replicas have
    private List<ElementTotals.Entry> endedTotalsWithin(VersionVector everywhere) {
        Set<Element> counted = new LinkedHashSet<>();
        for (Sibling sibling : head().siblings()) {
            if (sibling.elementTotal() != null) {
                counted.add(sibling.element());
            }
        }
        // The entries of spans have the type of a set, and must stay.
        return head().superseded().ofElements().entries().stream()
                .filter(entry -> entry.element().type() != KeyType.SET
                        && everywhere.covers(entry.by())
                        && !counted.contains(entry.element()))
                .toList();
    }

    private WriteResult mark(ConversionMark next, boolean pauses) {
        return mark(next, pauses, _ -> false);
    }

    private WriteResult mark(ConversionMark next, boolean pauses, Predicate<Sibling> originals) {
        var part = new ConversionMark(
                next.type(),
                next.from(),
                next.to(),
                next.source(),
                next.sealed().merge(ConversionMark.sealedIn(marks)));
        Predicate<Sibling> superseded = originals
                .or(obsolete::contains)
                .or(old -> old.part() instanceof ConversionMark && old.isWrittenBy(terms.self()));
        draft.change(owner, 1, event -> {
            long time = event.laterThan(head(), marks::contains).hybridTime();
            return withoutEndedTotals(
                    replace(owner, superseded, new Sibling(event.first(), time, terms.operation(), null, null, part)));
        });
        return new WriteResult(pauses, draft.lastCounter());
    }

    private StoredObject withoutEndedTotals(StoredObject head) {
        Set<ElementTotals.Entry> kept =
                new LinkedHashSet<>(head.superseded().ofElements().entries());
        endedTotals.forEach(kept::remove);
        Totals totals = new Totals(head.superseded().entries(), new ElementTotals(List.copyOf(kept)));
        return StoredObject.of(head.context(), head.siblings(), totals);
    }

    private StoredObject replace(Key key, Predicate<Sibling> superseded, Sibling written) {
        return terms.merge()
                .applyElementChange(draft.current(key), superseded.or(Sibling::isRemoval), List.of(written));
    }

    private Key rowKeyOf(Value name) {
        return ElementRows.keyOf(owner, name);
    }

    private StoredObject head() {
        return draft.current(owner);
    }
}
