package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Records which increments of a counter a write, such as `SET` or `DEL`, has superseded. For each writer, it holds
/// the [RunningTotal] at the latest superseded event.
///
/// A writer that has not yet received the superseding write continues from its old total. Its later totals then
/// include superseded increments, so readers subtract the entry that is recorded here. Totals form a lattice: a merge
/// keeps the entry with the later event for each writer.
///
/// @param entries at most one entry per writer, ordered by writer
/// @param ofElements the superseded increments of hash fields and scores
public record Totals(List<Entry> entries, ElementTotals ofElements) {

    /// The totals of a key that was never incremented.
    public static final Totals EMPTY = new Totals(List.of(), ElementTotals.NONE);

    private static final int ENTRY_BYTES_MIN = ActorId.BYTES + 1 + Long.BYTES;

    /// The running total of a writer at its event `dot`.
    public record Entry(Dot dot, long total, @Nullable BigDecimal fraction) {

        public Entry(Dot dot, long total) {
            this(dot, total, null);
        }

        Entry(Dot dot, RunningTotal sum) {
            this(dot, sum.total(), sum.fraction());
        }
    }

    public Totals {
        entries = List.copyOf(entries);
    }

    public boolean isEmpty() {
        return entries.isEmpty() && ofElements.isEmpty();
    }

    /// Returns the entry of one writer, or null if there is none.
    public @Nullable Entry entryOf(ActorId actor) {
        for (Entry entry : entries) {
            if (entry.dot.actor().equals(actor)) {
                return entry;
            }
        }
        return null;
    }

    /// Returns the earliest event that can belong to what is left of a value. A write may have superseded the first
    /// events of a sum or a span, which its writer has continued.
    Dot firstKeptEventOf(Sibling value) {
        Dot last = value.dot();
        if (value.part() instanceof RowSpan span) {
            boolean isCut = ofElements.supersededPart(RowSpan.RECORDED_AS, last.actor(), span.since()) != null;
            return isCut ? last : new Dot(last.actor(), span.since());
        } else if (value.part() instanceof RunningTotal sum) {
            Entry cut = supersededPartOf(value);
            return new Dot(last.actor(), cut == null ? sum.since() : Math.min(cut.dot.counter() + 1, last.counter()));
        }
        return last;
    }

    private @Nullable Entry supersededPartOf(Sibling sum) {
        long since = ((RunningTotal) Objects.requireNonNull(sum.part())).since();
        Element element = sum.element();
        if (element == null) {
            Entry entry = entryOf(sum.dot().actor());
            return entry == null || entry.dot.counter() < since ? null : entry;
        }
        ElementTotals.Entry entry = ofElements.supersededPart(element, sum.dot().actor(), since);
        return entry == null ? null : new Entry(entry.event(), entry.total(), entry.fraction());
    }

    /// Returns the merge (least upper bound) of these totals and `other`.
    ///
    /// @param context the causal context that belongs to these totals
    /// @param otherContext the causal context that belongs to `other`
    public Totals merge(VersionVector context, Totals other, VersionVector otherContext) {
        if (equals(other)) {
            return this;
        }
        Totals merged = this;
        for (Entry entry : other.entries) {
            merged = merged.with(entry);
        }
        return merged.with(ofElements.merge(context, other.ofElements, otherContext));
    }

    /// Returns a copy in which `elementTotals` replaces the totals of elements.
    Totals with(ElementTotals elementTotals) {
        return elementTotals.equals(ofElements) ? this : new Totals(entries, elementTotals);
    }

    /// Returns a copy that includes `added`, unless these totals already have a later entry of the same writer.
    public Totals with(Entry added) {
        List<Entry> merged = new ArrayList<>(entries.size() + 1);
        Entry latest = added;
        for (Entry entry : entries) {
            if (!entry.dot.actor().equals(added.dot.actor())) {
                merged.add(entry);
            } else if (entry.dot.counter() >= added.dot.counter()) {
                latest = entry;
            }
        }
        int insertionIndex = 0;
        while (insertionIndex < merged.size() && merged.get(insertionIndex).dot.compareTo(latest.dot) < 0) {
            insertionIndex++;
        }
        merged.add(insertionIndex, latest);
        return new Totals(merged, ofElements);
    }

    private boolean hasFractions() {
        return ofElements.hasFractions() || entries.stream().anyMatch(entry -> entry.fraction != null);
    }

    /// Writes the binary form. If there are totals of elements, it begins with a 0 byte. If any total has a
    /// fraction, it begins with two. A 0 is otherwise never written in these positions.
    public void writeTo(BytesWriter out) {
        boolean hasFractions = hasFractions();
        if (hasFractions) {
            ofElements.writeTo(out.u8(0).u8(0), true);
        } else if (!ofElements.isEmpty()) {
            ofElements.writeTo(out.u8(0), false);
        }
        out.varint(entries.size());
        for (Entry entry : entries) {
            entry.dot.writeTo(out);
            out.i64(entry.total);
            if (hasFractions) {
                Decimals.write(entry.fraction, out);
            }
        }
    }

    /// Reads the binary form.
    ///
    /// @throws MalformedBytes when the bytes are not totals, or the entries are out of order
    public static Totals readFrom(BytesReader in) {
        int count = in.count(in.remaining() / ENTRY_BYTES_MIN);
        ElementTotals ofElements = ElementTotals.NONE;
        boolean hasFractions = count == 0 && in.peek() == 0;
        // A leading 0 announces the totals of elements. The real number of entries follows them.
        if (count == 0) {
            ofElements = ElementTotals.readFrom(hasFractions ? in.skip(1) : in, hasFractions);
            count = in.count(in.remaining() / ENTRY_BYTES_MIN);
        }
        List<Entry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Entry entry = new Entry(Dot.readFrom(in), in.i64(), hasFractions ? Decimals.read(in) : null);
            if (i > 0 && entries.get(i - 1).dot.actor().compareTo(entry.dot.actor()) >= 0) {
                throw new MalformedBytes("the totals of a counter are not in the order of their actors");
            }
            entries.add(entry);
        }
        Totals totals = new Totals(entries, ofElements);
        if (hasFractions && !totals.hasFractions()) {
            throw new MalformedBytes("totals announce fractions, but have none");
        }
        return totals;
    }
}
