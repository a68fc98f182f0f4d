package io.murmur.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.TestCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads zones from a mock of the Kubernetes API.
final class KubernetesZonesTest {

    private static final Map<String, String> OBJECTS = Map.of(
            "/api/v1/namespaces/prod/pods/murmur-0", "{\"spec\":{\"nodeName\":\"east-1\"}}",
            "/api/v1/namespaces/prod/pods/pending", "{\"spec\":{}}",
            "/api/v1/namespaces/prod/pods/astray", "{\"spec\":{\"nodeName\":\"plain\"}}",
            "/api/v1/nodes/east-1", "{\"metadata\":{\"labels\":{\"topology.kubernetes.io/zone\":\"eu-1a\"}}}",
            "/api/v1/nodes/plain", "{\"metadata\":{}}");

    private static void respond(HttpExchange exchange) throws IOException {
        String object = OBJECTS.get(exchange.getRequestURI().getPath());
        boolean isAllowed = "Bearer valid".equals(exchange.getRequestHeaders().getFirst("Authorization"));
        int statusIfAllowed = object == null ? 404 : 200;
        byte[] body = (isAllowed && object != null ? object : "{}").getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(isAllowed ? statusIfAllowed : 403, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static String failureOf(KubernetesZones zones, String pod) {
        return String.valueOf(
                assertThrows(CommandFailed.class, () -> zones.zoneOf(pod)).getMessage());
    }

    @Test
    void readsTheZoneOfThePodsMachineWithTheCurrentToken(@TempDir Path account) throws Exception {
        TestCertificates certificates = new TestCertificates(account);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(
                Certificates.read(certificates.issue("api", "127.0.0.1")).context()));
        server.createContext("/", KubernetesZonesTest::respond);
        server.start();
        try {
            Files.copy(certificates.authorities(), account.resolve("ca.crt"));
            Files.writeString(account.resolve("namespace"), "prod");
            String port = "" + server.getAddress().getPort();
            KubernetesZones zones = KubernetesZones.of(
                    Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "KUBERNETES_SERVICE_PORT", port), account);

            Files.writeString(account.resolve("token"), "two\nlines");
            assertFalse(failureOf(zones, "murmur-0").contains("lines"));
            Files.writeString(account.resolve("token"), "expired");
            assertTrue(failureOf(zones, "murmur-0").contains("HTTP 403; the service account needs"));
            Files.writeString(account.resolve("token"), "valid\n");
            assertEquals("eu-1a", zones.zoneOf("murmur-0"));
            assertNull(zones.zoneOf("pending"));
            assertNull(zones.zoneOf("deleted"));
            assertTrue(failureOf(zones, "astray").contains("its machine plain has no label"));
        } finally {
            server.stop(0);
        }
    }
}
