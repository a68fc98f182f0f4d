package io.murmur.encoding.rdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.encoding.rdb.StreamContent.StreamId;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RdbFileWriterTest {

    private static final Content TEXT = new Content.Text(Value.of("x".repeat(70_000)));
    private static final Content STREAM = new StreamContent(
            List.of(new StreamContent.Entry(new StreamId(1, 1), List.of(Value.of("f"), Value.of("v")))),
            new StreamId(1, 1),
            new StreamId(0, 0),
            1,
            List.of());

    static DumpedKey key(int database, String name, long expiresAt, Content content) {
        return new DumpedKey(
                Key.inDatabase(database, name.getBytes(StandardCharsets.UTF_8)),
                expiresAt,
                Value.ofOwned(DumpWriter.write(content)));
    }

    static byte[] fileOf(List<DumpedKey> keys) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RdbFileWriter writer = new RdbFileWriter(out::write);
        keys.forEach(writer::add);
        byte[] header = writer.finish();
        byte[] file = out.toByteArray();
        System.arraycopy(header, 0, file, 0, header.length);
        return file;
    }

    private static String headerOf(Content content) {
        return new String(fileOf(List.of(key(0, "k", DumpedKey.NEVER, content))), 0, 9, StandardCharsets.US_ASCII);
    }

    @Test
    void choosesTheLowestVersion() {
        assertEquals("REDIS0009", headerOf(TEXT));
        assertEquals("REDIS0010", headerOf(STREAM));
    }

    @Test
    void needsRedis72OnlyForConsumerActiveTimes() {
        StreamId zero = new StreamId(0, 0);
        var neverActive = new StreamContent.Consumer(Value.of("c"), 5, -1, List.of());
        Content stream = new StreamContent(
                List.of(),
                zero,
                zero,
                0,
                List.of(new StreamContent.Group(Value.of("g"), zero, 0, List.of(neverActive))));
        byte[] payload = DumpWriter.writeExactly(stream);
        assertEquals(stream, DumpReader.readAnyType(payload, new DumpLimits(100, 100)));
        byte[] file = fileOf(List.of(new DumpedKey(Key.of("k"), DumpedKey.NEVER, Value.ofOwned(payload))));
        assertEquals("REDIS0011", new String(file, 0, 9, StandardCharsets.US_ASCII));
        assertEquals(Value.ofOwned(DumpWriter.write(STREAM)), Value.ofOwned(DumpWriter.writeExactly(STREAM)));
    }

    /// Redis does not start if the checksum is wrong.
    @Test
    void writesAFileThatRedisOpens(@TempDir Path folder) throws IOException {
        Files.write(
                folder.resolve("dump.rdb"),
                fileOf(List.of(
                        key(0, "text", 4_000_000_000_000L, TEXT),
                        key(3, "stream", DumpedKey.NEVER, STREAM),
                        key(0, "list", DumpedKey.NEVER, new Content.Items(List.of(Value.of("a")))))));
        try (RealRedis redis = new RealRedis(folder);
                RedisConnection client = new RedisConnection(redis.port())) {
            assertEquals("70000", Resp.text(client.call("STRLEN", "text")));
            assertEquals("4000000000000", Resp.text(client.call("PEXPIRETIME", "text")));
            assertEquals("a", Resp.text(client.call("LINDEX", "list", "0")));
            client.call("SELECT", "3");
            assertEquals("1", Resp.text(client.call("XLEN", "stream")));
        }
    }
}
