package io.murmur.consensus.group.patch;

import io.murmur.bytes.ByteSlice;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Computes and applies the difference between two byte arrays, the *base* and the *result*. An instance holds the
/// scratch space for computing, and is not thread-safe.
///
/// A patch has the length and the CRC32C of the result, and then *splices* until the result is complete. A splice is
/// some literal bytes, followed by a range of the base. Other releases read these bytes, so the encoding must not
/// change. The search may.
///
/// The search is greedy. At each position of the result it tries three positions of the base, and takes the longest
/// match:
///
/// | position | finds the bytes after |
/// |---|---|
/// | the one that continues the previous match | an overwrite |
/// | the one with the same distance from the end | the last insertion or removal |
/// | the one that a hash table of the base names | any other insertion or removal |
///
/// A page of a bulk load has dozens of insertions, too close together for the hash table. After a few bytes without a
/// match, a quick scan therefore looks for the place where the result continues the base ([#endOfInsertion]).
///
/// Most patches have one short change. The search therefore ends shortly before the bytes with which both arrays end,
/// and the hash table is filled only when it is needed.
final class BytePatch {

    /// The longest result. This is part of the format. It limits the work and the memory that a short patch can cause.
    static final int RESULT_BYTES_MAX = 16 << 10;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /// The number of bytes that are hashed. The elements of a page often have shorter prefixes in common.
    private static final int HASHED_BYTES = 2 * Long.BYTES;

    private static final int HASH_BITS = 9;
    private static final long HASH_FACTOR = 0x9E37_79B9_7F4A_7C15L;
    private static final int HASHED_POSITIONS_MAX = 128;
    private static final int SAMPLES = 32;

    /// The search takes longer steps after each this many bytes without a match.
    private static final int BYTES_PER_STEP = 64;

    /// The search ends at this distance from the common end. A match could save only a few bytes there.
    private static final int UNSEARCHED_BYTES = 40;

    /// The number of bytes without a match after which the search widens. A changed count is shorter.
    private static final int UNHASHED_BYTES = 4;

    /// The length of the quick scan, which covers a few elements.
    private static final int INSERTION_BYTES_MAX = 192;

    /// Positions in the base, by hash. Positions of earlier bases may remain, because every match is verified.
    private final short[] positions = new short[1 << HASH_BITS];

    private final BytesWriter out = new BytesWriter(256);

    /// Returns a patch that turns `base` into `result`, or null if it finds none of at most `bytesMax` bytes. Neither
    /// array may be longer than [#RESULT_BYTES_MAX].
    byte @Nullable [] between(byte[] base, byte[] result, int bytesMax) {
        if (!seemRelated(base, result)) {
            return null;
        }
        int endShift = base.length - result.length;
        int commonEnd = result.length - commonEndLength(base, result);
        int searchEnd = commonEnd < result.length ? commonEnd - UNSEARCHED_BYTES : result.length - Long.BYTES;
        boolean isHashed = false;
        // The checksum is filled in when the patch has turned out to be short enough.
        int checksumPosition = out.reset().varint(result.length).size();
        out.i32(0);
        int encoded = 0;
        int shift = 0;
        int at = 0;
        while (at <= searchEnd && out.size() + at - encoded <= bytesMax) {
            int resumed = at - encoded == UNHASHED_BYTES ? endOfInsertion(base, encoded + shift, result, at) : -1;
            if (resumed >= 0) {
                shift -= resumed - encoded;
                at = resumed + matchLength(base, resumed + shift, result, resumed);
                encoded = writeSplice(base, result, encoded, resumed, at, shift);
                continue;
            }
            if (!isHashed && at - encoded >= UNHASHED_BYTES) {
                hashPositions(base, encoded + shift, commonEnd + endShift);
                isHashed = true;
            }
            int from = at + shift;
            int length = matchLength(base, from, result, at);
            int fromEnd = at + endShift;
            int lengthFromEnd = fromEnd == from ? 0 : matchLength(base, fromEnd, result, at);
            if (lengthFromEnd > length) {
                from = fromEnd;
                length = lengthFromEnd;
            }
            int hashed = isHashed && at + HASHED_BYTES <= result.length ? positions[hash(result, at)] : from;
            int hashedLength = hashed == from ? 0 : matchLength(base, hashed, result, at);
            if (hashedLength > length) {
                from = hashed;
                length = hashedLength;
            }
            if (length == 0) {
                at += 1 + (at - encoded) / BYTES_PER_STEP;
            } else {
                shift = from - at;
                encoded = writeSplice(base, result, encoded, at, at + length, shift);
                at = encoded;
            }
        }
        if (out.size() + commonEnd - encoded > bytesMax) {
            return null;
        }
        if (Math.max(encoded, commonEnd) < result.length) {
            writeSplice(base, result, encoded, Math.max(encoded, commonEnd), result.length, endShift);
        } else if (encoded < result.length) {
            writeLiteral(result, encoded, result.length).varint(0);
        }
        return out.size() > bytesMax
                ? null
                : out.i32At(checksumPosition, checksumOf(result)).toByteArray();
    }

    /// Returns a position of the result shortly after `at` that has the bytes of the base at `from`, or -1.
    private static int endOfInsertion(byte[] base, int from, byte[] result, int at) {
        if (from > base.length - HASHED_BYTES) {
            return -1;
        }
        long first = word(base, from);
        long second = word(base, from + Long.BYTES);
        int last = Math.min(at + INSERTION_BYTES_MAX, result.length - HASHED_BYTES);
        for (int end = at; end <= last; end++) {
            if (word(result, end) == first && word(result, end + Long.BYTES) == second) {
                return end;
            }
        }
        return -1;
    }

    /// Returns whether any sampled word is at the same distance from the start or the end of both arrays. This
    /// rejects a replaced value at almost no cost.
    private static boolean seemRelated(byte[] base, byte[] result) {
        int last = Math.min(base.length, result.length) - Long.BYTES;
        for (int at = 0; at <= last; at += Math.max(Long.BYTES, last / SAMPLES)) {
            if (word(base, at) == word(result, at)
                    || word(base, base.length - Long.BYTES - at) == word(result, result.length - Long.BYTES - at)) {
                return true;
            }
        }
        return false;
    }

    /// Returns the number of bytes with which both arrays end, or 0 if it is less than a word.
    private static int commonEndLength(byte[] base, byte[] result) {
        int lengthMax = Math.min(base.length, result.length);
        int length = 0;
        for (; length + Long.BYTES <= lengthMax; length += Long.BYTES) {
            long difference =
                    word(base, base.length - Long.BYTES - length) ^ word(result, result.length - Long.BYTES - length);
            if (difference != 0) {
                return length == 0 ? 0 : length + Long.numberOfLeadingZeros(difference) / Byte.SIZE;
            }
        }
        return length;
    }

    private void hashPositions(byte[] base, int from, int to) {
        int step = Math.max(Long.BYTES, (to - from) / HASHED_POSITIONS_MAX);
        for (int at = from; at < to && at + HASHED_BYTES <= base.length; at += step) {
            positions[hash(base, at)] = (short) at;
        }
    }

    private static int hash(byte[] bytes, int at) {
        long mixed = Long.rotateLeft(word(bytes, at) * HASH_FACTOR, Integer.SIZE) + word(bytes, at + Long.BYTES);
        return (int) ((mixed * HASH_FACTOR) >>> (Long.SIZE - HASH_BITS));
    }

    private static long word(byte[] bytes, int at) {
        return (long) WORDS.get(bytes, at);
    }

    /// Returns the number of equal bytes from two positions on, or 0 if it is less than a word.
    private static int matchLength(byte[] base, int from, byte[] result, int at) {
        if (from < 0 || from > base.length - Long.BYTES || word(base, from) != word(result, at)) {
            return 0;
        }
        int length = Arrays.mismatch(base, from, base.length, result, at, result.length);
        return length < 0 ? result.length - at : length;
    }

    /// Writes the splice that covers the result from `encoded` to `matchEnd`, and returns `matchEnd`.
    ///
    /// @param shift the position of the match in the base, minus its position in the result
    private int writeSplice(byte[] base, byte[] result, int encoded, int matchStart, int matchEnd, int shift) {
        // The search may have stepped over the first bytes of the match.
        int start = matchStart;
        while (start > encoded && start + shift > 0 && base[start + shift - 1] == result[start - 1]) {
            start--;
        }
        writeLiteral(result, encoded, start).varint(matchEnd - start).varint(start + (long) shift);
        return matchEnd;
    }

    private BytesWriter writeLiteral(byte[] result, int from, int to) {
        return out.varint(to - from).raw(result, from, to - from);
    }

    /// Returns the result of a patch, or null if the patch was made for a different base.
    ///
    /// @throws MalformedBytes if `patch` is not a patch
    static byte @Nullable [] apply(byte[] base, byte[] patch) {
        BytesReader in = new BytesReader(patch);
        byte[] result = new byte[in.count(RESULT_BYTES_MAX)];
        int checksum = in.i32();
        int at = 0;
        while (at < result.length) {
            int literalLength = in.count(result.length - at);
            System.arraycopy(patch, in.skip(literalLength).position() - literalLength, result, at, literalLength);
            at += literalLength;
            int length = in.count(result.length - at);
            int from = length == 0 ? 0 : in.count(RESULT_BYTES_MAX);
            if (from + length > base.length) {
                return null;
            }
            System.arraycopy(base, from, result, at, length);
            at += length;
        }
        in.expectEnd();
        return checksumOf(result) == checksum ? result : null;
    }

    private static int checksumOf(byte[] bytes) {
        return ByteSlice.ofOwned(bytes).crc32c();
    }
}
