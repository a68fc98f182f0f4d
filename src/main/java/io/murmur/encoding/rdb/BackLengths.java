package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;

/// Converts between the two encodings of the back length, which is the length field that follows each [Listpack]
/// entry.
///
/// Before Redis 8.8 and Valkey 9.1, the lengths 16,383, 2,097,151 and 268,435,455 were padded with a zero byte. The
/// padding was removed without a change of the format version. A server computes where the next entry begins, so it
/// crashes on the encoding that it does not expect. The problem cannot be avoided: a stream consists of listpacks,
/// and a long string has only one encoding in a listpack.
///
/// Murmur reads both encodings. [DumpWriter] writes the padded one, and uses listpacks only for streams.
public final class BackLengths {

    private static final DumpLimits UNLIMITED = new DumpLimits(Long.MAX_VALUE, Integer.MAX_VALUE);

    private BackLengths() {}

    /// Returns whether a payload from [DumpWriter] contains a padded length.
    public static boolean hasPadding(byte[] payload) {
        RdbInput in = new RdbInput(payload, payload.length, UNLIMITED);
        for (long nodes = RdbType.isStream(in.type()) ? in.count() : 0; nodes > 0; nodes--) {
            // Skip the id of the stream node. Its listpack follows.
            in.bytes();
            if (!findPaddingOffsets(in.bytes()).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /// Converts the payload of a stream to the encoding of Redis 8.8 and Valkey 9.1.
    public static byte[] withoutPadding(byte[] payload) {
        RdbInput in = new RdbInput(payload, payload.length, UNLIMITED);
        BytesWriter out = new BytesWriter(payload.length).u8(in.type());
        long nodes = in.count();
        DumpWriter.writeLength(nodes, out);
        for (; nodes > 0; nodes--) {
            DumpWriter.writeText(in.text(), out);
            DumpWriter.writeText(removePadding(in.bytes()), out);
        }
        // Copy the rest of the payload unchanged, and replace the checksum at its end.
        out.raw(payload, in.position(), payload.length - Long.BYTES - in.position());
        return out.i64(Long.reverseBytes(Crc64.of(out.buffer(), out.size()))).toByteArray();
    }

    private static List<Integer> findPaddingOffsets(byte[] listpack) {
        List<Integer> positions = new ArrayList<>();
        for (Listpack entries = new Listpack(listpack); entries.next() != null; ) {
            if (entries.paddingOffset() >= 0) {
                positions.add(entries.paddingOffset());
            }
        }
        return positions;
    }

    private static Value removePadding(byte[] listpack) {
        List<Integer> paddings = findPaddingOffsets(listpack);
        int size = listpack.length - paddings.size();
        BytesWriter out = new BytesWriter(size).i32(Integer.reverseBytes(size));
        int from = Integer.BYTES;
        for (int padding : paddings) {
            // Drop the padding. The next byte becomes the first byte of the length, so its highest bit must be
            // cleared.
            out.raw(listpack, from, padding - from).u8(listpack[padding + 1] & 0x7F);
            from = padding + 2;
        }
        return Value.ofOwned(out.raw(listpack, from, listpack.length - from).toByteArray());
    }
}
