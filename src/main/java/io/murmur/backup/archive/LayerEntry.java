package io.murmur.backup.archive;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One entry of a [Manifest.Layer]: a key with its value, or the deletion of a key.
///
/// @param content the value and expiry time; null if the key was deleted after the older layers were written
record LayerEntry(Key key, @Nullable DumpedKey content) {

    /// The size of an entry without siblings, not counting its key and payload: the kind, the expiry time, two
    /// lengths and the number of siblings.
    static final int OVERHEAD_BYTES = 1 + Long.BYTES + 3 * Integer.BYTES;

    private static final int DELETED = 0;
    private static final int PRESENT = 1;
    private static final int WITH_SIBLING_EXPIRIES = 2;

    void writeTo(DataOutputStream out) throws IOException {
        out.writeByte(content == null ? DELETED : content.hasSeveralExpiries() ? WITH_SIBLING_EXPIRIES : PRESENT);
        writeLengthPrefixed(out, key.bytes());
        if (content != null) {
            out.writeLong(content.expiresAt());
            writeLengthPrefixed(out, content.payload().bytes());
            out.writeInt(content.siblings().size());
            for (Value sibling : content.siblings()) {
                writeLengthPrefixed(out, sibling.bytes());
            }
            if (content.hasSeveralExpiries()) {
                for (long siblingExpiry : content.siblingExpiries()) {
                    out.writeLong(siblingExpiry);
                }
            }
        }
    }

    /// Reads the next entry. Returns null at the end of the layer.
    ///
    /// @throws EOFException if the bytes are not a complete, valid entry
    static @Nullable LayerEntry readFrom(DataInputStream in) throws IOException {
        int kind = in.read();
        if (kind < 0) {
            return null;
        } else if (kind > WITH_SIBLING_EXPIRIES) {
            throw new EOFException();
        }
        Key key = Key.ofOwned(readLengthPrefixed(in));
        if (kind == DELETED) {
            return new LayerEntry(key, null);
        }
        long expiresAt = in.readLong();
        Value payload = Value.ofOwned(readLengthPrefixed(in));
        List<Value> siblings = new ArrayList<>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            siblings.add(Value.ofOwned(readLengthPrefixed(in)));
        }
        List<Long> siblingExpiries = new ArrayList<>();
        while (siblingExpiries.size() < siblings.size()) {
            siblingExpiries.add(kind == WITH_SIBLING_EXPIRIES ? in.readLong() : expiresAt);
        }
        return new LayerEntry(key, new DumpedKey(key, expiresAt, payload, siblings, siblingExpiries));
    }

    private static void writeLengthPrefixed(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static byte[] readLengthPrefixed(DataInputStream in) throws IOException {
        int length = in.readInt();
        // A negative length reads nothing, and then fails the comparison below.
        byte[] bytes = in.readNBytes(Math.max(0, length));
        if (bytes.length != length) {
            throw new EOFException();
        }
        return bytes;
    }
}
