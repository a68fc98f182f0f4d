package io.murmur.resp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ReplyTextTest {

    @Test
    void roundTripsArbitraryBytes() {
        Random random = new Random(1);
        // UTF-8 lead bytes and continuation bytes, including the bytes of U+FFFD, of surrogates and of U+1F480.
        byte[] alphabet = HexFormat.of().parseHex("003f61809fa092b2bdbfc0c3edeff0f4ff");
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = new byte[random.nextInt(8)];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = alphabet[random.nextInt(alphabet.length)];
            }
            assertArrayEquals(
                    bytes,
                    ReplyText.encode(ReplyText.decode(bytes)),
                    HexFormat.of().formatHex(bytes));
        }
    }

    @Test
    void preservesBytesFromLeaderToClient() {
        String odd = ReplyText.decode(new byte[] {(byte) 0xFE});
        BytesWriter out = new BytesWriter(16);
        ReplyFormat.write(
                Reply.array(new Reply.Simple(odd), new Reply.Failure("E", odd), new Reply.Failure("BUSY", "")), out);

        byte[] sent = ReplyEncoder.encode(ReplyFormat.read(new BytesReader(out.toByteArray())), RespVersion.RESP2);

        assertEquals("*3\r\n+þ\r\n-E þ\r\n-BUSY\r\n", new String(sent, StandardCharsets.ISO_8859_1));
    }
}
