package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import java.nio.charset.StandardCharsets;

/// Writes a snapshot file (RDB) that Redis opens. Keys of different databases may come in any order, and each key must
/// come once. Siblings are left out.
///
/// Redis refuses files of a newer version than its own, so the file gets the lowest version that has all its types.
/// That is known only at the end: [#finish] returns the header, which the caller writes over the start of the file.
public final class RdbFileWriter {

    /// Takes the bytes of the file in order. It must copy those that it keeps.
    @FunctionalInterface
    public interface Sink {
        void put(byte[] bytes, int offset, int length);
    }

    /// See [#mark].
    public record Mark(int version, int database, long bodyBytes, long bodyChecksum) {}

    private static final int HEADER_BYTES = 9;
    private static final int REDIS_7_0 = 10;
    private static final int REDIS_7_2 = 11;
    private static final int REDIS_7_4 = 12;

    private final Sink sink;
    private final BytesWriter head = new BytesWriter(64);
    private int version = DumpWriter.VERSION;
    private int database = -1;
    private long bodyBytes;
    private long bodyChecksum;

    /// Begins the file with zeros in place of the header, so that Redis refuses an unfinished file.
    public RdbFileWriter(Sink sink) {
        this.sink = sink;
        sink.put(new byte[HEADER_BYTES], 0, HEADER_BYTES);
    }

    /// Adds a key whose payload is in an encoding of Redis, as those of [DumpWriter] are.
    public void add(DumpedKey key) {
        byte[] payload = key.payload().bytes();
        int type = payload[0] & 0xFF;
        version = Math.max(version, versionWith(type));
        head.reset();
        if (key.key().database() != database) {
            database = key.key().database();
            DumpWriter.writeLength(database, head.u8(RdbOpcode.SELECT));
        }
        if (key.expiresAt() != DumpedKey.NEVER) {
            head.u8(RdbOpcode.EXPIRY_MILLIS).i64(Long.reverseBytes(key.expiresAt()));
        }
        DumpWriter.writeText(Value.ofOwned(key.key().name()), head.u8(type));
        put(head.buffer(), 0, head.size());
        put(payload, 1, payload.length - 1 - DumpWriter.FOOTER_BYTES);
    }

    private static int versionWith(int type) {
        if (type <= RdbType.STREAM) {
            return DumpWriter.VERSION;
        }
        return type <= RdbType.STREAM_2 ? REDIS_7_0 : type <= RdbType.STREAM_3 ? REDIS_7_2 : REDIS_7_4;
    }

    private void put(byte[] bytes, int offset, int length) {
        bodyChecksum = Crc64.continued(bodyChecksum, bytes, offset, length);
        bodyBytes += length;
        sink.put(bytes, offset, length);
    }

    /// The state after the keys so far.
    public Mark mark() {
        return new Mark(version, database, bodyBytes, bodyChecksum);
    }

    /// Continues from an earlier state. The caller drops the bytes that the sink has got since.
    public void rewind(Mark mark) {
        version = mark.version();
        database = mark.database();
        bodyBytes = mark.bodyBytes();
        bodyChecksum = mark.bodyChecksum();
    }

    /// The version that the keys so far need: 9 for Redis 5, 10 for 7.0, 11 for 7.2 or 12 for 7.4.
    public int version() {
        return version;
    }

    /// Ends the file, and returns its first bytes.
    public byte[] finish() {
        put(new byte[] {(byte) RdbOpcode.END}, 0, 1);
        byte[] header = ((version < REDIS_7_0 ? "REDIS000" : "REDIS00") + version).getBytes(StandardCharsets.US_ASCII);
        long checksum = Crc64.joined(Crc64.of(header, header.length), bodyChecksum, bodyBytes);
        head.reset().i64(Long.reverseBytes(checksum));
        sink.put(head.buffer(), 0, head.size());
        return header;
    }
}
