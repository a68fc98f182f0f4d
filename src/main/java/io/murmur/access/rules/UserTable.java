package io.murmur.access.rules;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The users that commands have set or deleted, by name. Immutable.
///
/// Merging two tables keeps the newest change of each user. It is commutative, associative and idempotent, so all
/// nodes converge on the same table. A deleted user keeps a record (a tombstone), because a node that missed the
/// deletion would otherwise bring the user back.
public final class UserTable {

    public static final UserTable EMPTY = new UserTable(new TreeMap<>());

    /// The maximum size of [#encoded]. A change that would exceed it is rejected.
    public static final int BYTES_MAX = 200 * 1024;

    private final SortedMap<String, UserRecord> records;

    private UserTable(SortedMap<String, UserRecord> records) {
        this.records = Collections.unmodifiableSortedMap(records);
    }

    /// Returns the records by name, including those of deleted users.
    public SortedMap<String, UserRecord> records() {
        return records;
    }

    /// Returns this table with one more change merged in.
    public UserTable withChange(String name, UserRecord change) {
        SortedMap<String, UserRecord> changed = new TreeMap<>(records);
        changed.merge(name, change, UserRecord::newest);
        return new UserTable(changed);
    }

    /// Returns a table with the newest change of each user. Returns this object if `other` has no newer change.
    public UserTable merge(UserTable other) {
        SortedMap<String, UserRecord> merged = new TreeMap<>(records);
        other.records.forEach((name, change) -> merged.merge(name, change, UserRecord::newest));
        return merged.equals(records) ? this : new UserTable(merged);
    }

    /// Returns the records that `other` lacks or has in a different version.
    public UserTable missingFrom(UserTable other) {
        SortedMap<String, UserRecord> missing = new TreeMap<>(records);
        missing.entrySet().removeAll(other.records.entrySet());
        return new UserTable(missing);
    }

    /// Returns the binary form, which is equal for equal tables.
    public byte[] encoded() {
        BytesWriter out = new BytesWriter(1024).varint(records.size());
        records.forEach((name, change) -> {
            out.bytes(name.getBytes(StandardCharsets.UTF_8));
            change.writeTo(out);
        });
        return out.toByteArray();
    }

    /// Decodes the result of [#encoded], and leaves the reader after it.
    ///
    /// @throws io.murmur.bytes.MalformedBytes if the bytes are not valid
    public static UserTable readFrom(BytesReader in) {
        SortedMap<String, UserRecord> records = new TreeMap<>();
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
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
