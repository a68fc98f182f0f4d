package io.murmur.load.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/// Tests [CqlCodec] with replies that were recorded from Cassandra. Frames are in hexadecimal: version, flags, stream
/// (2 bytes), kind, length (4 bytes), body.
final class CqlCodecTest {

    private static final String READY = "84 00 0000 02 00000000";
    private static final String INSERT = "ad08e215bb2e3d7800765387a74290cb";
    private static final String INSERT_PREPARED = "84 00 0000 08 00000043 00000004 0010" + INSERT
            + "00000001 00000002 00000001 0000 0004 6c6f6164 0005 7061697273 0001 6b 0003 0001 76 0003"
            + "00000004 00000000";
    private static final String SELECT = "dc408aa410e2b1b978c39d921f603e2a";
    private static final String SELECT_PREPARED = "84 00 0000 08 00000050 00000004 0010" + SELECT
            + "00000001 00000001 00000001 0000 0004 6c6f6164 0005 7061697273 0001 6b 0003"
            + "00000001 00000001 0004 6c6f6164 0005 7061697273 0001 76 0003";
    private static final String STORED = "84 00 0000 08 00000004 00000001";
    private static final String FOUND = "84 00 0000 08 00000017 00000002 00000005 00000001 00000001 00000003 616263";
    private static final String NOTHING = "84 00 0000 08 00000010 00000002 00000005 00000001 00000000";
    /// `Unavailable`: after the message come the consistency level and the numbers of needed and live replicas.
    private static final String REFUSED = "84 00 0000 00 00000012 00001000 0002 6e6f 0004 00000002 00000001";

    private final CqlCodec codec = new CqlCodec(new KeySpace(10, 3));
    private final ByteBuffer out = ByteBuffer.allocate(10_000);

    @Test
    void opensWithCqlVersion() {
        codec.open(out);
        assertEquals("0400000001000000160001000b43514c5f56455253494f4e0005332e302e30", written());
    }

    @Test
    void delaysFirstRequestUntilStatementsArePrepared() {
        codec.encode(Operation.SET, 3, out);
        assertEquals("", written());
        codec.decode(frames(READY), out);
        assertEquals("04000000090000002f0000002b" + ascii("INSERT INTO load.pairs (k, v) VALUES (?, ?)"), written());
        codec.decode(frames(INSERT_PREPARED), out);
        assertEquals("04000000090000002800000024" + ascii("SELECT v FROM load.pairs WHERE k = ?"), written());
        assertEquals(Reply.PENDING, codec.decode(frames(SELECT_PREPARED), out));
        String head = "040000000a000000320010" + INSERT + "0004" + "03" + "0002";
        String request = written();
        assertEquals(
                head + "00000010" + ascii("key:000000000003") + "00000003", request.substring(0, request.length() - 6));
        assertEquals(Reply.DONE, codec.decode(frames(STORED), out));
    }

    @Test
    void readsFromQuorumOrFromOneReplica() {
        prepare();
        codec.encode(Operation.GET, 3, out);
        String tail = "03" + "0001" + "00000010" + ascii("key:000000000003");
        assertEquals("040000000a0000002b0010" + SELECT + "0004" + tail, written());
        assertEquals(Reply.DONE, codec.decode(frames(FOUND), out));
        new LooseReads(codec).encode(Operation.GET, 3, out);
        assertEquals("040000000a0000002b0010" + SELECT + "0001" + tail, written());
        assertEquals(Reply.MISSING, codec.decode(frames(NOTHING), out));
    }

    @Test
    void waitsForCompleteFrame() {
        prepare();
        codec.encode(Operation.GET, 3, out);
        ByteBuffer answer = frames(FOUND);
        int end = answer.limit();
        answer.limit(end - 1);
        assertEquals(Reply.PENDING, codec.decode(answer, out));
        answer.limit(end);
        assertEquals(Reply.DONE, codec.decode(answer, out));
    }

    @Test
    void returnsErrorMessageOfServer() {
        prepare();
        codec.encode(Operation.SET, 3, out);
        assertEquals(Reply.REFUSED, codec.decode(frames(REFUSED), out));
        assertEquals("no", codec.refusal());
    }

    @Test
    void failsIfServerCannotPrepareStatements() {
        assertThrows(BrokenConnectionException.class, () -> codec.decode(frames(READY, REFUSED), out));
    }

    private void prepare() {
        codec.decode(frames(READY, INSERT_PREPARED, SELECT_PREPARED), out);
        out.clear();
    }

    private String written() {
        String text = HexFormat.of().formatHex(out.array(), 0, out.position());
        out.clear();
        return text;
    }

    private static String ascii(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static ByteBuffer frames(String... frames) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(String.join("", frames).replace(" ", "")));
    }
}
