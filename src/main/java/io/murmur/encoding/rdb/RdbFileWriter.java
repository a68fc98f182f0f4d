package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import java.nio.charset.StandardCharsets;

/// Writes a snapshot file (RDB) that Redis can load. Keys of different databases may be added in any order, but each
/// key only once. Siblings are omitted.
///
/// Redis rejects a file whose version is newer than its own, so the file gets the lowest version that supports all
/// its types. That version is known only at the end. [#finish] therefore returns the header, and the caller writes it
/// over the start of the file.
public final class RdbFileWriter {

    /// Receives the bytes of the file in order. It must copy any bytes that it keeps.
    @FunctionalInterface
    public interface Sink {
        void put(byte[] bytes, int offset, int length);
    }

    /// A saved state of the writer; see [#mark].
    public record Mark(int version, int database, long bodyBytes, long bodyChecksum) {}

    private static final int HEADER_BYTES = 9;
    private static final int REDIS_7_0 = 10;
    private static final int REDIS_7_2 = 11;
    private static final int REDIS_7_4 = 12;

    private final Sink sink;
    private final BytesWriter scratch = new BytesWriter(64);
    private int version = DumpWriter.VERSION;
    private int database = -1;
    private long bodyBytes;
    private long bodyChecksum;

    /// Starts the file with zeros in place of the header, so that Redis rejects an unfinished file.
    public RdbFileWriter(Sink sink) {
        this.sink = sink;
        sink.put(new byte[HEADER_BYTES], 0, HEADER_BYTES);
    }

    /// Adds a key. Its payload must use an encoding of Redis, as the payloads of [DumpWriter] do.
    public void add(DumpedKey key) {
        byte[] payload = key.payload().bytes();
        int type = payload[0] & 0xFF;
        version = Math.max(version, minVersionFor(type));
        scratch.reset();
        if (key.key().database() != database) {
            database = key.key().database();
            DumpWriter.writeLength(database, scratch.u8(RdbOpcode.SELECT));
        }
        if (key.expiresAt() != DumpedKey.NEVER) {
            scratch.u8(RdbOpcode.EXPIRY_MILLIS).i64(Long.reverseBytes(key.expiresAt()));
        }
        DumpWriter.writeText(Value.ofOwned(key.key().name()), scratch.u8(type));
        put(scratch.buffer(), 0, scratch.size());
        // In a file, the key stands between the type and the value, and the value has no footer.
        put(payload, 1, payload.length - 1 - DumpWriter.FOOTER_BYTES);
    }

    /// Adds a library of functions, which needs Redis 7.0.
    public void addLibrary(Value source) {
        version = Math.max(version, REDIS_7_0);
        DumpWriter.writeText(source, scratch.reset().u8(RdbOpcode.FUNCTIONS));
        put(scratch.buffer(), 0, scratch.size());
    }

    private static int minVersionFor(int type) {
        if (type <= RdbType.STREAM) {
            return DumpWriter.VERSION;
        }
        return type <= RdbType.STREAM_2 ? REDIS_7_0 : type <= RdbType.STREAM_3 ? REDIS_7_2 : REDIS_7_4;
    }

    private void put(byte[] bytes, int offset, int length) {
        bodyChecksum = Crc64.update(bodyChecksum, bytes, offset, length);
        bodyBytes += length;
        sink.put(bytes, offset, length);
    }

    /// Returns the current state, to which [#rewind] can return later.
    public Mark mark() {
        return new Mark(version, database, bodyBytes, bodyChecksum);
    }

    /// Returns to an earlier state. The caller must drop the bytes that the sink has received since then.
    public void rewind(Mark mark) {
        version = mark.version();
        database = mark.database();
        bodyBytes = mark.bodyBytes();
        bodyChecksum = mark.bodyChecksum();
    }

    /// Returns the format version that the entries added so far need: 9 for Redis 5, 10 for 7.0, 11 for 7.2 or 12 for
    /// 7.4.
    public int version() {
        return version;
    }

    /// Writes the end of the file, and returns the header.
    public byte[] finish() {
        put(new byte[] {(byte) RdbOpcode.END}, 0, 1);
        byte[] header = ((version < REDIS_7_0 ? "REDIS000" : "REDIS00") + version).getBytes(StandardCharsets.US_ASCII);
        // The header is known only now, so its checksum is combined with that of the body.
        long checksum = Crc64.combine(Crc64.of(header, header.length), bodyChecksum, bodyBytes);
        scratch.reset().i64(Long.reverseBytes(checksum));
        sink.put(scratch.buffer(), 0, scratch.size());
        return header;
    }
}
