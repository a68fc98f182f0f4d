package io.murmur.leaderless.rows;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.ConversionMark;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ElementTotals;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.RowNote;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.change.Addition;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.AddFractionToElement;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.value.type.collection.ElementRule;
import io.murmur.leaderless.value.type.collection.ElementSum;
import io.murmur.leaderless.value.type.collection.ExpireFields;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.counter.CounterView;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies one write to a large collection. Each element is changed where it is, by the rules of whole objects: in the
/// head, or in its row. New elements get rows. The head then gets a [mark][HeadMarks].
///
/// The replica has merged a read quorum before.
public final class RowEdit {

    /// The private copy on which a write or a program works.
    public interface Draft {
        /// Returns the head or a row, with the changes so far.
        StoredObject current(Key key);

        /// Changes the head or a row with `count` new events.
        void change(Key key, int count, Function<NewEvents, StoredObject> change);

        /// See [LocalCollection#withHeldSums].
        StoredObject withHeldSums(Key owner, StoredObject row);

        long lastCounter();

        /// Returns the size of a collection, with the changes so far.
        long bytesOf(Key owner);

        Terms termsOf(Attempt attempt, CausalPast past);
    }

    private record Read(ElementRule change, StoredObject head, List<ElementState> states) {}

    private final Draft draft;
    private final Key owner;
    private final Terms terms;
    private @Nullable Read lastRead;

    public RowEdit(Draft draft, Key owner) {
        this.draft = draft;
        this.owner = owner;
        this.terms = draft.termsOf(Attempt.FIRST, CausalPast.EMPTY);
    }

    /// Returns whether a write must be applied by this class.
    ///
    /// @param headElements see [RowLimits#headElements]
    public static boolean isNeeded(
            StoredObject head, Mutation write, CausalPast past, int headElements, long wallMillis) {
        if (write instanceof WriteContent content) {
            Content.Elements elements = WriteContent.elementsOf(content.content());
            StoredObject kept = past.context().dominates(head.context()) ? StoredObject.ABSENT : head;
            return elements != null
                    && elements.type() != KeyType.LIST
                    && (kept.hasRows() || overflows(kept, elements.entries().keySet(), write, headElements));
        }
        return write instanceof ElementRule rule
                && rule.type() != KeyType.LIST
                && (head.hasRows()
                        || (!write.isRemoval()
                                && overflows(withoutExpired(head, wallMillis), rule.names(), write, headElements)));
    }

    /// Returns `head` without the siblings that have expired with the key. They are about to be dropped, so they
    /// must not make the collection large.
    private static StoredObject withoutExpired(StoredObject head, long wallMillis) {
        return !head.holdsExpiredAt(wallMillis)
                ? head
                : head.withSiblings(head.siblings().stream()
                        .filter(sibling -> head.keyExpiryTimeOf(sibling) > wallMillis)
                        .toList());
    }

    private static boolean overflows(StoredObject head, Collection<Value> names, Mutation write, int headElements) {
        long bytes =
                head.valueBytes() + Element.OVERHEAD_BYTES * head.siblings().size() + write.addedBytes();
        return headElements > 0
                && (head.siblings().size() + names.size() > headElements
                        || bytes > RowLimits.BYTES_PER_HEAD_ELEMENT * headElements)
                && !CollectionView.namesOf(head, Long.MIN_VALUE).containsAll(names);
    }

    /// Returns why a write must be refused because of the collection's contents, or null if it may be applied.
    public @Nullable Refusal refusalOf(Mutation write) {
        KeyType type = head().typeAt(terms.conflict(), terms.wallMillis());
        if (write instanceof ElementRule rule && type != null && type != rule.type()) {
            return Refusal.WRONG_TYPE;
        }
        if (write instanceof AddToElement increment && type == KeyType.HASH) {
            Sibling visible = statesOf(increment).getFirst().visible(terms.wallMillis());
            return visible == null
                    ? null
                    : CounterAdd.refusalOf(CounterView.parseNumber(visible.value()), increment.amount());
        }
        return write instanceof AddFractionToElement increment
                        && numberIn(statesOf(increment).getFirst().forReaders(), increment) == null
                ? Refusal.NOT_A_NUMBER
                : null;
    }

    /// Returns the elements of a change that exist because of other operations.
    public List<Value> existingOf(ElementRule change) {
        return statesOf(change).stream()
                .filter(state -> state.existsBeside(terms.operation(), terms.wallMillis()))
                .map(ElementState::name)
                .toList();
    }

    /// Returns the number in an element, encoded as by [ElementSum#encodedNumber].
    public long numberAfter(AddToElement increment) {
        Sibling visible = statesOf(increment).getFirst().visible(terms.wallMillis());
        return ElementSum.encodedNumber(increment.type(), visible == null ? null : visible.value());
    }

    /// Deletes the rows of a hash that has ended with its last field, before the key is created with another type.
    /// Other expired rows stay, like all expired values.
    public void endIfExpired(Mutation write) {
        StoredObject head = head();
        if (head.hasRows()
                && !head.isAliveAt(terms.wallMillis())
                && !write.isRemoval()
                && (!HeadMarks.keepsExpiredRows(terms)
                        || head.rowSpans().stream()
                                .anyMatch(span -> head.keyExpiryTimeOf(span) > terms.wallMillis()
                                        && !(write instanceof ElementRule rule
                                                && rule.type() == Addition.typeOf(span))))) {
            KeyType type =
                    Objects.requireNonNull(head.rowSpans().getFirst().element()).type();
            draft.change(owner, 1, event -> HeadMarks.endRows(head, type, true, event, terms));
        }
    }

    /// Applies a write that was not refused.
    ///
    /// @param past the history that a write of the whole key supersedes
    public void apply(Mutation write, CausalPast past) {
        if (write instanceof AddFractionToElement increment) {
            endHiddenCounts(increment);
        }
        if (!(write instanceof WriteContent content)) {
            change((ElementRule) write, write instanceof PutElements put ? put.expiresAt() : Lifetime.KEPT);
            return;
        }
        if (!past.context().isEmpty()) {
            draft.change(
                    owner,
                    1,
                    event -> new Mutation.Delete().applyTo(head(), event, draft.termsOf(Attempt.GENERAL, past)));
        }
        Content.Elements elements = Objects.requireNonNull(WriteContent.elementsOf(content.content()));
        List<PutElements.Entry> entries = new ArrayList<>(elements.entries().size());
        elements.entries()
                .forEach((name, value) ->
                        entries.add(new PutElements.Entry(name, elements.type() == KeyType.SET ? null : value)));
        change(new PutElements(elements.type(), entries), content.end());
        if (!content.fieldExpiries().isEmpty()) {
            change(new ExpireFields(new TreeMap<>(content.fieldExpiries())), content.end());
        }
    }

    /// Removes the whole increments that a field's value hides, from the head and from the row. They would show beside
    /// a fractional one. If the increment subtracted them instead, two concurrent ones would do that twice.
    private void endHiddenCounts(AddFractionToElement increment) {
        ElementState state = statesOf(increment).getFirst();
        long wallMillis = terms.wallMillis();
        if (!increment.hidesCountsIn(state.forReaders(), wallMillis)) {
            return;
        }
        StoredObject head = head();
        if (head.siblings().stream().anyMatch(increment.countsIn(head, wallMillis))) {
            draft.change(owner, 1, event -> increment.endCounts(head, event, terms));
        }
        StoredObject row = state.row();
        if (row.siblings().stream().anyMatch(increment.countsIn(row, wallMillis))) {
            Key key = rowKeyOf(state);
            List<Sibling> spared = sparedIn(key, row, false);
            expiredIn(key, row)
                    .filter(event -> !spared.contains(event))
                    .toList()
                    .forEach(spared::add);
            long firstCounter = draft.lastCounter() + 1;
            draft.change(key, 1, event -> withSpared(increment.endCounts(row, event, terms), row, spared));
            mark(new RemoveElements(increment.type(), increment.names()), firstCounter, Lifetime.KEPT);
        }
    }

    /// @param end the expiry time of new elements, or a [Lifetime] constant
    private void change(ElementRule change, long end) {
        List<ElementState> states = statesOf(change);
        boolean isIncrement = change instanceof AddToElement || change instanceof AddFractionToElement;
        boolean isRemoval = change instanceof RemoveElements;
        boolean isPut = change instanceof PutElements;
        boolean replacesExpired = (isPut || isRemoval) && terms.isEnabled(Safeguard.REPLACE_EXPIRED_ELEMENT);
        List<Sibling> conversions = ConversionMark.allIn(head());
        // A conversion must be able to finish with the fields that clients overwrite all the time.
        boolean leavesHead = isPut && !conversions.isEmpty();
        RowFilter withCopies = conversions.isEmpty() ? RowFilter.NONE : filterWithCopies();
        List<Integer> inHead = new ArrayList<>(0);
        List<Value> leaving = new ArrayList<>(0);
        SequencedMap<Integer, StoredObject> inRows = new LinkedHashMap<>();
        for (int i = 0; i < states.size(); i++) {
            ElementState state = states.get(i);
            boolean hasOriginal = isRemoval ? state.inHead().isAlive() : state.isInHead(terms.wallMillis());
            boolean seesCopies = !conversions.isEmpty() && (hasOriginal || isRemoval || leavesHead);
            StoredObject row = seesCopies ? rowOf(state.name(), withCopies) : state.row();
            boolean isInHead = hasOriginal && !(isIncrement && countsInRow(state, row, conversions));
            // A write also replaces an original that has expired, which a concurrent renewal could bring back.
            if (isInHead && leavesHead) {
                leaving.add(state.name());
            } else if (isInHead || (replacesExpired && state.inHead().isAlive())) {
                inHead.add(i);
            }
            if (isRemoval
                    ? draft.current(rowKeyOf(state)).isAlive()
                    : !isInHead || (!isIncrement && (row.isAlive() || !conversions.isEmpty()))) {
                inRows.put(i, row);
            }
        }
        if (!inHead.isEmpty()) {
            applyTo(owner, head(), select(change, states, inHead, head()), List.of());
        }
        long firstCounter = draft.lastCounter() + 1;
        inRows.forEach((i, shown) -> {
            Key key = rowKeyOf(states.get(i));
            List<Sibling> spared = sparedIn(key, shown, isIncrement);
            List<Sibling> expired = expiredIn(key, shown)
                    .filter(event -> !spared.contains(event))
                    .toList();
            StoredObject row = without(spared, shown);
            if (replacesExpired) {
                row = withExpiredCounts(row, expired, states.get(i).element());
            } else {
                spared.addAll(expired);
            }
            applyTo(key, row, select(change, states, List.of(i), row), spared);
        });
        if (!inRows.isEmpty()) {
            mark(change, firstCounter, end);
        }
        if (!leaving.isEmpty()) {
            applyTo(owner, head(), new RemoveElements(change.type(), leaving), List.of());
        }
    }

    /// The hidden copies of a conversion are part of their elements, because they may replace the originals
    /// concurrently.
    private RowFilter filterWithCopies() {
        RowFilter filter = RowFilter.of(head(), terms.conflict(), terms.wallMillis());
        return terms.isEnabled(Safeguard.CHANGE_HIDDEN_COPIES) ? filter.withCopies() : filter;
    }

    /// Returns whether an element of the head is incremented in its row. This begins once a conversion is sealed.
    /// All replicas then know of the conversion, and so also write the lifetimes of fields to rows. The field must
    /// also have the same expiry time in the row as in the head, because the count gets its expiry time from the
    /// row.
    private boolean countsInRow(ElementState state, StoredObject row, List<Sibling> conversions) {
        return !ConversionMark.sealedIn(conversions).isEmpty()
                && fieldExpiryTimeIn(state.inHead(), state) == fieldExpiryTimeIn(row, state);
    }

    private long fieldExpiryTimeIn(StoredObject object, ElementState state) {
        Sibling visible = CollectionView.find(object, state.element(), terms.wallMillis());
        return visible == null ? Expiry.NEVER : object.fieldExpiryTimeOf(visible);
    }

    /// Returns the events of a row that a change must leave alone. These are the hidden values of copies. For an
    /// increment, they also include the counts that a delete has cut. The deleted sum of such a count may never
    /// arrive, so the increment begins a new count.
    private List<Sibling> sparedIn(Key key, StoredObject shown, boolean isIncrement) {
        List<Sibling> spared = new ArrayList<>(0);
        for (Sibling event : draft.current(key).siblings()) {
            if (shown.holds(event.dot())
                    ? isIncrement
                            && ElementRows.isCut(head(), event)
                            && terms.isEnabled(Safeguard.NEW_COUNT_AFTER_DELETE)
                    : RowStage.hides(RowStage.allIn(head()), event)
                            || ConversionMark.hides(ConversionMark.allIn(head()), event)) {
                spared.add(event);
            }
        }
        return spared;
    }

    /// Returns the values of a row that have expired with the key. They stay, as they do in a small collection.
    private Stream<Sibling> expiredIn(Key key, StoredObject shown) {
        return draft.current(key).siblings().stream()
                .filter(event -> event.isValue()
                        && !shown.holds(event.dot())
                        && event.dot().counter()
                                > RowSpan.deletedUpTo(head(), event.dot().actor()))
                .sorted(Sibling::compareByWriteOrder)
                .limit(HeadMarks.keepsExpiredRows(terms) ? Addition.EXPIRED_LIVES_MAX : 0);
    }

    /// A write must record the totals that it replaces, because their writers may have continued the counts.
    private static StoredObject withExpiredCounts(StoredObject row, List<Sibling> expired, Element element) {
        return expired.isEmpty()
                ? row
                : row.withSiblings(Stream.concat(
                                row.siblings().stream(),
                                expired.stream()
                                        .filter(event ->
                                                event.elementTotal() != null && element.equals(event.element())))
                        .sorted(Comparator.comparing(Sibling::dot))
                        .toList());
    }

    private static StoredObject without(List<Sibling> spared, StoredObject row) {
        return spared.isEmpty()
                ? row
                : row.withSiblings(row.siblings().stream()
                        .filter(event -> !spared.contains(event))
                        .toList());
    }

    private void mark(ElementRule change, long firstCounter, long end) {
        StoredObject head = head();
        KeyType type = change.type();
        long bytes = draft.bytesOf(owner);
        if (change instanceof RemoveElements) {
            draft.change(
                    owner,
                    1,
                    event -> HeadMarks.note(
                            head, new RowNote(type, bytes, Expiry.NEVER, VersionVector.EMPTY), event, terms));
            return;
        }
        Expiry expiry = end <= Lifetime.PLAIN ? null : Expiry.at(end);
        draft.change(
                owner,
                1,
                event -> HeadMarks.renewSpan(head, new RowSpan(type, firstCounter, bytes), expiry, event, terms));
    }

    /// @param spared events that were left out of `object`, and stay as they are
    private void applyTo(Key key, StoredObject object, Mutation part, List<Sibling> spared) {
        Terms ofObject = draft.termsOf(Attempt.GENERAL, CausalPast.of(object.context()));
        draft.change(key, part.events(), events -> withSpared(part.applyTo(object, events, ofObject), object, spared));
    }

    private static StoredObject withSpared(StoredObject after, StoredObject before, List<Sibling> spared) {
        if (spared.isEmpty()) {
            return after;
        }
        List<Sibling> events = new ArrayList<>(after.siblings());
        events.addAll(spared);
        events.sort(Comparator.comparing(Sibling::dot));
        // The change did not see the spared counts, so it has treated them as ended and dropped their totals. Add
        // those totals back.
        List<ElementTotals.Entry> kept = before.superseded().ofElements().entries().stream()
                .filter(sum -> spared.stream().anyMatch(count -> count.includes(sum.event())))
                .toList();
        Totals totals = after.superseded();
        return StoredObject.of(
                after.context(),
                events,
                new Totals(totals.entries(), totals.ofElements().withLiveIncrements(kept)));
    }

    /// Returns the part of a change that applies to the elements with these indexes, which are in `object`.
    private Mutation select(ElementRule change, List<ElementState> states, List<Integer> indexes, StoredObject object) {
        if (change instanceof PutElements put) {
            return new PutElements(
                    put.type(), indexes.stream().map(put.entries()::get).toList());
        }
        List<Value> names = indexes.stream().map(i -> states.get(i).name()).toList();
        if (change instanceof ExpireFields(var expiresAt)) {
            SortedMap<Value, Long> selected = new TreeMap<>();
            names.forEach(name -> selected.put(name, expiresAt.get(name)));
            return new ExpireFields(selected);
        } else if (change instanceof AddFractionToElement increment) {
            // The object may hold only a part of the number that the command has read.
            BigDecimal amount = increment
                    .result()
                    .subtract(Objects.requireNonNull(numberIn(states.getFirst().forReaders(), increment)));
            return new AddFractionToElement(
                    increment.type(),
                    increment.name(),
                    amount.add(Objects.requireNonNullElse(numberIn(List.of(object), increment), BigDecimal.ZERO)),
                    true);
        }
        return change instanceof AddToElement increment ? increment : new RemoveElements(change.type(), names);
    }

    private @Nullable BigDecimal numberIn(List<StoredObject> objects, AddFractionToElement increment) {
        return CollectionView.exactNumberOf(
                objects, new Element(increment.type(), increment.name()), terms.wallMillis());
    }

    @SuppressWarnings("ReferenceEquality") // Every change of a row replaces the head.
    private List<ElementState> statesOf(ElementRule change) {
        StoredObject head = head();
        if (lastRead == null || lastRead.change() != change || lastRead.head() != head) {
            lastRead = new Read(change, head, readStates(change, head));
        }
        return lastRead.states();
    }

    private List<ElementState> readStates(ElementRule change, StoredObject head) {
        RowFilter filter = RowFilter.of(head, terms.conflict(), terms.wallMillis());
        return ElementState.of(change.type(), change.names(), head, name -> rowOf(name, filter));
    }

    private StoredObject rowOf(Value name, RowFilter filter) {
        return filter.apply(ElementRows.withoutDeleted(
                head(),
                draft.withHeldSums(owner, draft.current(ElementRows.keyOf(owner, name))),
                terms.rules().safeguards()));
    }

    private Key rowKeyOf(ElementState state) {
        return ElementRows.keyOf(owner, state.name());
    }

    private StoredObject head() {
        return draft.current(owner);
    }
}
