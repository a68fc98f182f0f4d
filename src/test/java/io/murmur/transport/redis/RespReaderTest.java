package io.murmur.transport.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RespReaderTest {
    private static RespReader readerOf(String text, int bytesPerRead) {
        return new RespReader(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(length, bytesPerRead));
            }
        });
    }

    @Test
    void readsTheSameReplyWhereverItsBytesAreSplit() throws IOException {
        String text = "*5\r\n$12\r\nline\r\nbroken\r\n$0\r\n\r\n$-1\r\n*0\r\n:7\r\n";
        for (int size = 1; size <= text.length(); size++) {
            RespReader reader = readerOf(text, size);
            List<Reply> parts = Resp.elements(reader.readReply());
            assertEquals("line\r\nbroken", Resp.text(parts.get(0)));
            assertEquals("", Resp.text(parts.get(1)));
            assertEquals(List.of(Replies.NULL, new Reply.Array(List.of()), Reply.number(7)), parts.subList(2, 5));
            assertEquals(text.length(), reader.position());
        }
    }

    @Test
    void refusesMalformedLengths() {
        for (String text : List.of("$\r\n", "$1x\r\n", "*99999999999999999999\r\n", "$4294967297\r\na\r\n")) {
            assertThrows(ProtocolException.class, () -> readerOf(text, 100).readReply(), text);
        }
    }
}
