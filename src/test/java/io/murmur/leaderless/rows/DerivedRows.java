package io.murmur.leaderless.rows;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.engine.keys.Contents;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Checks what a replica has derived from a large collection, by computing it again from the head and all rows.
public final class DerivedRows {
    private DerivedRows() {}

    /// Returns what is wrong on a replica that has had time for its background work.
    ///
    /// @param rowKeys the keys of all its rows
    public static List<String> flawsOf(
            RowStore store, Key owner, List<Key> rowKeys, ConflictRule rule, long wallMillis) {
        StoredObject head = store.object(0, owner);
        List<String> flaws = new ArrayList<>();
        Set<Value> names = new TreeSet<>(CollectionView.namesOf(head, Long.MIN_VALUE));
        int events = 0;
        long counts = 0;
        int rowsWithDeletedSums = 0;
        for (Key key : rowKeys) {
            StoredObject row = store.object(0, key);
            names.addAll(CollectionView.namesOf(row, Long.MIN_VALUE));
            events += row.siblings().size();
            rowsWithDeletedSums += row.superseded().entries().isEmpty() ? 0 : 1;
            counts += row.siblings().stream()
                    .filter(event -> event.part() instanceof RunningTotal)
                    .count();
            if (ElementRows.isAheadOf(head, row)
                    || !ElementRows.withoutDeleted(head, row, Safeguards.ALL).equals(row)) {
                flaws.add("the row " + row + " is deleted or ahead of " + head);
            }
        }
        if (count(store, owner, LocalRows.VALUE_EVENT) + count(store, owner, LocalRows.REMOVAL_EVENT) != events) {
            flaws.add("the index does not have the " + events + " events of the rows");
        }
        if (count(store, owner, LocalRows.SUM) != counts) {
            flaws.add("the index does not have the " + counts + " sums of the rows");
        }
        if (count(store, owner, LocalRows.DELETED_SUMS) != rowsWithDeletedSums) {
            flaws.add("the index does not have the deleted sums of " + rowsWithDeletedSums + " rows");
        }
        if (!head.hasRows()
                && count(store, owner, LocalRows.SUMMARY)
                                + count(store, owner, LocalRows.PAGE)
                                + count(store, owner, LocalRows.PENDING)
                        > 0) {
            flaws.add("local rows are left");
        }
        RowFilter filter = RowFilter.of(head, rule, wallMillis);
        var local = new LocalCollection(store, 0, owner);
        VersionVector complete = head.context();
        if (local.hiddenCount() > 0) {
            flaws.add(local.hiddenCount() + " elements are still hidden");
        }
        local.follow(head, new LocalCollection.Progress(complete, complete, false), rule, wallMillis);
        KeyType type = filter.type();
        if (type != null && !local.isRebuilding()) {
            local.updateTree(
                    new LocalCollection.Source() {
                        @Override
                        public boolean lacksSum(StoredObject head, StoredObject row) {
                            return ConfirmedSums.areLackingIn(head, row);
                        }

                        @Override
                        public StoredObject objectOf(Key key) {
                            return store.object(0, key);
                        }

                        @Override
                        public void sweep(Key row) {
                            throw new AssertionError("a check frees nothing");
                        }
                    },
                    wallMillis);
            Map<Value, Value> expected = new TreeMap<>();
            for (ElementState state : ElementState.of(
                    type, names, head, name -> filter.apply(store.object(0, ElementRows.keyOf(owner, name))))) {
                Sibling visible = state.visible(wallMillis);
                if (visible != null) {
                    expected.put(state.name(), Objects.requireNonNullElse(visible.value(), Value.EMPTY));
                }
            }
            var content = Contents.of(new Workspace(local.tree(), wallMillis), owner, Integer.MAX_VALUE);
            Map<Value, Value> found = content == null
                    ? Map.of()
                    : Objects.requireNonNull(WriteContent.elementsOf(content)).entries();
            if (!expected.equals(found) || expected.isEmpty()) {
                flaws.add("the key exists with " + expected + ", and its tree has " + found + ": " + head);
            }
        }
        return flaws;
    }

    private static int count(RowStore store, Key owner, int kind) {
        var rows = new LocalRows(store, 0, owner);
        return rows.scan(
                        rows.beginKey(kind).toByteArray(),
                        rows.beginKey(kind).i64(-1).toByteArray(),
                        Integer.MAX_VALUE)
                .size();
    }
}
