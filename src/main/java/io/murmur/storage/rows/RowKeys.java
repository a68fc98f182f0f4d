package io.murmur.storage.rows;

import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Builds and parses the RocksDB keys of [RocksRows]. Each key begins with a group number and a kind.
/// `src/main/java/io/murmur/consensus/FORMATS.md` has the table of kinds.
///
/// Each Redis database of a group is one key range, sorted in the order of [Key].
final class RowKeys {

    static final int STATE = 0;
    static final int ROW = 1;
    static final int EXPIRY = 2;
    static final int FIRST_RECORD = 3;
    static final int PREFIX_BYTES = 5;

    /// The base of the kinds of Redis databases other than 0: database `n` has the kind `DATABASE + n`.
    private static final int DATABASE_KIND_BASE = 16;
    /// The group number of the entries that belong to the shard as a whole.
    private static final int SHARD_GROUP = -1;
    private static final int PAGED = 4;

    /// The key of the number of the last log record that was synced before the latest write of rows.
    static final byte[] KNOWN_RECORD = prefix(SHARD_GROUP, 0);
    /// The key of the number of the node's latest start.
    static final byte[] STARTS = prefix(SHARD_GROUP, 1);
    /// The key under which format 1 stores the incarnation. Releases that know only format 1 refuse rows that lack
    /// this key.
    static final byte[] INCARNATION_OF_FORMAT_1 = prefix(SHARD_GROUP, 2);

    /// The key of the number of records in earlier logs that were replaced because of damage.
    static final byte[] EARLIER_RECORDS = prefix(SHARD_GROUP, 3);
    /// The key of the bit set of databases that have ever had a row. Format 1 lacks this key.
    static final byte[] DATABASES = prefix(SHARD_GROUP, 5);

    static final byte[] INCARNATION = prefix(SHARD_GROUP, 6);
    /// The prefix of all [#paged] keys.
    static final byte[] ALL_PAGED = prefix(SHARD_GROUP, PAGED);

    private RowKeys() {}

    static byte[] prefix(int group, int kind) {
        return ByteBuffer.allocate(PREFIX_BYTES).putInt(group).put((byte) kind).array();
    }

    /// Returns the first key after all keys with this prefix.
    static byte[] upperBound(byte[] prefix) {
        return prefix(groupIn(prefix), kindIn(prefix) + 1);
    }

    /// Returns the kind under which the rows of a database are stored.
    static int kindOf(int database) {
        return database == 0 ? ROW : DATABASE_KIND_BASE + database;
    }

    static byte[] row(int group, Key key) {
        return of(group, kindOf(key.database()), key.hash(), key.bytes());
    }

    /// Builds a complete key.
    ///
    /// @param order the hash or the expiry time of the user's key, which decides the sort order
    static byte[] of(int group, int kind, long order, byte[] key) {
        return ByteBuffer.allocate(PREFIX_BYTES + Long.BYTES + key.length)
                .putInt(group)
                .put((byte) kind)
                .putLong(order)
                .put(key)
                .array();
    }

    /// Returns the prefix of the [#paged] keys of a group.
    static byte[] pagedPrefix(int group) {
        return new BytesWriter(0).raw(ALL_PAGED).i32(group).toByteArray();
    }

    /// Returns the key of the entry which records that the value of `key` is split into pages.
    static byte[] paged(int group, Key key) {
        return new BytesWriter(0)
                .raw(pagedPrefix(group))
                .i64(key.hash())
                .raw(key.bytes())
                .toByteArray();
    }

    static long hashInPaged(byte[] storageKey) {
        return ByteBuffer.wrap(storageKey).getLong(PREFIX_BYTES + Integer.BYTES);
    }

    static int groupIn(byte[] storageKey) {
        return ByteBuffer.wrap(storageKey).getInt();
    }

    static int kindIn(byte[] storageKey) {
        return storageKey[Integer.BYTES] & 0xFF;
    }

    static boolean isRow(byte[] storageKey) {
        return groupIn(storageKey) != SHARD_GROUP
                && (kindIn(storageKey) == ROW || kindIn(storageKey) > DATABASE_KIND_BASE);
    }

    /// Returns the hash or the expiry time in a key.
    static long orderIn(byte[] storageKey) {
        return ByteBuffer.wrap(storageKey).getLong(PREFIX_BYTES);
    }

    static Key keyIn(byte[] storageKey) {
        return Key.ofOwned(Arrays.copyOfRange(storageKey, PREFIX_BYTES + Long.BYTES, storageKey.length));
    }
}
