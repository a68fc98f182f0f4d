package io.murmur.consensus.group.state;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The payload of a log entry: the effects of one batch of commands. The log stores these effects, and never the
/// commands themselves.
///
/// @param wallMillis the time at which the batch was executed, see `LogTime`
/// @param items the new item of each changed key, or null for a deleted key
/// @param results the replies that a later leader needs if a caller retries its commands
/// @param notices published messages and keyspace events. They are in the log so that the next leader can send them
///     to the subscribers if this leader fails first
public record Change(long wallMillis, Map<Key, @Nullable Item> items, List<Result> results, List<Notice> notices) {

    /// The meaning of an empty payload, such as that of a leader's first entry.
    static final Change EMPTY = new Change(0, Collections.emptyMap(), List.of(), List.of());

    /// The bit of the first byte, which is the sign of the time, that marks a payload with checks of rows at its end.
    private static final int HAS_CHECKS = 0x80;

    /// The space that a buffer starts with for each item, its reply and its check, so that it is rarely copied to grow.
    private static final int USUAL_ITEM_BYTES = 160;

    /// Encodes the item of one key, either whole or as a patch.
    @FunctionalInterface
    public interface ItemWriter {
        void write(Key key, Item item, BytesWriter out);
    }

    /// Decodes what an [ItemWriter] has written.
    @FunctionalInterface
    public interface ItemReader {

        Item read(Key key, BytesReader in);
    }

    /// Encodes this change with whole items.
    public Value encode() {
        return encode((_, item, out) -> item.writeTo(out), () -> new byte[0]);
    }

    /// Encodes this change as a log entry.
    ///
    /// @param checks returns the checks of the rows that the entry is based on, once its items have been written
    public Value encode(ItemWriter writer, Supplier<byte[]> checks) {
        BytesWriter out = new BytesWriter(256 + USUAL_ITEM_BYTES * items.size())
                .i64(wallMillis)
                .varint(items.size());
        items.forEach((key, item) -> {
            out.bytes(key.bytes());
            if (item == null) {
                // A zero byte marks a deleted key. The encoding of an item never starts with it.
                out.u8(0);
            } else {
                writer.write(key, item, out);
            }
        });
        out.varint(results.size());
        results.forEach(result -> result.writeTo(out));
        // The notices are optional, and are left out if there are none.
        if (!notices.isEmpty()) {
            Notice.write(notices, out);
        }
        byte[] checkBytes = checks.get();
        if (checkBytes.length == 0) {
            return Value.ofOwned(out.toByteArray());
        }
        byte[] payload = out.raw(checkBytes).i32(checkBytes.length).toByteArray();
        payload[0] = (byte) (payload[0] | HAS_CHECKS);
        return Value.ofOwned(payload);
    }

    public static boolean hasChecks(Value payload) {
        return payload.length() > 0 && (payload.bytes()[0] & HAS_CHECKS) != 0;
    }

    /// Returns a reader of the checks of a payload that [has some][#hasChecks].
    public static BytesReader checksOf(Value payload) {
        int end = payload.length() - Integer.BYTES;
        int length = new BytesReader(payload.bytes(), end, Integer.BYTES).i32();
        return new BytesReader(payload.bytes(), end - length, length);
    }

    /// Returns the group's time after this entry. An entry with an empty payload has no time, and leaves it at
    /// `beforeMillis`.
    public long timeAfter(long beforeMillis) {
        return wallMillis == 0 ? beforeMillis : wallMillis;
    }

    /// Decodes only the time of a payload. Returns 0 for an empty payload.
    public static long wallMillisOf(Value payload) {
        return payload.length() == 0 ? 0 : new BytesReader(payload.bytes()).i64() & Long.MAX_VALUE;
    }

    /// Decodes a change that has only whole items. A log entry may have patches, and needs a `PatchReader`.
    public static Change decode(Value payload) {
        return decode(payload, (_, in) -> Item.readFrom(in));
    }

    /// Decodes a payload. The caller may replace or remove the items of the result.
    public static Change decode(Value payload, ItemReader reader) {
        if (payload.length() == 0) {
            return EMPTY;
        }
        int checkBytes = hasChecks(payload) ? checksOf(payload).remaining() + Integer.BYTES : 0;
        BytesReader in = new BytesReader(payload.bytes(), 0, payload.length() - checkBytes);
        long wallMillis = in.i64() & Long.MAX_VALUE;
        int count = in.count(in.remaining());
        Map<Key, @Nullable Item> items = LinkedHashMap.newLinkedHashMap(count);
        for (int i = 0; i < count; i++) {
            Key key = Key.ofOwned(in.bytes());
            if (in.peek() == 0) {
                in.skip(1);
                items.put(key, null);
            } else {
                items.put(key, reader.read(key, in));
            }
        }
        int resultCount = in.count(in.remaining());
        List<Result> results = new ArrayList<>(resultCount);
        for (int i = 0; i < resultCount; i++) {
            results.add(Result.readFrom(in));
        }
        List<Notice> notices = in.isAtEnd() ? List.of() : Notice.read(in);
        in.expectEnd();
        return new Change(wallMillis, items, results, notices);
    }
}
