package io.murmur.backup.migrate.source;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.tool.Address;
import io.murmur.transport.redis.RedisLogin;
import io.murmur.transport.redis.RespReader;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplicationLinkTest {

    private static final String MARKER = "0123456789".repeat(4);
    private static final String SNAPSHOT = "a snapshot that ends with a line feed\n";
    private static final String CHANGE = "*1\r\n$8\r\nFLUSHALL\r\n";

    /// The keepalives arrive in the same packet as the end of the snapshot, or later.
    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "0, 1", "2, 2"})
    void ignoresKeepalivesAfterTheSnapshot(int early, int late, @TempDir Path directory) throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                SourceServer server = new SourceServer(
                        new Address(listener.getInetAddress().getHostAddress(), listener.getLocalPort()),
                        RedisLogin.NONE,
                        _ -> {});
                ReplicationLink link = new ReplicationLink(server, directory)) {
            FutureTask<Socket> primary = new FutureTask<>(() -> serve(listener.accept(), early, late));
            Thread.startVirtualThread(primary);
            assertNull(link.start());
            try (Socket _ = primary.get()) {
                assertEquals("FLUSHALL", link.next().text(0));
                assertEquals(SNAPSHOT.length(), link.snapshotBytes());
                assertEquals(100 + CHANGE.length(), link.position());
                assertEquals(link.position(), link.receivedOffset());
            }
        }
    }

    /// Replies to two `REPLCONF` commands, `PSYNC` and the first acknowledgement.
    private static Socket serve(Socket replica, int early, int late) throws IOException {
        RespReader in = new RespReader(replica.getInputStream());
        OutputStream out = replica.getOutputStream();
        String snapshot = "+FULLRESYNC id 100\r\n$EOF:" + MARKER + "\r\n" + SNAPSHOT + MARKER;
        for (String reply : List.of("+OK\r\n", "+OK\r\n", snapshot + "\n".repeat(early), "\n".repeat(late) + CHANGE)) {
            in.readReply();
            out.write(reply.getBytes(US_ASCII));
        }
        return replica;
    }
}
