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
import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Decodes and compares `DUMP` payloads within the heap of this process.
public final class Payloads {

    /// What a decoded element takes besides its bytes, with room for a second copy.
    private static final int ELEMENT_HEAP_BYTES = 256;

    private static final int SMALL_BYTES = 256;

    private static final DumpLimits LIMITS = new DumpLimits(
            bytesMax(), Math.clamp(Runtime.getRuntime().maxMemory() / ELEMENT_HEAP_BYTES, 1, Integer.MAX_VALUE));

    private Payloads() {}

    /// The size of the largest value that this process can handle. It holds several copies of it.
    public static int bytesMax() {
        return Math.clamp(Runtime.getRuntime().maxMemory() / 6, 1, 1 << 30);
    }

    /// Decodes a payload.
    ///
    /// @throws MalformedBytes if it is damaged, too large for the heap, or of a type that Murmur does not have
    public static Content content(byte[] payload) {
        Content content;
        try {
            content = DumpReader.readAnyType(payload, LIMITS);
        } catch (MalformedBytes _) {
            throw new MalformedBytes(
                    DumpReader.exceeds(payload, LIMITS)
                            ? "a value that is too large for the heap of this command; raise MURMUR_HEAP_MAX"
                            : "a damaged value");
        }
        if (content instanceof Content.Unserved(var what)) {
            throw new MalformedBytes(what + ", which Murmur does not have");
        }
        return content;
    }

    /// Decodes a payload; null where [#content] fails.
    public static @Nullable Content contentOrNull(byte[] payload) {
        try {
            return content(payload);
        } catch (MalformedBytes _) {
            return null;
        }
    }

    /// Whether the strings of a payload are larger than a limit once they are decompressed.
    static boolean isLargerThan(byte[] payload, int bytes) {
        return DumpReader.exceeds(payload, new DumpLimits(bytes, LIMITS.elementsMax()));
    }

    /// About the size of a payload without compression, which can be 90 times its length. It is meant for batches, so
    /// small payloads are not decoded.
    public static long unpackedBytes(byte[] payload) {
        return payload.length < SMALL_BYTES
                ? payload.length
                : Math.max(payload.length, DumpReader.unpackedBytes(payload, LIMITS));
    }

    /// See [DumpReader#losses].
    public static List<String> losses(byte[] payload) {
        return DumpReader.losses(payload, LIMITS);
    }

    /// Whether the key, or every field of it, has expired by the clock of this machine.
    public static boolean hasExpired(DumpedKey key) {
        long now = System.currentTimeMillis();
        return key.expiresAt() <= now
                || (DumpWriter.mayHaveExpiringFields(key.payload().bytes())
                        && contentOrNull(key.payload().bytes()) instanceof Content.ExpiringHash(var held, var ends)
                        && ends.size() == held.size()
                        && Collections.max(ends.values()) <= now);
    }

    /// Whether two payloads hold the same value, in whichever encodings.
    public static boolean haveSameContent(byte[] one, byte[] other) {
        if (Arrays.equals(one, other)) {
            return true;
        }
        Content first = contentOrNull(one);
        Content second = contentOrNull(other);
        if (first instanceof StreamContent left && second instanceof StreamContent right) {
            return withoutConsumerTimes(left).equals(withoutConsumerTimes(right));
        }
        if (first instanceof Content.Text(var left) && second instanceof Content.Text(var right)) {
            return left.equals(right) || haveSameRegisters(left.bytes(), right.bytes());
        }
        return first != null && second != null && withoutExpired(first).equals(withoutExpired(second));
    }

    /// Redis does not replicate when a consumer was last seen, and infers the count of entries read in several ways.
    private static StreamContent withoutConsumerTimes(StreamContent stream) {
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

    /// A payload can have fields that have expired but are not deleted yet.
    static Content withoutExpired(Content content) {
        if (!(content instanceof Content.ExpiringHash(var held, var expiresAt))) {
            return content;
        }
        long now = System.currentTimeMillis();
        SequencedMap<Value, Value> fields = new LinkedHashMap<>(held);
        Map<Value, Long> ends = new HashMap<>(expiresAt);
        fields.keySet().removeIf(field -> expiresAt.getOrDefault(field, Long.MAX_VALUE) <= now);
        ends.keySet().retainAll(fields.keySet());
        return ends.isEmpty() ? new Content.Elements(KeyType.HASH, fields) : new Content.ExpiringHash(fields, ends);
    }

    /// A HyperLogLog has two encodings, and Redis caches its count in it.
    private static boolean haveSameRegisters(byte[] one, byte[] other) {
        HyperLogLog registers = RedisForm.read(one);
        return registers != null && Objects.equals(registers, RedisForm.read(other));
    }
}
