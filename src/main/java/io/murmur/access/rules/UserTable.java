package io.murmur.access.rules;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// The users that commands have set or deleted, by name. Immutable.
///
/// Merging two tables merges the records of each user. Nodes that have merged each other's tables have the same
/// table. A deleted user keeps a record (a tombstone), because a node that missed the
/// deletion would otherwise bring the user back.
public final class UserTable {

    public static final UserTable EMPTY = new UserTable(new TreeMap<>());

    /// The maximum size of [#definitionBytes]. A change that would exceed it is rejected.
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
        changed.merge(name, change, UserRecord::merge);
        return new UserTable(changed);
    }

    /// Returns a table with the changes of both tables. Returns this object if `other` has no further change.
    public UserTable merge(UserTable other) {
        SortedMap<String, UserRecord> merged = new TreeMap<>(records);
        other.records.forEach((name, change) -> merged.merge(name, change, UserRecord::merge));
        return merged.equals(records) ? this : new UserTable(merged);
    }

    /// Returns the records that `other` lacks or has in a different version.
    public UserTable missingFrom(UserTable other) {
        SortedMap<String, UserRecord> missing = new TreeMap<>(records);
        missing.entrySet().removeAll(other.records.entrySet());
        return new UserTable(missing);
    }

    /// Returns whether this table has all changes of `other`.
    public boolean includes(UserTable other) {
        return merge(other).equals(this);
    }

    /// Returns whether any record is a [UserRights], which releases before 0.8 cannot read.
    public boolean hasRights() {
        return records.values().stream().anyMatch(UserRights.class::isInstance);
    }

    /// Returns the size that the table would have as [WholeUser] records. It does not depend on past changes.
    public int definitionBytes() {
        SortedMap<String, UserRecord> whole = new TreeMap<>();
        records.forEach((name, record) -> whole.put(name, new WholeUser(record.text(), 0, new NodeId(0))));
        return new UserTable(whole).encoded().length;
    }

    /// Returns the binary form, which is equal for equal tables. It has a second list if the table [#hasRights].
    public byte[] encoded() {
        BytesWriter out = new BytesWriter(1024);
        writeList(out, WholeUser.class, WholeUser::writeTo);
        if (hasRights()) {
            writeList(out, UserRights.class, UserRights::writeTo);
        }
        return out.toByteArray();
    }

    private <R> void writeList(BytesWriter out, Class<R> form, BiConsumer<R, BytesWriter> writer) {
        out.varint(records.values().stream().filter(form::isInstance).count());
        records.forEach((name, record) -> {
            if (form.isInstance(record)) {
                writer.accept(form.cast(record), out.bytes(name.getBytes(StandardCharsets.UTF_8)));
            }
        });
    }

    /// Decodes the result of [#encoded], and leaves the reader after it.
    ///
    /// @param hasRights the result of [#hasRights] for the encoded table
    /// @throws MalformedBytes if the bytes are not valid
    public static UserTable readFrom(BytesReader in, boolean hasRights) {
        SortedMap<String, UserRecord> records = new TreeMap<>();
        readList(in, WholeUser::readFrom, records);
        if (hasRights && readList(in, UserRights::readFrom, records) == 0) {
            throw new MalformedBytes("the list of users with separate rights is empty");
        }
        return new UserTable(records);
    }

    /// Adds a list to `records`, and returns its length.
    private static int readList(
            BytesReader in, Function<BytesReader, UserRecord> reader, SortedMap<String, UserRecord> records) {
        int count = in.count(in.remaining());
        for (int remaining = count; remaining > 0; remaining--) {
            records.put(new String(in.bytes(), StandardCharsets.UTF_8), reader.apply(in));
        }
        return count;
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
