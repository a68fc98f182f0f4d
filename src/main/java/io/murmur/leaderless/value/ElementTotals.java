package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Records which increments of hash fields and scores have been superseded. For each element and writer, it holds the
/// writer's [RunningTotal] at the superseded event. [Totals] does the same for whole keys
/// (`src/docs/internals/types.md`, "Counters in fields and scores").
///
/// A key can have many elements, so entries must be removable. Each entry belongs to the event that superseded the
/// increment, and merges like a sibling. If a replica knows that event but does not hold the entry, the entry has
/// been removed. A writer removes its own entry once its count has ended, because no other writer could continue that
/// count.
///
/// The entries of sets are no totals. They record superseded spans ([RowSpan]) and moves ([MoveMark]).
///
/// @param entries the entries in canonical order
public record ElementTotals(List<Entry> entries) {

    /// The totals of a key that has no superseded increments of elements.
    public static final ElementTotals NONE = new ElementTotals(List.of());

    /// The running total that the writer of `event` had added to `element` up to that event.
    ///
    /// @param by the event that superseded the increment, or the increment itself if it has not been superseded
    public record Entry(
            Element element,
            Dot event,
            long total,
            Dot by,
            @Nullable BigDecimal fraction) {

        public Entry(Element element, Dot event, long total, Dot by) {
            this(element, event, total, by, null);
        }

        Entry(Element element, Dot event, RunningTotal sum, Dot by) {
            this(element, event, sum.total(), by, sum.fraction());
        }
    }

    private static final Comparator<Entry> BY_ELEMENT_AND_WRITER = Comparator.comparing(
                    (Entry entry) -> entry.element().type())
            .thenComparing(entry -> nameOf(entry.element()))
            .thenComparing(entry -> entry.event().actor());
    private static final Comparator<Entry> ORDER = BY_ELEMENT_AND_WRITER
            .thenComparingLong(entry -> entry.event().counter())
            .thenComparing(Entry::by);
    private static final int ENTRY_BYTES_MIN = 1 + 1 + 2 * (ActorId.BYTES + 1) + Long.BYTES;

    public ElementTotals {
        entries = List.copyOf(entries);
    }

    private static Value nameOf(Element element) {
        return Objects.requireNonNull(element.name());
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    boolean hasFractions() {
        return entries.stream().anyMatch(entry -> entry.fraction != null);
    }

    /// Returns the superseded part of one writer's count, or null if no part of it was superseded.
    ///
    /// @param since the counter of the event that began the count
    public @Nullable Entry supersededPart(Element element, ActorId actor, long since) {
        Entry latest = latestOf(element, actor);
        return latest == null || latest.event.counter() < since ? null : latest;
    }

    /// Returns whether the increment `event` of the element has been superseded.
    public boolean covers(Element element, Dot event) {
        Entry latest = latestOf(element, event.actor());
        return latest != null && latest.event.counter() >= event.counter();
    }

    /// Returns the names of the elements whose entries are different in `other`.
    public List<Value> namesThatDifferIn(ElementTotals other) {
        if (equals(other)) {
            return List.of();
        }
        Set<Entry> different = new LinkedHashSet<>(entries);
        for (Entry entry : other.entries) {
            if (!different.remove(entry)) {
                different.add(entry);
            }
        }
        return different.stream().map(entry -> nameOf(entry.element())).toList();
    }

    private @Nullable Entry latestOf(Element element, ActorId actor) {
        if (entries.isEmpty()) {
            return null;
        }
        Dot placeholderDot = new Dot(actor, 1);
        Entry searchKey = new Entry(element, placeholderDot, 0, placeholderDot);
        int index = Collections.binarySearch(entries, searchKey, BY_ELEMENT_AND_WRITER);
        // The search finds any entry of this element and writer. The latest is the last of them.
        while (index >= 0
                && index + 1 < entries.size()
                && BY_ELEMENT_AND_WRITER.compare(entries.get(index + 1), searchKey) == 0) {
            index++;
        }
        return index < 0 ? null : entries.get(index);
    }

    /// Returns the merge (least upper bound) of these totals and `other`.
    ///
    /// @param context the causal context that belongs to these totals
    /// @param otherContext the causal context that belongs to `other`
    ElementTotals merge(VersionVector context, ElementTotals other, VersionVector otherContext) {
        if (equals(other)) {
            return this;
        }
        TreeSet<Entry> merged = new TreeSet<>(ORDER);
        addSurvivors(this, other, otherContext, merged);
        addSurvivors(other, this, context, merged);
        return new ElementTotals(List.copyOf(merged));
    }

    private static void addSurvivors(
            ElementTotals from, ElementTotals other, VersionVector otherContext, TreeSet<Entry> merged) {
        TreeSet<Entry> otherEntries = new TreeSet<>(ORDER);
        otherEntries.addAll(other.entries);
        for (Entry entry : from.entries) {
            if (otherEntries.contains(entry) || !otherContext.covers(entry.by)) {
                merged.add(entry);
            }
        }
    }

    /// Returns these entries together with the entries of increments that have not been superseded. The author of a
    /// write receives both kinds, so that the write can say which totals it supersedes.
    public ElementTotals withLiveIncrements(Collection<Entry> liveIncrements) {
        TreeSet<Entry> all = new TreeSet<>(ORDER);
        all.addAll(entries);
        all.addAll(liveIncrements);
        return new ElementTotals(List.copyOf(all));
    }

    /// Returns the entries after the event `by` has superseded the increments in `supersededIncrements`. Only the
    /// latest entry of each count is kept.
    ///
    /// @param remainingSiblings the siblings that remain. An entry of the writer of `by` is kept only if its count
    ///     continues in one of these siblings
    ElementTotals afterSuperseding(Dot by, Collection<Entry> supersededIncrements, List<Sibling> remainingSiblings) {
        if (entries.isEmpty() && supersededIncrements.isEmpty()) {
            return this;
        }
        TreeMap<Entry, Entry> latest = new TreeMap<>(BY_ELEMENT_AND_WRITER);
        for (Entry entry : entries) {
            latest.merge(entry, entry, ElementTotals::later);
        }
        for (Entry entry : supersededIncrements) {
            if (MoveMark.isMark(entry)) {
                continue;
            }
            Entry superseded = new Entry(entry.element, entry.event, entry.total, by, entry.fraction);
            latest.merge(superseded, superseded, ElementTotals::later);
        }
        LookupTable<Element, Long> countStarts = countStartsOf(by.actor(), remainingSiblings);
        List<Entry> remaining = new ArrayList<>(latest.values());
        remaining.removeIf(entry -> {
            Long since = countStarts.get(entry.element);
            return !MoveMark.isMark(entry)
                    && entry.event.actor().equals(by.actor())
                    && (since == null || since > entry.event.counter());
        });
        return MoveMark.addTo(new ElementTotals(remaining), MoveMark.among(supersededIncrements), by);
    }

    /// Returns, for each element, the counter at which the writer's earliest count among `siblings` began.
    private static LookupTable<Element, Long> countStartsOf(ActorId writer, List<Sibling> siblings) {
        LookupTable<Element, Long> starts = new LookupTable<>();
        for (Sibling sibling : siblings) {
            RunningTotal total = sibling.elementTotal();
            Element element = sibling.element();
            if (total != null && element != null && sibling.isWrittenBy(writer)) {
                Long known = starts.get(element);
                starts.put(element, known == null ? total.since() : Math.min(known, total.since()));
            } else if (sibling.part() instanceof RowSpan span && sibling.isWrittenBy(writer)) {
                Long known = starts.get(RowSpan.RECORDED_AS);
                starts.put(RowSpan.RECORDED_AS, known == null ? span.since() : Math.min(known, span.since()));
            }
        }
        return starts;
    }

    private static Entry later(Entry first, Entry other) {
        return other.event.counter() > first.event.counter() ? other : first;
    }

    void writeTo(BytesWriter out, boolean withFractions) {
        out.varint(entries.size());
        for (Entry entry : entries) {
            out.u8(Element.codeOf(entry.element.type()));
            out.bytes(nameOf(entry.element).bytes());
            entry.event.writeTo(out);
            out.i64(entry.total);
            entry.by.writeTo(out);
            if (withFractions) {
                Decimals.write(entry.fraction, out);
            }
        }
    }

    static ElementTotals readFrom(BytesReader in, boolean withFractions) {
        int count = in.count(in.remaining() / ENTRY_BYTES_MIN);
        List<Entry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Element element = new Element(Element.typeOf(in.u8()), Value.ofOwned(in.bytes()));
            Entry entry = new Entry(
                    element, Dot.readFrom(in), in.i64(), Dot.readFrom(in), withFractions ? Decimals.read(in) : null);
            if (i > 0 && ORDER.compare(entries.get(i - 1), entry) >= 0) {
                throw new MalformedBytes("the totals of elements are not in order");
            }
            entries.add(entry);
        }
        return new ElementTotals(entries);
    }
}
