package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.change.Addition;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// What one replica derives from a large collection: its [RowVersion], an [EventIndex] and an [ElementTree]. An
/// instance lives for one batch, and its changes are written together with those of the head and the rows. Mutable.
///
/// A change of a row or of the head's elements updates the tree at once. A delete or an expiry changes the
/// [RowFilter], and starts work that is done in steps:
///
/// 1. *Rebuild:* a new tree gets the surviving elements. Programs wait for this, but normally there are none.
/// 2. *Sweep:* the deleted values are removed from the rows.
/// 3. The pages of the old tree are freed.
///
/// The changes of a write that has arrived only in part wait in [PartialWrites].
public final class LocalCollection {
    /// The bytes of a value that count as one row of work.
    static final int BYTES_PER_ROW = 2048;

    private static final int HIDDEN_EVENTS_MAX = 2048;

    /// The objects of the collection, including the changes of the batch.
    public interface Source {
        /// Returns the head or a row.
        ///
        /// @throws RowStore.Damaged if the object cannot be read
        StoredObject objectOf(Key key);

        /// Removes the deleted values from a row, adds its [held sums][#withHeldSums], and reports that to
        /// [#onRowChanged].
        void sweep(Key row);

        /// Returns whether another replica may know better how much `head` has deleted of a count in `row`.
        boolean lacksSum(StoredObject head, StoredObject row);
    }

    /// Says up to which events a replica has received all rows.
    ///
    /// @param earlier the events that were [complete][RowVersion#complete] before this batch
    /// @param mayHide whether it is useful to keep an earlier state while a write has arrived only in part
    public record Progress(VersionVector earlier, VersionVector complete, boolean mayHide) {}

    private final Key owner;
    private final LocalRows rows;
    private final EventIndex index;
    private final ElementTree tree;
    private final StagedTree staged;
    private final HeldSums heldSums;
    private final PartialWrites partial;
    private final Spools spools;
    private final Set<Value> changedNames = new LinkedHashSet<>();
    private final byte[] savedSummary;
    private final PendingWork savedWork;

    private VersionVector complete = VersionVector.EMPTY;
    private VersionVector newest = VersionVector.EMPTY;
    private RowFilter filter = RowFilter.NONE;

    private boolean isTreeInvalid;
    private boolean hasChangesDue;

    /// How far the rebuild and the sweep have come, or null if they are not running.
    private @Nullable VersionVector rebuilt;

    private @Nullable VersionVector rebuiltInHead;
    private @Nullable VersionVector swept;
    private PendingWork work = PendingWork.NONE;
    private boolean hasLostSummary;

    /// The growth of the rows that is not in the tree yet.
    private long addedBytes;

    /// The number of changes of rows that are not in the tree yet.
    private int changedRows;

    /// Reads the summary of a collection. A key that is not large has an empty one.
    public LocalCollection(RowStore store, int partition, Key owner) {
        this.owner = owner;
        this.rows = new LocalRows(store, partition, owner);
        this.index = new EventIndex(rows, owner);
        this.tree = new ElementTree(rows, owner);
        this.staged = new StagedTree(rows, owner);
        this.heldSums = new HeldSums(rows);
        this.partial = new PartialWrites(rows, owner, tree);
        byte[] saved = Value.EMPTY.bytes();
        try {
            BytesReader in = rows.getChecked(rows.beginKey(LocalRows.SUMMARY).toByteArray());
            if (in != null) {
                saved = in.raw(in.remaining());
                readSummary(new BytesReader(saved));
            }
        } catch (RowStore.Damaged _) {
            saved = new byte[1];
            hasLostSummary = true;
            onHeadRestored();
        }
        this.savedSummary = saved;
        this.savedWork = work;
        this.spools = new Spools(rows, owner, work != PendingWork.NONE || hasLostSummary);
    }

    /// Returns whether the partition may have a large collection.
    public static boolean existsIn(RowStore store, int partition) {
        List<byte[]> first = new ArrayList<>(1);
        try {
            store.scanLocal(
                    partition,
                    new byte[] {LocalRows.SUMMARY},
                    new byte[] {LocalRows.SUMMARY + 1},
                    (key, _) -> !first.add(key));
        } catch (RowStore.Damaged _) {
            return true;
        }
        return !first.isEmpty();
    }

    /// Follows the change of a row.
    ///
    /// @param staleDots the events of a damaged row that `after` replaces
    public void onRowChanged(Key row, StoredObject before, StoredObject after, List<Dot> staleDots) {
        staleDots.forEach(index::remove);
        index.update(row, before, after);
        heldSums.onRowChanged(before, after);
        partial.onRowChanged(before, after);
        newest = newest.merge(after.context());
        Value name = ElementRows.nameIn(after);
        name = name == null ? ElementRows.nameIn(before) : name;
        name = name == null ? partial.hiddenNameOf(row) : name;
        if (name != null) {
            changedNames.add(name);
            staged.onRowChanged(name);
        } else if (!staleDots.isEmpty()) {
            invalidateTree();
        }
        addedBytes += after.valueBytes() - before.valueBytes();
        changedRows++;
    }

    /// Follows a change of the head.
    ///
    /// @param changed the siblings that were added or removed
    public void onHeadChanged(StoredObject before, StoredObject after, List<Sibling> changed) {
        markChanged(changed);
        partial.onHeadChanged(before, after, changed);
        changedNames.addAll(before.superseded()
                .ofElements()
                .namesThatDifferIn(after.superseded().ofElements()));
        for (Sibling stage : changed) {
            if (stage.part() instanceof RowStage && !hasCopyOf(stage, after)) {
                isTreeInvalid = true;
            } else if (stage.part() instanceof RowStage && !hasCopyOf(stage, before)) {
                staged.begin(stage, changedNames);
            }
        }
        for (Sibling span : before.rowSpans()) {
            ActorId writer = span.dot().actor();
            if (swept == null && RowSpan.deletedUpTo(before, writer) != RowSpan.deletedUpTo(after, writer)) {
                swept = VersionVector.EMPTY;
            }
        }
    }

    private static boolean hasCopyOf(Sibling stage, StoredObject head) {
        return RowStage.allIn(head).stream().map(RowStage::startOf).anyMatch(RowStage.startOf(stage)::equals);
    }

    /// Returns a row that replaces a damaged one, with the deleted sums that the index has kept.
    ///
    /// @param staleDots the events of the damaged row
    public StoredObject withDeletedSums(StoredObject head, Key key, StoredObject row, List<Dot> staleDots) {
        if (!row.isKnown()) {
            index.setDeletedSums(key, List.of());
            return row;
        }
        Totals totals = row.superseded();
        VersionVector context = row.context();
        for (Totals.Entry sum : index.deletedSumsOf(key)) {
            totals = totals.with(sum);
            context = context.with(sum.dot());
        }
        for (Dot dot : staleDots) {
            boolean isContinued = row.siblings().stream().anyMatch(count -> count.includes(dot));
            Totals.Entry sum =
                    isContinued && dot.counter() <= RowSpan.deletedUpTo(head, dot.actor()) ? index.sumOf(dot) : null;
            totals = sum == null ? totals : totals.with(sum);
        }
        return totals.equals(row.superseded()) ? row : StoredObject.of(context, row.siblings(), totals);
    }

    /// Keeps the sums of the counts that `read` covers, for a delete with that context.
    public void holdSums(VersionVector read) {
        heldSums.hold(read);
    }

    /// Returns a row with the sums that were [held][#holdSums] for a delete in `head`.
    public StoredObject withHeldSums(StoredObject head, StoredObject row) {
        return heldSums.addDeleted(head, row);
    }

    /// Returns the ends of the deletes for which the held sums [confirm][ConfirmedSums] those in `row`.
    public List<Dot> confirmableByHeldSums(StoredObject head, StoredObject row) {
        return ConfirmedSums.confirmable(head, row, count -> heldSums.hasSumAtDelete(head, count));
    }

    public Spools spools() {
        return spools;
    }

    HeldSums heldSums() {
        return heldSums;
    }

    /// Checks all rows again, because it is not known how the head has changed.
    public void onHeadRestored() {
        swept = VersionVector.EMPTY;
        invalidateTree();
    }

    /// Notes that the elements of these events must be written to the tree again.
    private void markChanged(List<Sibling> changed) {
        for (Sibling sibling : changed) {
            Value name = sibling.elementName();
            if (name != null) {
                changedNames.add(name);
            }
        }
    }

    public void invalidateTree() {
        isTreeInvalid = true;
        staged.drop();
    }

    /// Records that the rows are [complete][RowVersion#complete] up to `reached`.
    public void markComplete(VersionVector reached) {
        complete = complete.merge(reached);
        newest = newest.merge(reached);
    }

    /// Records that rows were handed off or lost.
    public void markIncomplete() {
        complete = VersionVector.EMPTY;
    }

    /// Returns the version.
    ///
    /// @param applied the events that the replica has applied in the whole partition, up to their first gaps
    public RowVersion version(StoredObject head, VersionVector applied) {
        return new RowVersion(
                head.context(), complete.merge(applied), hasLostSummary ? newest.merge(head.context()) : newest);
    }

    /// Starts the work that the current head requires. Call this before the tree is used.
    public void follow(StoredObject head, Progress progress, ConflictRule rule, long wallMillis) {
        newest = hasLostSummary ? newest.merge(head.context()) : newest;
        RowFilter next = RowFilter.of(head, rule, wallMillis);
        boolean restarts = !next.showsSameAs(filter) || isTreeInvalid || (!head.hasRows() && staged.isAheadOf(tree));
        StoredObject small = filter.writers().isEmpty() && !isTreeInvalid ? partial.earlierHead() : null;
        Set<Value> overwritten = partial.overwrittenNames(head);
        boolean hasPart = partial.follow(head, progress, restarts && small == null);
        filter = next;
        if (restarts && hasPart && progress.mayHide() && small != null && fits(small, rule, wallMillis)) {
            restartWith(small, head, wallMillis);
        } else if (restarts) {
            restart(wallMillis);
        } else if (!partial.isHiding() || !progress.mayHide() || rebuilt != null) {
            partial.expose();
        } else if (hasPart
                || changedNames.stream().anyMatch(name -> !overwritten.contains(name) && partial.isHidden(name))) {
            partial.hide(changedNames);
            changedNames.clear();
        } else {
            partial.reveal(changedNames);
        }
        if (tree.hasChangesDue(wallMillis)) {
            List<Value> due = tree.takeChanges(wallMillis);
            due.stream().filter(name -> !partial.isHidden(name)).forEach(changedNames::add);
        }
        hasChangesDue = tree.hasChangesDue(wallMillis);
    }

    private void restart(long wallMillis) {
        // The rebuild finds these elements again. They can be all elements of a large head.
        changedNames.clear();
        changedNames.addAll(Objects.requireNonNullElse(staged.restart(tree, filter, wallMillis), List.of()));
        partial.onTreeCleared();
        partial.expose();
        isTreeInvalid = false;
        rebuilt = filter.type() == null ? null : VersionVector.EMPTY;
        rebuiltInHead = rebuilt;
    }

    private boolean fits(StoredObject small, ConflictRule rule, long wallMillis) {
        KeyType type = small.typeAt(rule, wallMillis);
        return filter.type() != null && (type == null || type == filter.type());
    }

    /// Starts a new tree for a collection that has become large through a write that has arrived only in part. The
    /// tree gets the elements of the earlier head `small`, and the changed elements are hidden.
    private void restartWith(StoredObject small, StoredObject head, long wallMillis) {
        KeyType type = Objects.requireNonNull(filter.type());
        tree.clear(wallMillis);
        partial.onTreeCleared();
        Set<Value> earlier = CollectionView.namesOf(small, wallMillis);
        tree.update(type, ElementState.of(type, earlier, small, _ -> StoredObject.ABSENT), wallMillis);
        if (!small.expiries().equals(head.expiries())) {
            markChanged(head.siblings());
        }
        partial.hide(changedNames);
        changedNames.clear();
    }

    /// Writes the changed elements to the tree.
    public void updateTree(Source source, long wallMillis) {
        staged.update(tree, source, wallMillis);
        KeyType type = filter.type();
        if (type != null && !changedNames.isEmpty()) {
            StoredObject head = source.objectOf(owner);
            List<ElementState> states = statesOf(changedNames, source);
            tree.update(type, states, wallMillis);
            states.forEach(state -> tree.markLackingSum(state.name(), source.lacksSum(head, state.row())));
        }
        changedNames.clear();
        addedBytes = 0;
        changedRows = 0;
    }

    List<ElementState> statesOf(Collection<Value> names, Source source) {
        return ElementState.of(
                Objects.requireNonNull(filter.type()),
                names,
                source.objectOf(owner),
                name -> filter.apply(source.objectOf(ElementRows.keyOf(owner, name))));
    }

    /// Continues the rebuild for at most `rowsMax` rows, and returns how many it has used. [#updateTree] must
    /// follow.
    ///
    /// @param headElements the number of elements in the head that do not count towards `rowsMax`. A head that was
    ///     written by a release without element rows can have thousands more
    public int rebuild(Source source, int rowsMax, int headElements) {
        if (partial.isRevealing()) {
            List<Value> hidden = partial.takeHidden(rowsMax);
            changedNames.addAll(hidden);
            return hidden.size();
        }
        int uncounted = rebuiltInHead != null && rebuiltInHead.isEmpty() ? headElements : 0;
        int used = Math.max(0, rebuildHead(source, Math.max(0, rowsMax) + uncounted) - uncounted);
        return rebuiltInHead == null ? used + rebuildRows(source, rowsMax - used) : used;
    }

    private int rebuildHead(Source source, int elementsMax) {
        VersionVector position = rebuiltInHead;
        if (position == null || elementsMax == 0) {
            return 0;
        }
        List<Sibling> next = source.objectOf(owner).siblings().stream()
                .filter(sibling -> sibling.elementName() != null && !position.covers(sibling.dot()))
                .limit(elementsMax + 1L)
                .toList();
        List<Sibling> taken = next.subList(0, Math.min(next.size(), elementsMax));
        markChanged(taken);
        VersionVector reached = position;
        for (Sibling sibling : taken) {
            reached = reached.with(sibling.dot());
        }
        rebuiltInHead = taken.size() < next.size() ? reached : null;
        return taken.size();
    }

    private int rebuildRows(Source source, int rowsMax) {
        VersionVector position = rebuilt;
        // The rows that this batch has written are in memory, so a new collection is ready at once.
        if (position == null || rowsMax + changedRows <= 0) {
            return 0;
        }
        VersionVector end = source.objectOf(owner).context();
        for (int i = 0; i < end.size(); i++) {
            position = position.raisedTo(end.actorAt(i), filter.hiddenUpTo(end.actorAt(i)));
        }
        Dot skipped = staged.nextSkipped(tree);
        if (skipped != null) {
            end = end.loweredTo(skipped.actor(), skipped.counter() - 1);
        }
        Step step = visit(position, end, rowsMax + changedRows, source, (key, row) -> {
            StoredObject head = source.objectOf(owner);
            if (!withHeldSums(head, row).equals(row)
                    || !confirmableByHeldSums(head, row).isEmpty()) {
                source.sweep(key);
            }
            markChanged(row.siblings());
        });
        rebuilt = step.next();
        int used = Math.max(0, step.rows() - changedRows);
        if (rebuilt != null || skipped == null) {
            return used;
        }
        rebuilt = position.merge(end).with(staged.skip());
        return used + 1 + (rowsMax > used + 1 ? rebuildRows(source, rowsMax - used - 1) : 0);
    }

    /// Continues to free deleted values and old pages for at most `rowsMax` rows, and returns how many it has used.
    public int free(Source source, int rowsMax) {
        int used = 0;
        if (swept != null && rowsMax > 0) {
            Step step = visit(
                    swept,
                    ElementRows.deletedIn(source.objectOf(owner)),
                    rowsMax,
                    source,
                    (key, _) -> source.sweep(key));
            swept = step.next();
            used = step.rows();
        }
        return tree.hasOldPages() && used < rowsMax ? used + tree.freeOldPages(rowsMax - used) : used;
    }

    /// @param next where to continue, or null at the end
    private record Step(int rows, @Nullable VersionVector next) {}

    private Step visit(
            VersionVector after,
            VersionVector upTo,
            int rowsMax,
            Source source,
            BiConsumer<Key, StoredObject> visitor) {
        int used = 0;
        VersionVector position = after;
        for (Map.Entry<Dot, Key> event : index.values(after, upTo, rowsMax).entrySet()) {
            StoredObject row = source.objectOf(event.getValue());
            if (!row.holds(event.getKey())) {
                index.remove(event.getKey());
            }
            visitor.accept(event.getValue(), row);
            position = position.with(event.getKey());
            used += 1 + row.valueBytes() / BYTES_PER_ROW;
            if (used >= rowsMax) {
                return new Step(used, position);
            }
        }
        return new Step(used, null);
    }

    /// Returns the type of the tree, or null if readers see no rows.
    public @Nullable KeyType type() {
        return filter.type();
    }

    /// Returns the first rows that [lack a deleted sum][Source#lacksSum].
    public List<Key> rowsLackingSums(int rowsMax) {
        return tree.rowsLackingSums(rowsMax);
    }

    public boolean isSweeping() {
        return swept != null;
    }

    public boolean isRebuilding() {
        return rebuilt != null || isTreeInvalid || hasChangesDue || partial.isRevealing();
    }

    /// Returns whether [#follow] has something to do even if the head is the same.
    public boolean mustFollow() {
        return isRebuilding() || changedRows > 0 || !partial.isUnused();
    }

    /// Returns the events up to which rows must arrive before all writes are whole. See [PartialWrites].
    public VersionVector awaited() {
        return partial.awaited();
    }

    /// Returns whether the tree shows an earlier state while rows are [#awaited].
    public boolean isHidingParts() {
        return partial.isHiding();
    }

    /// Stops hiding, because the [#awaited] rows may never arrive.
    public void showParts() {
        partial.expose();
    }

    /// Returns the number of elements that the tree has in an earlier state than the rows.
    public long hiddenCount() {
        return partial.hiddenCount();
    }

    public boolean isHidden(Value name) {
        return partial.isHidden(name);
    }

    /// Returns whether the rows may hold values, even deleted ones.
    public boolean mayHaveValues() {
        return swept != null || !filter.writers().isEmpty();
    }

    /// Returns whether a row holds a value that `head` has not deleted, even a hidden one.
    public boolean hasUndeletedValues(StoredObject head) {
        return !index.values(ElementRows.deletedIn(head), head.context(), 1).isEmpty();
    }

    /// Like [#hasUndeletedValues(StoredObject)], but only for the values of one writer.
    public boolean hasUndeletedValues(StoredObject head, ActorId writer) {
        VersionVector end = VersionVector.EMPTY.raisedTo(writer, head.context().counterOf(writer));
        return !index.values(ElementRows.deletedIn(head), end, 1).isEmpty();
    }

    /// Returns the last known type if the rows have a value that `head` does not cover, and otherwise null.
    public @Nullable KeyType typeOfValuesBeyond(StoredObject head) {
        return index.values(head.context(), newest, 1).isEmpty()
                ? null
                : Objects.requireNonNullElse(filter.type(), KeyType.SET);
    }

    StoredKeys tree() {
        return tree;
    }

    /// Returns the total length of the names and values.
    public long bytes() {
        return Math.max(0, tree.bytes() + addedBytes);
    }

    public long count() {
        return tree.count();
    }

    /// See [ElementTree#endsAt]. An older concurrent value of a field can outlast the one in the tree.
    public long endsAt(Source source, long wallMillis, Safeguards safeguards) {
        try {
            return tree.endsAt() == Expiry.NEVER || !safeguards.has(Safeguard.END_WITH_LAST_VALUE)
                    ? tree.endsAt()
                    : statesOf(tree.changingNames(), source).stream()
                            .mapToLong(state -> state.endsAt(wallMillis))
                            .reduce(tree.endsAt(), Math::max);
        } catch (RowStore.Damaged _) {
            return Expiry.NEVER;
        }
    }

    /// Like [#endsAt], but for the rows of a hash that has no tree, because a value of another type hides it. Returns
    /// [Expiry#NEVER] if that would take more than `HIDDEN_EVENTS_MAX` reads.
    public long hiddenHashEndsAt(Source source) {
        StoredObject head = source.objectOf(owner);
        Collection<Key> keys = index.values(ElementRows.deletedIn(head), head.context(), HIDDEN_EVENTS_MAX + 1)
                .values();
        if (keys.size() > HIDDEN_EVENTS_MAX) {
            return Expiry.NEVER;
        }
        long latest = 0;
        for (Iterator<Key> next = keys.iterator(); next.hasNext() && latest != Expiry.NEVER; ) {
            StoredObject row = filter.apply(source.objectOf(next.next()));
            latest = row.siblings().stream()
                    .filter(value -> value.isValue() && Addition.typeOf(value) == KeyType.HASH)
                    .mapToLong(row::fieldExpiryTimeOf)
                    .reduce(latest, Math::max);
        }
        return latest;
    }

    EventIndex index() {
        return index;
    }

    /// Returns the changes of the batch.
    ///
    /// @param otherWork when the lane must look at the collection again, even if nothing is left to do here
    public List<LocalRow> save(PendingWork otherWork) {
        // A hidden write can become complete without a change of this collection, when the partition clock
        // advances. So the lane must check again later.
        PendingWork idle = otherWork == PendingWork.NONE && partial.hiddenCount() > 0 ? PendingWork.LATER : otherWork;
        work = isRebuilding() || swept != null || tree.hasOldPages() ? PendingWork.NOW : idle.or(spools.work());
        boolean isPending = work != PendingWork.NONE;
        if (work != savedWork || hasLostSummary) {
            byte[] marker = rows.beginKey(LocalRows.PENDING).toByteArray();
            if (isPending) {
                rows.put(marker, work.marker());
            } else {
                rows.delete(marker);
            }
        }
        byte[] key = rows.beginKey(LocalRows.SUMMARY).toByteArray();
        if (isPending || !filter.writers().isEmpty()) {
            BytesWriter summary = writeSummary();
            if (!Arrays.equals(summary.toByteArray(), savedSummary)) {
                rows.putChecked(key, summary);
            }
        } else if (savedSummary.length > 0) {
            rows.delete(key);
        }
        return rows.changes();
    }

    private BytesWriter writeSummary() {
        BytesWriter out =
                new BytesWriter(savedSummary.length + 64).u8(work.code).u8(isTreeInvalid ? 1 : 0);
        complete.writeTo(out);
        newest.writeTo(out);
        filter.writeTo(out);
        writePosition(rebuilt, out);
        writePosition(rebuiltInHead, out);
        writePosition(swept, out);
        tree.writeTo(out);
        // The summaries of 0.6 end here.
        if (!heldSums.isUnused() || !staged.isUnused(tree) || !partial.isUnused()) {
            heldSums.writeTo(out);
            staged.writeTo(out);
            partial.writeTo(out);
        }
        return out;
    }

    private static void writePosition(@Nullable VersionVector position, BytesWriter out) {
        out.u8(position == null ? 0 : 1);
        if (position != null) {
            position.writeTo(out);
        }
    }

    private void readSummary(BytesReader in) {
        work = PendingWork.ofCode(in.u8());
        isTreeInvalid = in.u8() == 1;
        complete = VersionVector.readFrom(in);
        newest = VersionVector.readFrom(in);
        filter = RowFilter.readFrom(in);
        rebuilt = readPosition(in);
        rebuiltInHead = readPosition(in);
        swept = readPosition(in);
        tree.readFrom(in);
        if (!in.isAtEnd()) {
            heldSums.readFrom(in);
            staged.readFrom(in);
            partial.readFrom(in);
        }
    }

    private static @Nullable VersionVector readPosition(BytesReader in) {
        return in.u8() == 0 ? null : VersionVector.readFrom(in);
    }
}
