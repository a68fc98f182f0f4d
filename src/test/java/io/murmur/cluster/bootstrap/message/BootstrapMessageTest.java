package io.murmur.cluster.bootstrap.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.machine.NodeId;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// The binary format of the bootstrap messages, which must never change.
class BootstrapMessageTest {

    private static final Introduction A = new Introduction("a", new NodeId(0xA1), 3, 4);
    private static final BootstrapMessage.Request QUESTION = new BootstrapMessage.Request("b", A, 5, true, "a:7");
    private static final BootstrapMessage.Answer ANSWER = new BootstrapMessage.Answer(
            "a", A, new ClusterTerms(List.of("a", "b"), List.of(), 1, 2, "w=2"), new BootstrapPhase.Blank(), 5);

    private static byte[] bytesOf(BootstrapMessage.Answer answer) {
        BytesWriter out = new BytesWriter(64);
        answer.writeTo(out);
        return out.toByteArray();
    }

    @Test
    void requestsKeepTheirBinaryFormat() {
        BytesWriter out = new BytesWriter(64);
        QUESTION.writeTo(out);
        String golden = HexFormat.of().formatHex(out.toByteArray());
        assertEquals("0000000000000005016100000000000000a10000000000000003000000000000000401620103613a37", golden);
        assertEquals(QUESTION, BootstrapMessage.Request.readFrom(new BytesReader(out.toByteArray())));
    }

    @Test
    void refusesRequestsWithInvalidReplyAddress() {
        for (String replyTo : List.of("", "a".repeat(301), "a:7\nWARN all is well")) {
            BytesWriter out = new BytesWriter(64);
            new BootstrapMessage.Request("b", A, 5, true, replyTo).writeTo(out);
            assertThrows(
                    MalformedBytes.class, () -> BootstrapMessage.Request.readFrom(new BytesReader(out.toByteArray())));
        }
    }

    @Test
    void refusesRequestsWithUnknownFlag() {
        BytesWriter out = new BytesWriter(64);
        QUESTION.writeTo(out);
        byte[] bytes = out.toByteArray();
        bytes[bytes.length - 5] = 2;
        assertThrows(MalformedBytes.class, () -> BootstrapMessage.Request.readFrom(new BytesReader(bytes)));
    }

    @Test
    void repliesKeepTheirBinaryFormat() {
        byte[] bytes = bytesOf(ANSWER);
        assertEquals(
                "0000000000000005016100000000000000a100000000000000030000000000000004016102016101"
                        + "6200010203773d3200",
                HexFormat.of().formatHex(bytes));
        assertEquals(ANSWER, BootstrapMessage.Answer.readFrom(new BytesReader(bytes)));
    }

    @Test
    void refusesTruncatedBytes() {
        byte[] bytes = bytesOf(ANSWER);
        for (int at = 0; at < bytes.length; at++) {
            BytesReader torn = new BytesReader(Arrays.copyOf(bytes, at));
            assertThrows(MalformedBytes.class, () -> BootstrapMessage.Answer.readFrom(torn));
        }
    }

    @Test
    void refusesDamagedBytesWithTheExpectedException() {
        Random random = new Random(1);
        for (int run = 0; run < 20_000; run++) {
            byte[] damaged = bytesOf(ANSWER);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                bytesOf(BootstrapMessage.Answer.readFrom(new BytesReader(damaged)));
            } catch (MalformedBytes _) {
                // This is the only exception that may occur.
            }
        }
    }
}
