package io.murmur.consensus.group;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;
import io.murmur.consensus.group.GroupMessage.AskHeld;
import io.murmur.consensus.group.GroupMessage.Digests;
import io.murmur.consensus.group.GroupMessage.Held;
import io.murmur.consensus.group.GroupMessage.HeldRow;
import io.murmur.consensus.group.GroupMessage.RowDigest;
import io.murmur.consensus.group.GroupMessage.Standing;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sums up the rows of a replica for who compares it with others.
public final class RowSummaries {

    private static final int START_BYTES = 64;

    /// Finds the item of a key and its pages, given the row of that key.
    @FunctionalInterface
    public interface Contents {
        StoredKeys of(Key key, Row row);
    }

    private RowSummaries() {}

    /// The digests of a page of rows.
    ///
    /// @param upTo the last key that was looked at; null if there are no more
    public static Digests digests(long question, Standing standing, List<KeyedRow> rows, @Nullable Key upTo) {
        List<RowDigest> digests = new ArrayList<>(rows.size());
        long bytes = 0;
        for (KeyedRow one : rows) {
            digests.add(new RowDigest(one.key(), one.row().index(), digestOf(one.row())));
            bytes += one.key().length();
            if (bytes >= Rows.PAGE_BYTES) {
                return new Digests(question, standing, digests, one.key());
            }
        }
        return new Digests(question, standing, digests, upTo);
    }

    private static long digestOf(Row row) {
        BytesWriter bytes = new BytesWriter(64);
        row.item().writeTo(bytes);
        byte[] all = bytes.toByteArray();
        return XxHash64.hash(all, 0, all.length, 0);
    }

    /// What keys hold.
    public static Held held(AskHeld ask, Standing standing, Rows rows, Contents contents) {
        List<HeldRow> held = new ArrayList<>(ask.keys().size());
        long bytes = 0;
        for (Key key : ask.keys()) {
            Row row = rows.find(key);
            held.add(row == null ? HeldRow.NONE : held(key, row, contents.of(key, row)));
            bytes += row == null ? 0 : row.item().weight();
            if (bytes >= Rows.PAGE_BYTES) {
                break;
            }
        }
        return new Held(ask.question(), standing, held);
    }

    /// For a group in which each key and each page is a row.
    public static Contents plain(Rows rows) {
        return (key, row) -> wanted -> {
            Row found = wanted.equals(key) ? row : rows.find(wanted);
            return found == null ? null : found.item();
        };
    }

    private static HeldRow held(Key key, Row row, StoredKeys stored) {
        Item item = stored.find(key);
        if (item == null) {
            return HeldRow.NONE;
        }
        Content content = item.content();
        return new HeldRow(
                row.index(),
                digestOf(row),
                content.typeName(),
                StoredString.lengthOf(content),
                // The head of a collection tells people nothing.
                content.isString() ? startOf(key, stored) : Value.EMPTY,
                item.endsAt());
    }

    private static Value startOf(Key key, StoredKeys stored) {
        // At this time nothing has expired.
        StoredString string = new StoredString(new Workspace(stored, Long.MIN_VALUE), key, START_BYTES);
        try {
            return Value.ofOwned(string.read(0, Math.min(string.length(), START_BYTES)));
        } catch (IllegalArgumentException pageIsMissing) {
            // A replica that differs from the others must still be able to report.
            return Value.EMPTY;
        }
    }
}
