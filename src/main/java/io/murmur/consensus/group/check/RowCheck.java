package io.murmur.consensus.group.check;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.state.Change;
import io.murmur.consensus.raft.LogEntry;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;

/// A leader's statement about the row that a key has before a log entry.
///
/// @param position the place of this check among those of its entry
/// @param sinceIndex the key has had this row, or no row, at least since this committed entry
/// @param checksum see [Row#checksumOf]
record RowCheck(int position, Key key, long sinceIndex, int checksum) {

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
