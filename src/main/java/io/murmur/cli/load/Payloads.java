package io.murmur.cli.load;

import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.encoding.hyperloglog.RedisForm;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpLimits;
import io.murmur.encoding.rdb.DumpReader;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.StreamContent;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decodes and compares `DUMP` payloads within the heap of this process.
public final class Payloads {

    /// What a decoded element takes besides its bytes, with room for a second copy.
    private static final int ELEMENT_HEAP_BYTES = 256;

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
        } catch (MalformedBytes malformed) {
            if (String.valueOf(malformed.getMessage()).startsWith("the value ")) {
                throw new MalformedBytes("the value is too large for the heap of this command; raise MURMUR_HEAP_MAX");
            }
            throw malformed;
        }
        if (content instanceof Content.Unserved(var what)) {
            throw new MalformedBytes("Murmur cannot store " + what);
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

    /// Whether two payloads hold the same value, in whichever encodings.
    public static boolean haveSameContent(byte[] one, byte[] other) {
        if (Arrays.equals(one, other)) {
            return true;
        }
        Content first = contentOrNull(one);
        Content second = contentOrNull(other);
        if (first instanceof StreamContent && second instanceof StreamContent) {
            // Writing drops what only some versions of the format have.
            return Arrays.equals(DumpWriter.write(first), DumpWriter.write(second));
        }
        if (first instanceof Content.Text(var left) && second instanceof Content.Text(var right)) {
            return left.equals(right) || haveSameRegisters(left.bytes(), right.bytes());
        }
        return first != null && first.equals(second);
    }

    /// A HyperLogLog has two encodings, and Redis caches its count in it.
    private static boolean haveSameRegisters(byte[] one, byte[] other) {
        HyperLogLog registers = RedisForm.read(one);
        return registers != null && Objects.equals(registers, RedisForm.read(other));
    }
}
