package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decodes the `DUMP` payloads of Redis 4 and later. The bytes are untrusted: every input yields either a value
/// within the limits, or an error that is worded as in Redis.
public final class DumpReader {

    /// The kind of a Redis 7 list node that holds one long element. A [#PACKED_NODE] holds a listpack.
    private static final int PLAIN_NODE = 1;
    private static final int PACKED_NODE = 2;

    private final RdbInput in;
    private final boolean acceptsAnyType;
    private final SequencedMap<Value, Value> decoded;

    private DumpReader(RdbInput in, boolean acceptsAnyType) {
        this.in = in;
        this.acceptsAnyType = acceptsAnyType;
        this.decoded = acceptsAnyType ? new LinkedHashMap<>() : new TreeMap<>();
    }

    /// Decodes a payload, with the elements sorted by name. A stream is returned as [Content.Unsupported].
    ///
    /// Any format version is accepted, because newer formats use new type numbers.
    ///
    /// @throws MalformedBytes if the payload is invalid or too large. Its message is the error for the client
    public static Content read(byte[] payload, DumpLimits limits) {
        return read(payload, limits, false);
    }

    /// Decodes a payload like [#read], but also supports streams. Elements keep the order of the payload.
    public static Content readAnyType(byte[] payload, DumpLimits limits) {
        return read(payload, limits, true);
    }

    private static Content read(byte[] payload, DumpLimits limits, boolean acceptsAnyType) {
        int length = payload.length - DumpWriter.FOOTER_BYTES;
        if (length < 1 || readChecksum(payload) != Crc64.of(payload, payload.length - Long.BYTES)) {
            throw new MalformedBytes("DUMP payload version or checksum are wrong");
        }
        RdbInput in = new RdbInput(payload, length, limits);
        try {
            return new DumpReader(in, acceptsAnyType).content(readVersion(payload));
        } catch (MalformedBytes _) {
            String limitError = in.limitError();
            throw new MalformedBytes(limitError == null ? "Bad data format" : limitError);
        }
    }

    /// Returns whether [#readAnyType] fails because of these limits, and not because the payload is damaged.
    public static boolean exceedsLimits(byte[] payload, DumpLimits limits) {
        return inputAfterReading(payload, limits).limitError() != null;
    }

    /// Returns the total size of the strings in a payload after decompression. For an invalid payload, only the
    /// readable part counts.
    public static long unpackedBytes(byte[] payload, DumpLimits limits) {
        return inputAfterReading(payload, limits).unpackedBytes();
    }

    private static RdbInput inputAfterReading(byte[] payload, DumpLimits limits) {
        int length = Math.max(0, payload.length - DumpWriter.FOOTER_BYTES);
        RdbInput in = new RdbInput(payload, length, limits);
        try {
            new DumpReader(in, true).content(length == 0 ? 0 : readVersion(payload));
        } catch (MalformedBytes _) {
            // The caller only needs to know how far the reader got, which the input records.
        }
        return in;
    }

    /// Describes the information in a valid payload that is lost when it is decoded to [Content].
    public static List<String> losses(byte[] payload, DumpLimits limits) {
        RdbInput in = new RdbInput(payload, payload.length - DumpWriter.FOOTER_BYTES, limits);
        int type = in.type();
        if (!RdbType.isStream(type)) {
            return List.of();
        }
        StreamReader stream = new StreamReader(in, type);
        stream.read();
        return stream.losses();
    }

    private static long readChecksum(byte[] payload) {
        return Long.reverseBytes(new BytesReader(payload, payload.length - Long.BYTES, Long.BYTES).i64());
    }

    private static int readVersion(byte[] payload) {
        BytesReader footer = new BytesReader(payload, payload.length - DumpWriter.FOOTER_BYTES, Short.BYTES);
        return footer.u8() | (footer.u8() << Byte.SIZE);
    }

    private Content content(int version) {
        int type = in.type();
        if (ExpiringHashReader.supports(type, version)) {
            Content hash = new ExpiringHashReader(in, decoded).read(type, version);
            in.expectEnd();
            return hash;
        }
        String unsupportedDescription = unsupportedDescription(type);
        if (unsupportedDescription != null) {
            return new Content.Unsupported(unsupportedDescription);
        }
        Content content = switch (type) {
            case RdbType.TEXT -> new Content.Text(in.text());
            case RdbType.LIST -> items(1, () -> plainStrings(in.count()));
            case RdbType.LIST_ZIPLIST -> items(1, () -> new Ziplist(in.bytes()));
            case RdbType.LIST_QUICKLIST -> items(in.count(), () -> new Ziplist(in.bytes()));
            case RdbType.LIST_QUICKLIST_2 -> items(in.count(), this::readListNode);
            case RdbType.STREAM, RdbType.STREAM_2, RdbType.STREAM_3, RdbType.STREAM_4, RdbType.STREAM_5 ->
                new StreamReader(in, type).read();
            case RdbType.SET -> readSet(plainStrings(in.count()));
            case RdbType.SET_INTSET -> readSet(new Intset(in.bytes()));
            case RdbType.SET_LISTPACK -> readSet(new Listpack(in.bytes()));
            case RdbType.HASH -> fields(plainStrings(2 * in.count()));
            case RdbType.HASH_ZIPMAP -> fields(new Zipmap(in.bytes()));
            case RdbType.HASH_ZIPLIST -> fields(new Ziplist(in.bytes()));
            case RdbType.HASH_LISTPACK -> fields(new Listpack(in.bytes()));
            case RdbType.HASH_COMPACT, RdbType.HASH_COMPACT_LISTPACK -> readCompactHash(type);
            case RdbType.SORTED_SET, RdbType.SORTED_SET_AS_TEXT -> readSortedSet(type, in.count());
            case RdbType.SORTED_SET_ZIPLIST -> readSortedSet(new Ziplist(in.bytes()));
            // The only remaining type is SORTED_SET_LISTPACK. Unknown types have been rejected above.
            default -> readSortedSet(new Listpack(in.bytes()));
        };
        in.expectEnd();
        return content;
    }

    private @Nullable String unsupportedDescription(int type) {
        return switch (type) {
            case RdbType.STREAM, RdbType.STREAM_2, RdbType.STREAM_3, RdbType.STREAM_4, RdbType.STREAM_5 ->
                acceptsAnyType ? null : "a stream";
            case RdbType.HASH_COMPACT, RdbType.HASH_COMPACT_LISTPACK -> null;
            case RdbType.ARRAY -> "an array";
            case RdbType.MODULE_FIRST, RdbType.MODULE -> "a value of a module";
            default -> {
                // Redis has never assigned the number after MODULE.
                boolean isKnown = type <= RdbType.SET_LISTPACK && type != RdbType.MODULE + 1;
                yield isKnown ? null : "a value of the unknown type " + type;
            }
        };
    }

    private PackedEntries plainStrings(long count) {
        return new PackedEntries() {
            private long remaining = count;

            @Override
            public @Nullable Value next() {
                remaining--;
                return remaining < 0 ? null : in.text();
            }
        };
    }

    private Content readSet(PackedEntries entries) {
        for (Value member = entries.next(); member != null; member = entries.next()) {
            put(member, Value.EMPTY);
        }
        return buildElements(KeyType.SET);
    }

    private Content fields(PackedEntries entries) {
        for (Value field = entries.next(); field != null; field = entries.next()) {
            put(field, entries.requireNext());
        }
        return buildElements(KeyType.HASH);
    }

    /// Reads a compact hash, which stores all names first and then all values. A listpack of values begins with the
    /// id of its template.
    private Content readCompactHash(int type) {
        long namesEncoding = in.count();
        if (namesEncoding != HashTemplates.NAMES_PACKED && namesEncoding != HashTemplates.NAMES_PLAIN) {
            throw new MalformedBytes("the field names have an unknown encoding");
        }
        PackedEntries names =
                namesEncoding == HashTemplates.NAMES_PACKED ? new Listpack(in.bytes()) : plainStrings(in.count());
        List<Value> fields = new ArrayList<>();
        for (Value name = names.next(); name != null; name = names.next()) {
            put(name, Value.EMPTY);
            fields.add(name);
        }
        PackedEntries values = type == RdbType.HASH_COMPACT ? plainStrings(fields.size()) : new Listpack(in.bytes());
        if (type == RdbType.HASH_COMPACT_LISTPACK) {
            // Skip the id of the template.
            values.requireNext();
        }
        fields.forEach(field -> decoded.put(field, values.requireNext()));
        if (values.next() != null) {
            throw new MalformedBytes("more values than fields");
        }
        return buildElements(KeyType.HASH);
    }

    private Content readSortedSet(PackedEntries entries) {
        for (Value member = entries.next(); member != null; member = entries.next()) {
            put(member, score(Numbers.parseScore(entries.requireNext())));
        }
        return buildElements(KeyType.SORTED_SET);
    }

    private Content readSortedSet(int type, long count) {
        for (long i = 0; i < count; i++) {
            put(in.text(), score(type == RdbType.SORTED_SET ? in.readDouble() : in.readDoubleAsText()));
        }
        return buildElements(KeyType.SORTED_SET);
    }

    private PackedEntries readListNode() {
        long kind = in.count();
        if (kind != PLAIN_NODE && kind != PACKED_NODE) {
            throw new MalformedBytes("a list node has an unknown kind");
        }
        return kind == PLAIN_NODE ? plainStrings(1) : new Listpack(in.bytes());
    }

    private Content items(long nodes, Supplier<PackedEntries> nextNode) {
        List<Value> items = new ArrayList<>();
        for (long i = 0; i < nodes; i++) {
            PackedEntries node = nextNode.get();
            for (Value item = node.next(); item != null; item = node.next()) {
                in.countElement();
                items.add(item);
            }
        }
        if (items.isEmpty()) {
            throw new MalformedBytes("the collection is empty");
        }
        return new Content.Items(items);
    }

    /// Encodes a score. Adding 0.0 turns -0.0 into 0.0, so that equal scores have equal bytes.
    public static Value score(double score) {
        if (Double.isNaN(score)) {
            throw new MalformedBytes("a score is not a number");
        }
        return Value.ofOwned(new BytesWriter(Double.BYTES)
                .i64(Double.doubleToLongBits(score + 0.0))
                .toByteArray());
    }

    private void put(Value name, Value value) {
        if (decoded.put(name, value) != null) {
            throw new MalformedBytes("an element occurs twice");
        }
        in.countElement();
    }

    private Content buildElements(KeyType type) {
        if (decoded.isEmpty()) {
            throw new MalformedBytes("the collection is empty");
        }
        return new Content.Elements(type, decoded);
    }
}
