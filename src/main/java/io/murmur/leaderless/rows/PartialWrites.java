package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds out whether a replica holds only a part of some write, and keeps such parts out of the [ElementTree]. Mutable.
///
/// A write is pushed in one message, but repair and handoff deliver a head and its rows in any order. Events do not
/// say where their write ends. So when a change arrives, this class checks whether the rows of its writer are
/// [complete][RowVersion#complete] up to that writer's last mark in the head. If they are not, all rows up to that
/// mark are *awaited*. A head that only announces new rows changes nothing for readers, so it causes no rows to be
/// awaited.
///
/// Meanwhile the names of the changed elements are stored as *hidden*, and the tree keeps their earlier values. Other
/// writes still reach the tree, unless they continue a hidden element. When nothing is awaited any more, the hidden
/// elements are written to the tree in steps.
final class PartialWrites {
    /// A change of the head or of a row.
    private record Change(StoredObject before, StoredObject after) {}

    private final LocalRows rows;
    private final Key owner;
    private final ElementTree tree;

    /// The changes since the last [#follow].
    private final List<Change> changedRows = new ArrayList<>();

    private @Nullable Change changedHead;
    private boolean hasChangedHeadValues;

    private VersionVector awaited = VersionVector.EMPTY;
    private long hiddenCount;

    /// Whether the tree may hold a part of a write.
    private boolean isExposed;

    /// The key at which [#takeHidden] continues, or an empty array.
    private byte[] nextHidden = {};

    PartialWrites(LocalRows rows, Key owner, ElementTree tree) {
        this.rows = rows;
        this.owner = owner;
        this.tree = tree;
    }

    void onRowChanged(StoredObject before, StoredObject after) {
        changedRows.add(new Change(before, after));
    }

    /// @param changed the siblings that were added or removed
    void onHeadChanged(StoredObject before, StoredObject after, List<Sibling> changed) {
        changedHead = new Change(changedHead == null ? before : changedHead.before(), after);
        hasChangedHeadValues |= changed.stream().anyMatch(event -> event.elementName() != null || event.isPlainValue())
                || !before.superseded().equals(after.superseded())
                || bringsSeveralWriters(before.context(), after.context());
    }

    /// Returns whether the head has new events of more than one writer. One of them may have removed elements of
    /// another from the head, while its removals in the rows have not arrived yet.
    private static boolean bringsSeveralWriters(VersionVector before, VersionVector after) {
        return IntStream.range(0, after.size())
                        .filter(i -> after.counterAt(i) > before.counterOf(after.actorAt(i)))
                        .count()
                > 1;
    }

    /// Returns the head before the changes that [#follow] has not seen yet, or null if there are none.
    @Nullable
    StoredObject earlierHead() {
        return changedHead == null ? null : changedHead.before();
    }

    /// Updates what is awaited, and returns whether the latest changes must be hidden.
    ///
    /// @param hidesOtherRows whether the head now deletes, expires or reveals rows
    boolean follow(StoredObject head, LocalCollection.Progress progress, boolean hidesOtherRows) {
        VersionVector marks = HeadMarks.lastRowsOf(head);
        VersionVector stillAwaited = VersionVector.EMPTY;
        boolean hasArrived = false;
        for (int i = 0; i < marks.size(); i++) {
            ActorId writer = marks.actorAt(i);
            long complete = progress.complete().counterOf(writer);
            // The last rows of one writer stay hidden with its earlier ones while another writer is awaited.
            boolean isNew = (complete < marks.counterAt(i) || awaited.counterOf(writer) > 0)
                    && hasVisibleChange(writer, head, progress.earlier(), hidesOtherRows);
            long last = isNew ? marks.counterAt(i) : Math.min(marks.counterAt(i), awaited.counterOf(writer));
            stillAwaited = complete < last ? stillAwaited.raisedTo(writer, last) : stillAwaited;
            hasArrived |= isNew;
        }
        awaited = stillAwaited;
        changedRows.clear();
        changedHead = null;
        hasChangedHeadValues = false;
        isExposed = awaited.isEmpty() ? hiddenCount > 0 : isExposed;
        return hasArrived && !awaited.isEmpty();
    }

    private boolean hasVisibleChange(ActorId writer, StoredObject head, VersionVector earlier, boolean hidesOtherRows) {
        Predicate<Change> isByWriter = change -> change.after().context().counterOf(writer)
                > Math.max(change.before().context().counterOf(writer), earlier.counterOf(writer));
        if (changedHead != null && (hasChangedHeadValues || hidesOtherRows) && isByWriter.test(changedHead)) {
            return true;
        }
        List<Sibling> stages = RowStage.allIn(head);
        return changedRows.stream().filter(isByWriter).anyMatch(row -> !isStaged(row, stages));
    }

    private static boolean isStaged(Change row, List<Sibling> stages) {
        return !stages.isEmpty()
                && row.after().siblings().stream()
                        .allMatch(event -> row.before().holds(event.dot()) || RowStage.hides(stages, event));
    }

    /// Returns the elements whose rows the latest changes have overwritten, so that nothing hidden is left in them.
    Set<Value> overwrittenNames(StoredObject head) {
        Set<Value> names = new LinkedHashSet<>();
        if (hiddenCount == 0) {
            return names;
        }
        for (Change row : changedRows) {
            Value name = ElementRows.nameIn(row.before());
            name = name == null ? ElementRows.nameIn(row.after()) : name;
            List<Sibling> events = row.after().siblings();
            if (name != null
                    && !events.isEmpty()
                    && events.stream()
                            .noneMatch(
                                    event -> row.before().holds(event.dot()) || event.part() instanceof RunningTotal)) {
                names.add(name);
            }
        }
        names.removeAll(CollectionView.namesOf(head, Long.MIN_VALUE));
        return names;
    }

    /// Returns whether the tree shows an earlier state, in which each write is whole.
    boolean isHiding() {
        return !awaited.isEmpty() && !isExposed;
    }

    /// Gives up the earlier state, because the tree is about to get all that has arrived.
    void expose() {
        isExposed = !awaited.isEmpty() || hiddenCount > 0;
    }

    /// Notes that the tree has begun a new generation, which has no hidden names.
    void onTreeCleared() {
        hiddenCount = 0;
        nextHidden = Value.EMPTY.bytes();
        isExposed = false;
    }

    void hide(Collection<Value> names) {
        for (Value name : names) {
            if (!isHidden(name)) {
                rows.putChecked(keyOf(name), new BytesWriter(name.length()).bytes(name.bytes()));
                hiddenCount++;
            }
        }
    }

    void reveal(Collection<Value> names) {
        for (Value name : names) {
            if (isHidden(name)) {
                rows.delete(keyOf(name));
                hiddenCount--;
            }
        }
    }

    /// Returns the name of the hidden element in a row, or null if there is none. A row that holds only a removal
    /// does not contain the name itself.
    @Nullable
    Value hiddenNameOf(Key row) {
        BytesReader name = hiddenCount == 0 ? null : rows.getChecked(keyOfRow(row));
        return name == null ? null : Value.ofOwned(name.bytes());
    }

    boolean isHidden(Value name) {
        return hiddenCount > 0 && rows.getChecked(keyOf(name)) != null;
    }

    /// Returns some hidden elements that must now be written to the tree.
    List<Value> takeHidden(int max) {
        if (!isRevealing() || max <= 0) {
            return List.of();
        }
        NavigableMap<Value, Value> found = rows.scan(
                nextHidden.length > 0 ? nextHidden : tree.beginHiddenName().toByteArray(),
                tree.endOfHiddenNames(),
                max);
        List<Value> names = new ArrayList<>(found.size());
        for (Value key : found.keySet()) {
            names.add(Value.ofOwned(
                    Objects.requireNonNull(rows.getChecked(key.bytes())).bytes()));
            rows.delete(key.bytes());
        }
        hiddenCount = found.size() < max ? 0 : hiddenCount - found.size();
        nextHidden = hiddenCount == 0 ? Value.EMPTY.bytes() : found.lastKey().bytes();
        expose();
        return List.copyOf(names);
    }

    private byte[] keyOf(Value name) {
        return keyOfRow(ElementRows.keyOf(owner, name));
    }

    private byte[] keyOfRow(Key row) {
        return tree.beginHiddenName().raw(row.elementId()).toByteArray();
    }

    boolean isRevealing() {
        return isExposed && hiddenCount > 0;
    }

    long hiddenCount() {
        return hiddenCount;
    }

    VersionVector awaited() {
        return awaited;
    }

    boolean isUnused() {
        return awaited.isEmpty() && hiddenCount == 0;
    }

    void writeTo(BytesWriter out) {
        awaited.writeTo(out);
        out.varint(hiddenCount).u8(isExposed ? 1 : 0).bytes(nextHidden);
    }

    void readFrom(BytesReader in) {
        awaited = VersionVector.readFrom(in);
        hiddenCount = in.varint();
        isExposed = in.u8() == 1;
        nextHidden = in.bytes();
    }
}
