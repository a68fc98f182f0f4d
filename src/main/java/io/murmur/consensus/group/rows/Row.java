package io.murmur.consensus.group.rows;

import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Item;
import org.jspecify.annotations.Nullable;

/// The stored value of a key, with its version.
///
/// @param item the value and its expiry time
/// @param index the index of the log entry that wrote the row
public record Row(Item item, long index) {
    /// The checksum of a key without a row.
    public static final int ABSENT_CHECKSUM = 0;

    /// Returns the CRC32C of the index, as eight bytes, and the encoded item. Log entries contain such checksums.
    ///
    /// @param scratch a buffer, which is overwritten
    public static int checksumOf(@Nullable Row row, BytesWriter scratch) {
        if (row == null) {
            return ABSENT_CHECKSUM;
        }
        row.item().writeTo(scratch.reset().i64(row.index()));
        return scratch.crc32c(0);
    }
}
