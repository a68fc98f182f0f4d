package io.murmur.server.http;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.ServerTls;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.TlsFiles;
import io.murmur.transport.tls.TlsMode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the HTTP server with encrypted connections.
final class HttpsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    private Path folder = Path.of("");

    private final ServerFixture servers = new ServerFixture();
    private TlsFiles anonymous = TlsFiles.NONE;
    private TlsFiles alice = TlsFiles.NONE;

    private int open(TlsMode mode, TlsMode clientCertificates) throws IOException {
        TestCertificates files = new TestCertificates(folder);
        anonymous = new TlsFiles(null, null, files.authorities());
        alice = files.issue("alice");
        Certificates own = Certificates.read(files.issue("server", "127.0.0.1"));
        HttpServerSettings settings = new HttpServerSettings("127.0.0.1", 0, 16, 1_000, List.of());
        return servers.open(new FakeNodeView(0), settings, new ServerTls(mode, clientCertificates, own))
                .port();
    }

    private static int get(TlsFiles own, String address) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(Certificates.read(own).context())
                .connectTimeout(PATIENCE)
                .build()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(address + "/health/live"))
                    .timeout(PATIENCE)
                    .build();
            return client.send(request, BodyHandlers.ofString()).statusCode();
        }
    }

    @AfterEach
    void close() {
        servers.close();
    }

    @Test
    void servesHttpAndHttpsWhenTlsIsOptional() throws Exception {
        int port = open(TlsMode.OPTIONAL, TlsMode.OFF);
        assertEquals(200, get(anonymous, "https://127.0.0.1:" + port));
        assertEquals(200, get(anonymous, "http://127.0.0.1:" + port));
    }

    @Test
    void refusesPlainClientsWhereTlsIsRequired() throws Exception {
        int port = open(TlsMode.REQUIRED, TlsMode.OFF);
        assertEquals(200, get(anonymous, "https://127.0.0.1:" + port));
        assertEquals(0, servers.refusedHandshakes());
        assertThrows(IOException.class, () -> get(anonymous, "http://127.0.0.1:" + port));
        await("the plain client to be counted", () -> servers.refusedHandshakes() > 0);
    }

    @Test
    void requiresClientCertificate() throws Exception {
        int port = open(TlsMode.REQUIRED, TlsMode.REQUIRED);
        assertEquals(200, get(alice, "https://127.0.0.1:" + port));
        assertEquals(0, servers.refusedHandshakes());
        assertThrows(IOException.class, () -> get(anonymous, "https://127.0.0.1:" + port));
        await("the client without a certificate to be counted", () -> servers.refusedHandshakes() > 0);
    }

    @Test
    void closesConnectionWithoutHandshake() throws Exception {
        int port = open(TlsMode.REQUIRED, TlsMode.OFF);
        try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), port)) {
            silent.setSoTimeout((int) PATIENCE.toMillis());
            assertThrows(SocketException.class, () -> silent.getInputStream().read());
        }
    }
}
