package io.murmur.access.rules;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The users that commands have set or deleted, by name. Immutable.
///
/// All nodes hold the same table once they have merged theirs: of two changes of a user the newest stays.
/// Merging is commutative, associative and idempotent. A deleted user keeps its record, or a node that was away
/// would bring it back.
public final class UserTable {

    public static final UserTable EMPTY = new UserTable(new TreeMap<>());

    /// The largest size of [#encoded]; a change beyond it is refused.
    public static final int BYTES_MAX = 200 * 1024;

    private final SortedMap<String, UserRecord> records;

    private UserTable(SortedMap<String, UserRecord> records) {
        this.records = Collections.unmodifiableSortedMap(records);
    }

    /// The records by name, those of deleted users included.
    public SortedMap<String, UserRecord> records() {
        return records;
    }

    /// This table with one more change.
    public UserTable with(String name, UserRecord change) {
        SortedMap<String, UserRecord> changed = new TreeMap<>(records);
        changed.merge(name, change, UserRecord::newest);
        return new UserTable(changed);
    }

    /// The newest changes of both tables. Returns this object if `other` has no newer one.
    public UserTable merge(UserTable other) {
        SortedMap<String, UserRecord> merged = new TreeMap<>(records);
        other.records.forEach((name, change) -> merged.merge(name, change, UserRecord::newest));
        return merged.equals(records) ? this : new UserTable(merged);
    }

    /// The changes that `other` lacks, or has in another version.
    public UserTable beyond(UserTable other) {
        SortedMap<String, UserRecord> missing = new TreeMap<>(records);
        missing.entrySet().removeAll(other.records.entrySet());
        return new UserTable(missing);
    }

    /// The binary form, the same for equal tables.
    public byte[] encoded() {
        BytesWriter out = new BytesWriter(1024).varint(records.size());
        records.forEach((name, change) -> {
            out.bytes(name.getBytes(StandardCharsets.UTF_8));
            change.writeTo(out);
        });
        return out.toByteArray();
    }

    /// Decodes what [#encoded] returned. Leaves the reader behind it.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static UserTable readFrom(BytesReader in) {
        SortedMap<String, UserRecord> records = new TreeMap<>();
        for (int left = in.count(in.remaining()); left > 0; left--) {
            records.put(new String(in.bytes(), StandardCharsets.UTF_8), UserRecord.readFrom(in));
        }
        return new UserTable(records);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof UserTable table && records.equals(table.records);
    }

    @Override
    public int hashCode() {
        return records.hashCode();
    }

    @Override
    public String toString() {
        return records.keySet().toString();
    }
}
