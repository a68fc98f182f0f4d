package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The [LocalRow]s of one collection, with the changes of the current batch.
/// Mutable.
final class LocalRows {
    // The first byte of a key. The key of the collection follows.
    static final int SUMMARY = 1;
    static final int PAGE = 2;
    static final int SUM = 3;
    static final int HELD_SUMS = 4;
    static final int DELETED_SUMS = 5;
    static final int SPOOL = 6;
    static final int VALUE_EVENT = LocalRow.INDEXED + 1;
    static final int REMOVAL_EVENT = LocalRow.INDEXED + 2;
    static final int PENDING = LocalRow.INDEXED + 3;

    private final RowStore store;
    private final int partition;
    private final Key owner;
    private final NavigableMap<Value, @Nullable Value> changes = new TreeMap<>();

    LocalRows(RowStore store, int partition, Key owner) {
        this.store = store;
        this.partition = partition;
        this.owner = owner;
    }

    BytesWriter beginKey(int kind) {
        return new BytesWriter(owner.length() + 32).u8(kind).bytes(owner.bytes());
    }

    /// Returns the content of a row that [#putChecked] has written, or null if there is none.
    ///
    /// @throws RowStore.Damaged if the checksum does not match
    @Nullable
    BytesReader getChecked(byte[] key) {
        Value changed = changes.get(Value.ofOwned(key));
        byte[] row = changed != null
                ? changed.bytes()
                : changes.containsKey(Value.ofOwned(key)) ? null : store.local(partition, key);
        if (row == null) {
            return null;
        }
        int length = row.length - Integer.BYTES;
        CRC32C checksum = new CRC32C();
        checksum.update(row, 0, Math.max(0, length));
        if (length < 0 || new BytesReader(row).skip(length).i32() != (int) checksum.getValue()) {
            throw new RowStore.Damaged();
        }
        return new BytesReader(row, 0, length);
    }

    void putChecked(byte[] key, BytesWriter content) {
        put(key, content.i32(content.crc32c(0)).toByteArray());
    }

    void put(byte[] key, byte[] value) {
        changes.put(Value.ofOwned(key), Value.ofOwned(value));
    }

    void delete(byte[] key) {
        changes.put(Value.ofOwned(key), null);
    }

    /// Returns the first `rowsMax` rows from `from` to before `end`. Pages are listed without their content.
    NavigableMap<Value, Value> scan(byte[] from, byte[] end, int rowsMax) {
        boolean needsValues = from[0] != PAGE;
        NavigableMap<Value, Value> rows = new TreeMap<>();
        store.scanLocal(partition, from, end, (key, value) -> {
            if (!changes.containsKey(Value.ofOwned(key))) {
                rows.put(Value.ofOwned(key), needsValues ? Value.ofOwned(value) : Value.EMPTY);
            }
            return rows.size() < rowsMax;
        });
        changes.subMap(Value.ofOwned(from), Value.ofOwned(end)).forEach((key, value) -> {
            if (value != null) {
                rows.put(key, value);
            }
        });
        while (rows.size() > rowsMax) {
            rows.pollLastEntry();
        }
        return rows;
    }

    List<LocalRow> changes() {
        List<LocalRow> rows = new ArrayList<>(changes.size());
        changes.forEach((key, value) -> rows.add(new LocalRow(key, value)));
        return rows;
    }
}
