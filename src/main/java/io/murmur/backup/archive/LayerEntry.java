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

/// A key in a layer.
///
/// @param content null if the key was deleted since the layers below
record LayerEntry(Key key, @Nullable DumpedKey content) {

    /// What the entry of a key without siblings takes besides the key and its payload.
    static final int OVERHEAD_BYTES = 1 + Long.BYTES + 3 * Integer.BYTES;

    private static final int DELETED = 0;
    private static final int PRESENT = 1;

    void writeTo(DataOutputStream out) throws IOException {
        out.writeByte(content == null ? DELETED : PRESENT);
        write(out, key.bytes());
        if (content != null) {
            out.writeLong(content.expiresAt());
            write(out, content.payload().bytes());
            out.writeInt(content.siblings().size());
            for (Value sibling : content.siblings()) {
                write(out, sibling.bytes());
            }
        }
    }

    /// Null at the end of the layer.
    ///
    /// @throws EOFException if the bytes are no entry
    static @Nullable LayerEntry readFrom(DataInputStream in) throws IOException {
        int kind = in.read();
        if (kind < 0) {
            return null;
        } else if (kind > PRESENT) {
            throw new EOFException();
        }
        Key key = Key.ofOwned(read(in));
        if (kind == DELETED) {
            return new LayerEntry(key, null);
        }
        long expiresAt = in.readLong();
        Value payload = Value.ofOwned(read(in));
        List<Value> siblings = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            siblings.add(Value.ofOwned(read(in)));
        }
        return new LayerEntry(key, new DumpedKey(key, expiresAt, payload, siblings));
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static byte[] read(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] bytes = in.readNBytes(Math.max(0, length));
        if (bytes.length != length) {
            throw new EOFException();
        }
        return bytes;
    }
}
