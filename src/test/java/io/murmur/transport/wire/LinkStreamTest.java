package io.murmur.transport.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.operation.message.Envelope;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.transport.wire.message.MessageKind;
import io.murmur.transport.wire.message.Relayed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests the compressed stream between linked clusters.
final class LinkStreamTest {

    private static final int MESSAGE_BYTES_MAX = 1 << 20;

    private final Random random = new Random(1);

    private Relayed message(int bytes) {
        byte[] body = new byte[bytes];
        random.nextBytes(body);
        return new Relayed(new NodeId(1), new Envelope.Peer(new NodeId(2), 3, 4), Value.ofOwned(body));
    }

    private static byte[] compress(List<Relayed> messages) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (LinkStreamWriter writer = new LinkStreamWriter()) {
            writer.write(messages, bytes::write);
        }
        return bytes.toByteArray();
    }

    @Test
    void eachWriteArrivesWholeHoweverItsChunksAreSplit() throws IOException {
        LinkStreamReader reader = new LinkStreamReader(MESSAGE_BYTES_MAX);
        try (LinkStreamWriter writer = new LinkStreamWriter()) {
            for (int round = 0; round < 60; round++) {
                List<Relayed> sent =
                        List.of(message(random.nextInt(100)), message(random.nextInt(1 << random.nextInt(20))));
                List<Relayed> received = new ArrayList<>();
                writer.write(sent, chunk -> {
                    int split = random.nextInt(chunk.length);
                    reader.read(Arrays.copyOf(chunk, split), received::add);
                    reader.read(Arrays.copyOfRange(chunk, split, chunk.length), received::add);
                });
                assertEquals(sent, received);
            }
        }
    }

    @Test
    void refusesMessageAboveTheLimit() throws IOException {
        byte[] stream = compress(List.of(message(2_000)));
        assertThrows(MalformedBytes.class, () -> new LinkStreamReader(1_000).read(stream, _ -> fail()));
    }

    @Test
    void linkedClusterCannotSendClientWrites() {
        byte[] body = {(byte) MessageKind.MERGE.tag()};
        var relayed = new Relayed(new NodeId(1), new Envelope.Peer(new NodeId(2), 3, 4), Value.ofOwned(body));
        assertTrue(assertThrows(MalformedBytes.class, relayed::message)
                .getMessage()
                .contains("must not send"));
    }

    @Test
    void stampPrecedesTheMessage() {
        var relayed = new Relayed(
                new NodeId(1),
                new Envelope.Peer(new NodeId(2), 3, 4),
                Value.ofOwned(HexFormat.of().parseHex("0001" + "0101010101010101" + "07" + "03")));

        assertEquals(new Relayed.Stamp(0x0101010101010101L, 7), relayed.stamp());
        assertNull(relayed.heartbeat());
        assertTrue(assertThrows(MalformedBytes.class, relayed::message)
                .getMessage()
                .contains("the tag 3"));
    }

    @Test
    void damagedStreamIsReportedAsMalformed() throws IOException {
        byte[] intact = compress(List.of(message(10), message(50), message(0)));
        int refused = 0;
        for (int round = 0; round < 2_000; round++) {
            byte[] damaged = intact.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                new LinkStreamReader(MESSAGE_BYTES_MAX).read(damaged, _ -> {});
            } catch (MalformedBytes _) {
                refused++;
            }
        }
        assertTrue(refused > 0);
    }
}
