package io.murmur.cluster.bootstrap.heartbeat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The binary format of a heartbeat, and its valid content.
class HeartbeatTest {

    private static final Heartbeat HEARTBEAT = new Heartbeat(
            new ClusterId(0, 0x77),
            new Introduction("b", new NodeId(0xB1), 2, 20),
            1,
            new ClientEndpoints("bee.example", 7379, 7380),
            new OwnProgress(DataDirectoryStarts.NONE.append(new DataDirectoryStarts.Start(20, 7)), 129, true),
            new Contact(true, true, 10, new PeerProgress(3, 30, 300)));
    private static final int FLAGS_FROM_END = 27;

    private static byte[] bytesOf(Heartbeat heartbeat) {
        BytesWriter out = new BytesWriter(64);
        heartbeat.writeTo(out);
        return out.toByteArray();
    }

    @Test
    void keepsItsBinaryFormat() {
        byte[] bytes = bytesOf(HEARTBEAT);
        assertEquals(
                "00000000000000000000000000000077016200000000000000b10000000000000002000000000000"
                        + "001400000000000000010b6265652e6578616d706c651cd31cd4"
                        + "0100000000000000140781010103"
                        + "000000000000000a0000000000000003000000000000001eac02",
                HexFormat.of().formatHex(bytes));
        assertEquals(HEARTBEAT, Heartbeat.readFrom(new BytesReader(bytes)));
    }

    @Test
    void readsEachFlagAsWritten() {
        for (boolean flag : new boolean[] {true, false}) {
            Contact contact = new Contact(flag, !flag, Contact.NO_BOOT, PeerProgress.NOTHING);
            Heartbeat heartbeat = new Heartbeat(
                    HEARTBEAT.cluster(),
                    HEARTBEAT.self(),
                    1,
                    HEARTBEAT.endpoints(),
                    HEARTBEAT.dataDirectory(),
                    contact);
            assertEquals(
                    contact,
                    Heartbeat.readFrom(new BytesReader(bytesOf(heartbeat))).contact());
        }
    }

    @Test
    void refusesUnknownFlags() {
        byte[] bytes = bytesOf(HEARTBEAT);
        bytes[bytes.length - FLAGS_FROM_END] = 4;
        assertThrows(MalformedBytes.class, () -> Heartbeat.readFrom(new BytesReader(bytes)));
    }

    @Test
    void refusesTruncatedBytes() {
        byte[] bytes = bytesOf(HEARTBEAT);
        for (int at = 0; at < bytes.length; at++) {
            BytesReader torn = new BytesReader(Arrays.copyOf(bytes, at));
            assertThrows(MalformedBytes.class, () -> Heartbeat.readFrom(torn));
        }
    }

    @Test
    void refusesInvalidHostsAndPorts() {
        for (String host : List.of("", "a b", "a\r\nb", "h\u00f6st", "a".repeat(254))) {
            assertThrows(IllegalArgumentException.class, () -> new ClientEndpoints(host, 7379, 7380));
        }
        for (int port : new int[] {0, -1, 65_536}) {
            assertThrows(IllegalArgumentException.class, () -> new ClientEndpoints("a", port, 7380));
            assertThrows(IllegalArgumentException.class, () -> new ClientEndpoints("a", 7379, port));
        }
    }

    @Test
    void refusesBytesWithAnInvalidHost() {
        byte[] bytes = bytesOf(HEARTBEAT);
        int host = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("bee");
        bytes[host] = '\n';
        MalformedBytes malformed = assertThrows(MalformedBytes.class, () -> Heartbeat.readFrom(new BytesReader(bytes)));
        assertTrue(String.valueOf(malformed.getMessage()).contains("\"?ee.example\""), malformed.getMessage());
    }
}
