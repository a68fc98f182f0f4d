package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.local.ReadSession;
import io.murmur.consensus.group.message.GroupId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SessionIndexesTest {
    private final SessionIndexes session = new SessionIndexes();

    private byte[] token() {
        BytesWriter out = new BytesWriter(64);
        session.writeTo(out);
        return out.toByteArray();
    }

    private long indexInToken(int group) {
        return SessionIndexes.readFrom(new BytesReader(token())).indexOf(new GroupId(group));
    }

    @Test
    void tokenKeepsIndexesAndDoesNotTrustOpenRequests() {
        session.observe(new GroupId(1), 7);
        session.observe(new GroupId(2), 7);
        session.open(new GroupId(2));
        assertEquals(List.of(0L, 7L, ReadSession.UNKNOWN), List.of(indexInToken(0), indexInToken(1), indexInToken(2)));
    }

    @Test
    void tokenTakesEightBytesPerGroupAtMostAndIsBounded() {
        IntStream.range(0, 256).forEach(group -> session.observe(new GroupId(group), 1L << 40));
        assertTrue(token().length <= 256 * 8);
        IntStream.range(0, 100_000).forEach(group -> session.observe(new GroupId(group), 1L << 40));
        assertTrue(token().length <= 40_000);
        assertEquals(ReadSession.UNKNOWN, indexInToken(0));
        assertEquals(1L << 40, indexInToken(99_999));
    }
}
