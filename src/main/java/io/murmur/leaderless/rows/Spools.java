package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Stores the [Spool]s of one collection in its local rows: one row lists them, and each page has a row. Mutable, and
/// part of a [LocalCollection].
public final class Spools {

    private final LocalRows rows;
    private final Key owner;
    private final Map<Spool.Id, Spool> spools = new LinkedHashMap<>();

    /// @param mayExist false saves the read. A collection with a spool always has [PendingWork]
    Spools(LocalRows rows, Key owner, boolean mayExist) {
        this.rows = rows;
        this.owner = owner;
        try {
            BytesReader in = mayExist ? rows.getChecked(listKey()) : null;
            while (in != null && !in.isAtEnd()) {
                Spool spool = Spool.readFrom(in);
                spools.put(spool.id(), spool);
            }
        } catch (RowStore.Damaged _) {
            // The gateway fetches the pages again.
            rows.delete(listKey());
        }
    }

    /// Returns the spools, oldest first.
    public List<Spool> all() {
        return new ArrayList<>(spools.values());
    }

    public @Nullable Spool get(Spool.Id id) {
        return spools.get(id);
    }

    /// Returns whether the next batches will bring rows.
    public boolean isMerging() {
        return spools.values().stream().anyMatch(spool -> spool.state() == Spool.State.MERGING);
    }

    PendingWork work() {
        return spools.isEmpty() ? PendingWork.NONE : isMerging() ? PendingWork.NOW : PendingWork.LATER;
    }

    /// Adds the next page to a spool, or begins the spool with it.
    ///
    /// @param known the context of this replica's head
    public Spool append(Spool.Id id, RowDelta page, VersionVector known, long wallMillis) {
        Spool before = spools.get(id);
        int index = before == null ? 0 : before.stored();
        rows.putChecked(pageKey(id, index), encode(page));
        VersionVector firstHead = before == null ? VersionVector.EMPTY : before.firstHead();
        if (firstHead.isEmpty() && !known.dominates(page.head().context())) {
            firstHead = page.head().context();
        }
        Spool.State state = page.hasMore() ? Spool.State.RECEIVING : Spool.State.WHOLE;
        return put(new Spool(id, state, index + 1, 0, wallMillis, firstHead, Spool.Copies.NONE));
    }

    /// Begins to merge the whole spools whose head has arrived through repair. Another replica has then begun to merge,
    /// and may have failed since.
    ///
    /// @param known the context of this replica's head
    /// @param lacksRows says whether that head announces rows that have not arrived. Only then does a gateway stop
    ///     waiting for its quorum, because the first head of a spool can also come with another transfer
    public void mergeThoseBegunElsewhere(VersionVector known, NodeId self, BooleanSupplier lacksRows) {
        for (Spool spool : all()) {
            if (spool.state() == Spool.State.WHOLE
                    && known.dominates(spool.firstHead())
                    && (!spool.id().gateway().equals(self) || lacksRows.getAsBoolean())) {
                put(spool.with(Spool.State.MERGING));
            }
        }
    }

    /// Returns the first page that is not merged, or null if it is damaged.
    public @Nullable RowDelta nextPage(Spool spool) {
        return page(spool, spool.merged());
    }

    /// Returns a page that is not merged, or null if it is damaged.
    public @Nullable RowDelta page(Spool spool, int index) {
        try {
            BytesReader in = rows.getChecked(pageKey(spool.id(), index));
            return in == null ? null : decode(in);
        } catch (RowStore.Damaged _) {
            return null;
        }
    }

    /// Deletes the [#nextPage], and returns the spool without it.
    public Spool onMerged(Spool spool, long wallMillis) {
        rows.delete(pageKey(spool.id(), spool.merged()));
        int merged = spool.merged() + 1;
        Spool.State state = merged < spool.stored() ? Spool.State.MERGING : Spool.State.MERGED;
        return put(
                new Spool(spool.id(), state, spool.stored(), merged, wallMillis, spool.firstHead(), Spool.Copies.NONE));
    }

    public Spool put(Spool spool) {
        if (!spool.equals(spools.put(spool.id(), spool))) {
            writeList();
        }
        return spool;
    }

    /// Deletes a spool with its pages.
    public void remove(Spool spool) {
        for (int index = spool.merged(); index < spool.stored(); index++) {
            rows.delete(pageKey(spool.id(), index));
        }
        spools.remove(spool.id());
        writeList();
    }

    private void writeList() {
        if (spools.isEmpty()) {
            rows.delete(listKey());
        } else {
            BytesWriter out = new BytesWriter(64);
            spools.values().forEach(spool -> spool.writeTo(out));
            rows.putChecked(listKey(), out);
        }
    }

    private byte[] listKey() {
        return rows.beginKey(LocalRows.SPOOL).toByteArray();
    }

    private byte[] pageKey(Spool.Id id, int index) {
        BytesWriter key = rows.beginKey(LocalRows.SPOOL);
        id.writeTo(key);
        return key.i32(index).toByteArray();
    }

    private static BytesWriter encode(RowDelta page) {
        BytesWriter out = new BytesWriter(Math.toIntExact(page.encodedBytes()) + 64);
        out.u8(page.hasMore() ? 1 : 0).bytes(page.head().encoded());
        page.base().writeTo(out);
        page.reached().writeTo(out);
        page.rows().forEach((key, row) -> out.bytes(key.elementId()).bytes(row.encoded()));
        return out;
    }

    private RowDelta decode(BytesReader in) {
        boolean hasMore = in.u8() == 1;
        StoredObject head = DataTypes.readObject(in.bytes());
        VersionVector base = VersionVector.readFrom(in);
        VersionVector reached = VersionVector.readFrom(in);
        Map<Key, StoredObject> elements = new LinkedHashMap<>();
        while (!in.isAtEnd()) {
            elements.put(owner.elementRow(in.bytes()), DataTypes.readObject(in.bytes()));
        }
        return new RowDelta(head, elements, List.of(), base, reached, hasMore);
    }
}
