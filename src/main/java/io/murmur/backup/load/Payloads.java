package io.murmur.backup.load;

import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.encoding.hyperloglog.RedisForm;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpLimits;
import io.murmur.encoding.rdb.DumpReader;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.StreamContent;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decodes and compares `DUMP` payloads. Decoding is limited to values that fit into the heap of this process.
public final class Payloads {

    /// The heap space that a decoded element needs in addition to its bytes. It allows for a second copy of the
    /// element.
    private static final int ELEMENT_HEAP_BYTES = 256;

    private static final int SMALL_PAYLOAD_BYTES = 256;

    /// The factor by which decompression can enlarge a payload.
    private static final int EXPANSION_MAX = 90;

    private static final DumpLimits LIMITS = new DumpLimits(
            bytesMax(), Math.clamp(Runtime.getRuntime().maxMemory() / ELEMENT_HEAP_BYTES, 1, Integer.MAX_VALUE));

    private Payloads() {}

    /// Returns the size of the largest value that this process can handle. It is a fraction of the heap, because
    /// the process holds several copies of a value.
    public static int bytesMax() {
        return Math.clamp(Runtime.getRuntime().maxMemory() / 6, 1, 1 << 30);
    }

    /// Decodes a payload.
    ///
    /// @throws MalformedBytes if the payload is damaged, too large for the heap, or of a type that Murmur does not
    ///     support
    public static Content content(byte[] payload) {
        Content content;
        try {
            content = DumpReader.readAnyType(payload, LIMITS);
        } catch (MalformedBytes _) {
            throw new MalformedBytes(
                    DumpReader.exceedsLimits(payload, LIMITS)
                            ? "a value that is too large for the heap of this command; raise MURMUR_HEAP_MAX"
                            : "a damaged value");
        }
        if (content instanceof Content.Unsupported(var description)) {
            throw new MalformedBytes(description + ", which Murmur does not have");
        }
        return content;
    }

    /// Decodes a payload. Returns null in the cases in which [#content] throws.
    public static @Nullable Content decodeOrNull(byte[] payload) {
        try {
            return content(payload);
        } catch (MalformedBytes _) {
            return null;
        }
    }

    /// Returns false if the length of a payload shows that its strings do not exceed the given size.
    public static boolean mayUnpackBeyond(byte[] payload, int bytes) {
        return (long) payload.length * EXPANSION_MAX > bytes;
    }

    /// Estimates the uncompressed size of a payload, which can be 90 times its length. The estimate serves to size
    /// batches, so small payloads are not decoded.
    public static long estimateUncompressedBytes(byte[] payload) {
        return payload.length < SMALL_PAYLOAD_BYTES
                ? payload.length
                : Math.max(payload.length, DumpReader.unpackedBytes(payload, LIMITS));
    }

    /// Describes the data that is lost when Murmur reads the payload. See [DumpReader#losses].
    public static List<String> losses(byte[] payload) {
        return DumpReader.losses(payload, LIMITS);
    }

    /// Returns whether the key, or every field of it, has expired.
    public static boolean hasExpired(DumpedKey key, long nowMillis) {
        return endOf(key) <= nowMillis;
    }

    /// Returns the time at which the key, or the last of its fields, expires.
    public static long endOf(DumpedKey key) {
        return DumpWriter.mayHaveExpiringFields(key.payload().bytes())
                        && decodeOrNull(key.payload().bytes())
                                instanceof Content.ExpiringHash(var allFields, var expiryTimes)
                        && expiryTimes.size() == allFields.size()
                ? Math.min(key.lastExpiresAt(), Collections.max(expiryTimes.values()))
                : key.lastExpiresAt();
    }

    /// Returns whether two payloads hold the same value, regardless of their encodings and expired fields.
    public static boolean haveSameContent(byte[] one, byte[] other, long nowMillis) {
        if (Arrays.equals(one, other)) {
            return true;
        }
        Content first = decodeOrNull(one);
        Content second = decodeOrNull(other);
        if (first instanceof StreamContent left && second instanceof StreamContent right) {
            return withoutIncomparableFields(left).equals(withoutIncomparableFields(right));
        }
        if (first instanceof Content.Text(var left) && second instanceof Content.Text(var right)) {
            return left.equals(right) || haveSameRegisters(left.bytes(), right.bytes());
        }
        return first != null
                && second != null
                && withoutExpired(first, nowMillis).equals(withoutExpired(second, nowMillis));
    }

    /// Clears the parts of a stream that cannot be compared. Redis does not replicate the time at which a consumer
    /// was last seen, and it infers a group's count of read entries in several ways.
    private static StreamContent withoutIncomparableFields(StreamContent stream) {
        List<StreamContent.Group> groups = stream.groups().stream()
                .map(group -> new StreamContent.Group(
                        group.name(),
                        group.lastId(),
                        0,
                        group.consumers().stream()
                                .map(one -> new StreamContent.Consumer(one.name(), 0, 0, one.pending()))
                                .toList()))
                .toList();
        return new StreamContent(
                stream.entries(), stream.lastId(), stream.deletedIdMax(), stream.entriesAdded(), groups);
    }

    /// Removes the hash fields that have expired. A payload can still contain such fields if they were not deleted
    /// yet.
    static Content withoutExpired(Content content, long nowMillis) {
        return content instanceof Content.ExpiringHash hash ? hash.withoutExpired(nowMillis) : content;
    }

    /// Returns whether two strings are HyperLogLogs with equal registers. Their bytes can still differ, because a
    /// HyperLogLog has two encodings and Redis caches the count in it.
    private static boolean haveSameRegisters(byte[] one, byte[] other) {
        HyperLogLog registers = RedisForm.read(one);
        return registers != null && Objects.equals(registers, RedisForm.read(other));
    }

    /// Returns the elements of a set, hash or sorted set, and null for any other content.
    static Content.@Nullable Elements elementsOf(@Nullable Content content) {
        return content instanceof Content.ExpiringHash(var fields, _)
                ? new Content.Elements(KeyType.HASH, fields)
                : content instanceof Content.Elements elements ? elements : null;
    }
}
