package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.value.ElementTotals;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds the rows of one collection by the dots of their events. A transfer thus reads only the rows that a replica
/// lacks. After a delete, the surviving rows are found without reading the deleted ones.
///
/// It also has a copy of each count's sum, and of the sums that a row keeps of its deleted counts. A replica that
/// deletes a count may be the last one that knows this sum, and must not lose it with a damaged row.
record EventIndex(LocalRows rows, Key owner) {

    void update(Key row, StoredObject before, StoredObject after) {
        List<Totals.Entry> deleted = after.superseded().entries();
        if (!deleted.equals(before.superseded().entries())) {
            setDeletedSums(row, deleted);
        }
        for (Sibling old : before.siblings()) {
            if (!after.holds(old.dot())) {
                rows.delete(keyOf(old));
                if (old.part() instanceof RunningTotal) {
                    rows.delete(sumKeyOf(old.dot()));
                }
            }
        }
        for (Sibling added : after.siblings()) {
            if (!before.holds(added.dot())) {
                rows.put(keyOf(added), row.elementId());
                if (added.part() instanceof RunningTotal count) {
                    putSum(new Totals.Entry(added.dot(), count.total(), count.fraction()));
                }
            }
        }
    }

    void setDeletedSums(Key row, List<Totals.Entry> sums) {
        if (sums.isEmpty()) {
            rows.delete(deletedSumsKeyOf(row));
        } else {
            BytesWriter out = new BytesWriter(48);
            new Totals(sums, ElementTotals.NONE).writeTo(out);
            rows.putChecked(deletedSumsKeyOf(row), out);
        }
    }

    /// Returns the sums of a row's deleted counts, or none if their copy is damaged.
    List<Totals.Entry> deletedSumsOf(Key row) {
        try {
            BytesReader in = rows.getChecked(deletedSumsKeyOf(row));
            return in == null ? List.of() : Totals.readFrom(in).entries();
        } catch (RowStore.Damaged _) {
            return List.of();
        }
    }

    private byte[] deletedSumsKeyOf(Key row) {
        return rows.beginKey(LocalRows.DELETED_SUMS).bytes(row.elementId()).toByteArray();
    }

    private void putSum(Totals.Entry sum) {
        BytesWriter out = new BytesWriter(48);
        Totals.EMPTY.with(sum).writeTo(out);
        rows.putChecked(sumKeyOf(sum.dot()), out);
    }

    /// Returns the sum of the count with this event, or null if it is no count or its copy is damaged.
    Totals.@Nullable Entry sumOf(Dot dot) {
        try {
            BytesReader in = rows.getChecked(sumKeyOf(dot));
            return in == null ? null : Totals.readFrom(in).entryOf(dot.actor());
        } catch (RowStore.Damaged _) {
            return null;
        }
    }

    private byte[] sumKeyOf(Dot dot) {
        return keyOf(LocalRows.SUM, dot.actor(), dot.counter());
    }

    /// Removes an event whose row was damaged or lost.
    void remove(Dot dot) {
        rows.delete(keyOf(LocalRows.VALUE_EVENT, dot.actor(), dot.counter()));
        rows.delete(keyOf(LocalRows.REMOVAL_EVENT, dot.actor(), dot.counter()));
        rows.delete(sumKeyOf(dot));
    }

    /// Returns the rows of the first `max` values that `upTo` covers and `after` does not.
    NavigableMap<Dot, Key> values(VersionVector after, VersionVector upTo, int max) {
        return find(LocalRows.VALUE_EVENT, after, upTo, max);
    }

    /// Like [#values], but includes removals, and leaves out the values that `head` has deleted.
    NavigableMap<Dot, Key> events(StoredObject head, VersionVector after, VersionVector upTo, int max) {
        NavigableMap<Dot, Key> events = values(after.merge(ElementRows.deletedIn(head)), upTo, max);
        events.putAll(find(LocalRows.REMOVAL_EVENT, after, upTo, max));
        while (events.size() > max) {
            events.pollLastEntry();
        }
        return events;
    }

    private NavigableMap<Dot, Key> find(int kind, VersionVector after, VersionVector upTo, int max) {
        NavigableMap<Dot, Key> found = new TreeMap<>();
        for (int i = 0; i < upTo.size() && found.size() < max; i++) {
            ActorId writer = upTo.actorAt(i);
            if (after.counterOf(writer) < upTo.counterAt(i)) {
                rows.scan(
                                keyOf(kind, writer, after.counterOf(writer) + 1),
                                keyOf(kind, writer, upTo.counterAt(i) + 1),
                                max - found.size())
                        .forEach((key, id) -> found.put(
                                new Dot(
                                        writer,
                                        new BytesReader(key.bytes())
                                                .skip(key.length() - Long.BYTES)
                                                .i64()),
                                owner.elementRow(id.bytes())));
            }
        }
        return found;
    }

    private byte[] keyOf(Sibling event) {
        return keyOf(
                event.elementName() == null ? LocalRows.REMOVAL_EVENT : LocalRows.VALUE_EVENT,
                event.dot().actor(),
                event.dot().counter());
    }

    private byte[] keyOf(int kind, ActorId writer, long counter) {
        BytesWriter key = rows.beginKey(kind);
        writer.writeTo(key);
        return key.i64(counter).toByteArray();
    }
}
