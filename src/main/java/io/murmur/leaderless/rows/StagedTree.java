package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A second tree, which gets the hidden elements of a [StagedCopy] as they arrive. When the last page arrives, it
/// replaces the collection's tree, so that readers need not wait for a rebuild. It is only an optimisation: a
/// rebuild gives the same result. Mutable.
final class StagedTree {
    private final Key owner;
    private final ElementTree tree;
    private final Set<Value> changedNames = new LinkedHashSet<>();

    /// The first event of the copy, or null if there is none.
    private @Nullable Dot start;

    private KeyType type = KeyType.SET;

    /// The events of that writer whose rows are in the tree, or will be added when they arrive.
    private IntervalSet counters = IntervalSet.EMPTY;

    StagedTree(LocalRows rows, Key owner) {
        this.owner = owner;
        this.tree = new ElementTree(rows, owner);
    }

    /// Follows a new copy.
    ///
    /// @param written includes the elements of its first page if those have already arrived
    void begin(Sibling stage, Set<Value> written) {
        changedNames.addAll(written);
        start = RowStage.startOf(stage);
        type = RowStage.of(stage).type();
        counters = IntervalSet.EMPTY;
    }

    void onRowChanged(Value name) {
        if (start != null) {
            changedNames.add(name);
        }
    }

    /// Writes the changed elements to this tree, whose generation follows that of `shown`.
    void update(ElementTree shown, LocalCollection.Source source, long wallMillis) {
        List<Sibling> stages = start == null ? List.of() : ownStageIn(RowStage.allIn(source.objectOf(owner)));
        if (stages.isEmpty()) {
            return;
        }
        if (counters.isEmpty()) {
            tree.clear(Math.max(shown.generation() + 1, wallMillis));
        }
        counters = RowStage.of(stages.getFirst()).counters();
        if (!changedNames.isEmpty()) {
            tree.update(
                    type,
                    ElementState.of(type, changedNames, StoredObject.ABSENT, name -> {
                        StoredObject row = source.objectOf(ElementRows.keyOf(owner, name));
                        return row.withSiblings(row.siblings().stream()
                                .filter(event -> RowStage.hides(stages, event))
                                .toList());
                    }),
                    wallMillis);
            changedNames.clear();
        }
    }

    private List<Sibling> ownStageIn(List<Sibling> stages) {
        return stages.stream()
                .filter(stage -> RowStage.startOf(stage).equals(start))
                .toList();
    }

    /// Returns whether this tree has pages that only a new generation of `shown` would free.
    boolean isAheadOf(ElementTree shown) {
        return tree.generation() > shown.generation();
    }

    /// Starts a new generation of `shown`. It is this tree if the filter shows the whole copy, and otherwise empty.
    ///
    /// @return the elements that have changed since the last update, or null if the generation is empty
    @Nullable
    Set<Value> restart(ElementTree shown, RowFilter filter, long wallMillis) {
        Dot first = start;
        if (first != null
                && !counters.isEmpty()
                && isAheadOf(shown)
                && filter.type() == type
                && filter.cutoffMillis() == 0
                && filter.hiddenUpTo(first.actor()) < first.counter()
                && ownStageIn(filter.stages()).isEmpty()) {
            shown.replaceWith(tree);
            return changedNames;
        }
        shown.clear(Math.max(tree.generation() + 1, wallMillis));
        if (!counters.isEmpty()) {
            drop();
        }
        return null;
    }

    /// Returns the first event of the next range of the copy's events that a rebuild can skip, because the tree
    /// already has their rows. Returns null if there is no such range.
    @Nullable
    Dot nextSkipped(ElementTree shown) {
        return start == null || counters.isEmpty() || isAheadOf(shown)
                ? null
                : new Dot(start.actor(), counters.from(0));
    }

    /// Removes the interval of [#nextSkipped], and returns its last event.
    Dot skip() {
        Dot last = new Dot(Objects.requireNonNull(start).actor(), counters.to(0));
        counters = counters.minus(counters.upTo(last.counter()));
        if (counters.isEmpty()) {
            drop();
        }
        return last;
    }

    void drop() {
        start = null;
        counters = IntervalSet.EMPTY;
    }

    boolean isUnused(ElementTree shown) {
        return start == null && !isAheadOf(shown);
    }

    void writeTo(BytesWriter out) {
        out.u8(start == null ? 0 : Element.codeOf(type));
        if (start != null) {
            start.writeTo(out);
            counters.writeTo(out);
        }
        tree.writeTo(out);
    }

    void readFrom(BytesReader in) {
        int code = in.u8();
        if (code != 0) {
            type = Element.typeOf(code);
            start = Dot.readFrom(in);
            counters = IntervalSet.readFrom(in);
        }
        tree.readFrom(in);
    }
}
