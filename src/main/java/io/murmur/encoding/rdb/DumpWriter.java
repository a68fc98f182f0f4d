package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Value;
import java.util.Collections;
import java.util.SequencedMap;

/// Encodes payloads that `RESTORE` accepts in Redis 5 and later.
///
/// Redis rejects a payload whose version is newer than its own. This class therefore writes version 9 and avoids
/// packed encodings. There are two exceptions: [streams][StreamWriter] need Redis 7, and hashes with expiring fields
/// need Redis 7.4.
public final class DumpWriter {

    static final int VERSION = 9;
    static final int FOOTER_BYTES = Short.BYTES + Long.BYTES;

    private static final int EXPIRING_HASH_VERSION = 12;

    // A length takes 6, 14, 32 or 64 bits. Its first byte says which.
    private static final int LENGTH_6_BIT_LIMIT = 1 << 6;
    private static final int LENGTH_14_BIT_LIMIT = 1 << 14;
    private static final int LENGTH_14_BIT = 0x40;
    private static final int LENGTH_32_BIT = 0x80;
    private static final int LENGTH_64_BIT = 0x81;

    private DumpWriter() {}

    /// Encodes content as a payload.
    public static byte[] write(Content content) {
        return write(content, false);
    }

    /// Encodes content like [#write], but keeps the active times of a stream's consumers. A payload that contains
    /// such times needs Redis 7.2.
    public static byte[] writeExactly(Content content) {
        return write(content, content instanceof StreamContent stream && StreamWriter.needsActiveTimes(stream));
    }

    private static byte[] write(Content content, boolean withActiveTimes) {
        BytesWriter out = new BytesWriter(estimateSize(content));
        switch (content) {
            case Content.Text(var value) -> writeText(value, out.u8(RdbType.TEXT));
            case Content.Elements elements -> writeElements(elements, out);
            case Content.ExpiringHash hash -> writeExpiringHash(hash, out);
            case Content.Items(var items) -> {
                writeLength(items.size(), out.u8(RdbType.LIST));
                items.forEach(item -> writeText(item, out));
            }
            case StreamContent stream -> StreamWriter.write(stream, withActiveTimes, out);
            case Content.Unsupported(var description) -> throw new InvariantViolation("no key holds " + description);
        }
        // The footer is the version as two little-endian bytes, and the checksum.
        out.u8(withActiveTimes ? StreamWriter.ACTIVE_TIMES_VERSION : versionOf(content))
                .u8(0);
        out.i64(Long.reverseBytes(Crc64.of(out.buffer(), out.size())));
        return out.size() == out.buffer().length ? out.buffer() : out.toByteArray();
    }

    /// Returns whether a payload contains a string.
    public static boolean isText(byte[] payload) {
        return payload.length > 0 && payload[0] == RdbType.TEXT;
    }

    /// Returns whether a payload has one of the types for hashes with expiring fields.
    public static boolean mayHaveExpiringFields(byte[] payload) {
        int type = payload.length == 0 ? -1 : payload[0] & 0xFF;
        return type >= RdbType.HASH_EXPIRING_EARLY && type <= RdbType.HASH_LISTPACK_EXPIRING;
    }

    private static int versionOf(Content content) {
        return switch (content) {
            case StreamContent _ -> StreamWriter.VERSION;
            case Content.ExpiringHash _ -> EXPIRING_HASH_VERSION;
            case Content.Text _, Content.Elements _, Content.Items _, Content.Unsupported _ -> VERSION;
        };
    }

    /// Writes a hash with expiring fields. Each expiry time is written as its distance from the earliest one, plus
    /// 1. The value 0 means that a field does not expire.
    private static void writeExpiringHash(Content.ExpiringHash hash, BytesWriter out) {
        long earliest = Collections.min(hash.expiresAt().values());
        writeLength(hash.entries().size(), out.u8(RdbType.HASH_EXPIRING).i64(Long.reverseBytes(earliest)));
        hash.entries().forEach((field, value) -> {
            Long millis = hash.expiresAt().get(field);
            writeLength(millis == null ? 0 : millis - earliest + 1, out);
            writeText(field, out);
            writeText(value, out);
        });
    }

    private static void writeElements(Content.Elements elements, BytesWriter out) {
        SequencedMap<Value, Value> entries = elements.entries();
        out.u8(
                switch (elements.type()) {
                    case SET -> RdbType.SET;
                    case HASH -> RdbType.HASH;
                    case SORTED_SET -> RdbType.SORTED_SET;
                    case STRING, LIST -> throw new InvariantViolation("this type has no named elements");
                });
        writeLength(entries.size(), out);
        entries.forEach((name, value) -> {
            writeText(name, out);
            switch (elements.type()) {
                case HASH -> writeText(value, out);
                case SORTED_SET -> out.i64(Long.reverseBytes(new BytesReader(value.bytes()).i64()));
                case SET, STRING, LIST -> {}
            }
        });
    }

    static void writeText(Value text, BytesWriter out) {
        writeLength(text.length(), out);
        out.raw(text.bytes());
    }

    /// Writes an unsigned number in the variable-length encoding of RDB.
    static void writeLength(long number, BytesWriter out) {
        int length = (int) number;
        if (length != number || length < 0) {
            out.u8(LENGTH_64_BIT).i64(number);
        } else if (length < LENGTH_6_BIT_LIMIT) {
            out.u8(length);
        } else if (length < LENGTH_14_BIT_LIMIT) {
            out.u8(LENGTH_14_BIT | (length >>> Byte.SIZE)).u8(length & 0xFF);
        } else {
            out.u8(LENGTH_32_BIT).i32(length);
        }
    }

    /// Returns the initial buffer size for the payload. For a long string it is exact, which avoids another copy.
    private static int estimateSize(Content content) {
        int headerBytesMax = 1 + 1 + Integer.BYTES;
        return switch (content) {
            case Content.Text(var value) -> headerBytesMax + value.length() + FOOTER_BYTES;
            case Content.Elements(_, var entries) -> {
                int size = headerBytesMax + FOOTER_BYTES;
                for (var entry : entries.entrySet()) {
                    size += 2 * headerBytesMax
                            + entry.getKey().length()
                            + entry.getValue().length();
                }
                yield size;
            }
            case Content.ExpiringHash _, Content.Items _, StreamContent _, Content.Unsupported _ -> 0;
        };
    }
}
