package io.murmur.consensus.group.snapshot;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;
import io.murmur.consensus.group.message.GroupMessage.AskHeld;
import io.murmur.consensus.group.message.GroupMessage.Digests;
import io.murmur.consensus.group.message.GroupMessage.Held;
import io.murmur.consensus.group.message.GroupMessage.HeldRow;
import io.murmur.consensus.group.message.GroupMessage.ReplicaStatus;
import io.murmur.consensus.group.message.GroupMessage.RowDigest;
import io.murmur.consensus.group.message.GroupMessage.Scope;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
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

/// Builds a replica's replies to the requests that compare replicas: digests of whole pages of rows, and summaries of
/// single keys.
public final class RowSummaries {

    /// The number of leading bytes of a string that its summary includes.
    private static final int PREFIX_BYTES = 64;

    /// Gives access to the item of a key and to its pages, given the row of that key.
    @FunctionalInterface
    public interface Contents {
        StoredKeys of(Key key, Row row);

        /// Returns whether the row of an absent key holds a fence, a reply of `KV.ONCE`, or a script.
        default boolean hasHiddenRows(Key key, Row row) {
            return false;
        }
    }

    private RowSummaries() {}

    /// Returns the digests of a page of rows. Ends the page early if the keys would make the reply too large.
    ///
    /// @param upTo the last key that the page covers, or null if there are no more keys
    public static Digests digests(long requestId, ReplicaStatus status, List<KeyedRow> rows, @Nullable Key upTo) {
        List<RowDigest> digests = new ArrayList<>(rows.size());
        long bytes = 0;
        for (KeyedRow keyedRow : rows) {
            digests.add(new RowDigest(keyedRow.key(), keyedRow.row().index(), digestOf(keyedRow.row())));
            bytes += keyedRow.key().length();
            if (bytes >= Rows.PAGE_BYTES) {
                return new Digests(requestId, status, digests, keyedRow.key());
            }
        }
        return new Digests(requestId, status, digests, upTo);
    }

    private static long digestOf(Row row) {
        BytesWriter bytes = new BytesWriter(64);
        row.item().writeTo(bytes);
        byte[] encoded = bytes.toByteArray();
        return XxHash64.hash(encoded, 0, encoded.length, 0);
    }

    /// Returns summaries of the requested keys. Stops early once the rows that it has read reach the size of a page.
    public static Held held(AskHeld request, ReplicaStatus status, Rows rows, Contents contents) {
        List<HeldRow> held = new ArrayList<>(request.keys().size());
        long bytes = 0;
        for (Key key : request.keys()) {
            Row row = rows.find(key);
            held.add(row == null ? HeldRow.NONE : held(key, row, contents, request.scope()));
            bytes += row == null ? 0 : row.item().weight();
            if (bytes >= Rows.PAGE_BYTES) {
                break;
            }
        }
        return new Held(request.requestId(), status, held);
    }

    /// Returns the [Contents] of a group that stores each key and each page of a collection as a row of its own.
    public static Contents plainContents(Rows rows) {
        // The row of the key itself has been read already. Only its pages are looked up.
        return (key, row) -> wantedKey -> {
            Row wantedRow = wantedKey.equals(key) ? row : rows.find(wantedKey);
            return wantedRow == null ? null : wantedRow.item();
        };
    }

    private static HeldRow held(Key key, Row row, Contents contents, Scope scope) {
        StoredKeys stored = contents.of(key, row);
        Item item = stored.find(key);
        if (item == null) {
            // A register without content is left out, because the replicas purge it at different times.
            return scope == Scope.REGISTERS && contents.hasHiddenRows(key, row)
                    ? new HeldRow(row.index(), digestOf(row), "none", 0, Value.EMPTY, Item.NEVER)
                    : HeldRow.NONE;
        }
        Content content = item.content();
        return new HeldRow(
                row.index(),
                digestOf(row),
                content.typeName(),
                StoredString.lengthOf(content),
                // The first bytes of a collection would mean nothing to a user.
                content.isString() ? prefixOf(key, stored) : Value.EMPTY,
                item.endsAt());
    }

    private static Value prefixOf(Key key, StoredKeys stored) {
        // No key has expired at the earliest possible time.
        StoredString string = new StoredString(new Workspace(stored, Long.MIN_VALUE), key, PREFIX_BYTES);
        try {
            return Value.ofOwned(string.read(0, Math.min(string.length(), PREFIX_BYTES)));
        } catch (IllegalArgumentException pageIsMissing) {
            // A replica that differs from the others must still be able to reply.
            return Value.EMPTY;
        }
    }
}
