package io.murmur.server.redis;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.TlsMode;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which clients a TLS port accepts, and that rejected clients do not affect other connections.
final class ClientEncryptionTest {

    @TempDir
    private Path folder = Path.of("");

    private static void assertRefused(RawClient client) throws IOException {
        try (client) {
            assertThrows(IOException.class, () -> client.ask("PING"));
        }
    }

    @Test
    void servesPlainAndTlsClientsOnOnePort() throws IOException {
        try (TlsServer server = new TlsServer(folder, TlsMode.OPTIONAL, TlsMode.OFF);
                RawClient plain = server.fixture().connect();
                RawClient encrypted = server.connect()) {
            assertEquals("OK", plain.ask("SET", "k", "v"));
            assertEquals("\"v\"", encrypted.ask("GET", "k"));
            assertEquals(
                    "TLSv1.3", ((SSLSocket) encrypted.socket()).getSession().getProtocol());
            assertEquals(0, server.refused());
        }
    }

    @Test
    void refusesPlainClientWhereTlsIsRequired() throws IOException {
        try (TlsServer server = new TlsServer(folder, TlsMode.REQUIRED, TlsMode.OFF);
                RawClient neighbour = server.connect();
                RawClient plain = server.fixture().connect()) {
            assertEquals("PONG", neighbour.ask("PING"));
            plain.send(RawClient.command(List.of("AUTH", "secret")));
            // The server sends only a short TLS alert, which is not a RESP reply.
            assertTrue(plain.socket().getInputStream().readAllBytes().length < 10);
            assertEquals(1, server.refused());
            assertEquals("PONG", neighbour.ask("PING"));
        }
    }

    @Test
    void requiresClientCertificate() throws IOException {
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
        try (TlsServer server = new TlsServer(folder, TlsMode.REQUIRED, TlsMode.REQUIRED);
                RawClient alice = server.connect(server.files().issue("alice"))) {
            assertEquals("PONG", alice.ask("PING"));
            assertRefused(server.connect());
            assertRefused(server.connect(new TestCertificates(elsewhere).issue("alice")));
            await("both to be counted", () -> server.refused() == 2);
            assertEquals("PONG", alice.ask("PING"));
        }
    }

    @Test
    void optionalClientCertificateMayBeMissingButNotInvalid() throws IOException {
        try (TlsServer server = new TlsServer(folder, TlsMode.REQUIRED, TlsMode.OPTIONAL);
                RawClient without = server.connect()) {
            assertEquals("PONG", without.ask("PING"));
            assertRefused(server.connect(server.files().expired("alice")));
            await("the one that has expired to be counted", () -> server.refused() == 1);
        }
    }

    @Test
    void survivesGarbage() throws IOException {
        try (TlsServer server = new TlsServer(folder, TlsMode.OPTIONAL, TlsMode.OFF);
                RawClient neighbour = server.connect()) {
            assertEquals("PONG", neighbour.ask("PING"));
            for (int seed = 0; seed < 20; seed++) {
                byte[] noise = new byte[300];
                new Random(seed).nextBytes(noise);
                noise[0] = 0x16;
                noise[1] = 3;
                noise[2] = 3;
                noise[3] = 0;
                try (RawClient client = server.fixture().connect()) {
                    client.socket().getOutputStream().write(noise);
                    client.socket().getInputStream().readAllBytes();
                }
            }
            await("all to be counted", () -> server.refused() == 20);
            assertEquals("PONG", neighbour.ask("PING"));
            await("the others to be gone", () -> server.fixture().server(0).connections() == 1);
        }
    }

    @Test
    void presentsReloadedCertificateToNewConnections() throws Exception {
        try (TlsServer server = new TlsServer(folder, TlsMode.REQUIRED, TlsMode.OFF);
                RawClient before = server.connect()) {
            assertEquals("PONG", before.ask("PING"));
            server.files().issue("server", "localhost", "127.0.0.1");
            server.certificates().refresh(Instant.now());
            try (RawClient after = server.connect()) {
                assertEquals("PONG", after.ask("PING"));
                assertNotEquals(serial(before), serial(after));
            }
            assertEquals("PONG", before.ask("PING"));
        }
    }

    private static BigInteger serial(RawClient client) throws IOException {
        SSLSession session = ((SSLSocket) client.socket()).getSession();
        return ((X509Certificate) session.getPeerCertificates()[0]).getSerialNumber();
    }
}
