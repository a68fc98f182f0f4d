package io.murmur.consensus.group.check;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.state.Change;
import io.murmur.consensus.raft.LogEntry;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A leader's statement about the row that a key has before a log entry.
///
/// @param position the place of this check among those of its entry
/// @param sinceIndex the key has had this row, or no row, at least since this committed entry
/// @param checksum see [#checksumOf]
record RowCheck(int position, Key key, long sinceIndex, int checksum) {

    /// The checksum of a key without a row.
    private static final int ABSENT = 0;

    /// Returns the checksum of a row and its index.
    ///
    /// @param scratch a buffer, which is overwritten
    static int checksumOf(@Nullable Row row, BytesWriter scratch) {
        if (row == null) {
            return ABSENT;
        }
        row.item().writeTo(scratch.reset().i64(row.index()));
        return scratch.crc32c(0);
    }

    static void write(Key key, long sinceIndex, int checksum, BytesWriter out) {
        out.bytes(key.bytes()).varint(sinceIndex).i32(checksum);
    }

    /// Decodes the checks of an entry.
    static List<RowCheck> allOf(LogEntry entry) {
        BytesReader in = Change.checksOf(entry.payload());
        List<RowCheck> checks = new ArrayList<>();
        while (!in.isAtEnd()) {
            checks.add(new RowCheck(checks.size(), Key.ofOwned(in.bytes()), in.varint(), in.i32()));
        }
        return checks;
    }
}
