package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.ConfiguredUser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests that web pages of other sites cannot use a node, while programs can use it under any host name.
final class BrowserGuardTest {

    private static final String BROWSER = "User-Agent: Mozilla/5.0 (X11; Linux x86_64) Gecko/20100101 Firefox/140.0";
    private static final String FOREIGN = "other.example:7380";
    private static final String OWN = "127.0.0.1:7380";
    private static final String OTHER_SITE = "pages of other sites";
    private static final String SETTING = "murmur.http.browser-hosts";

    private int port;

    private ServerFixture start(String... rulesOfDefault) throws IOException {
        ServerFixture servers = rulesOfDefault.length == 0
                ? new ServerFixture()
                : new ServerFixture(new ConfiguredUser("default", List.of(rulesOfDefault)));
        var settings = new HttpServerSettings("127.0.0.1", 0, 16, 30_000, List.of("DB.example"));
        port = servers.open(new FakeNodeView(0), settings).port();
        return servers;
    }

    private String send(String line, String host, String... headers) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String request = line + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n"
                    + String.join("\r\n", headers) + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void assertServed(String reply) {
        assertEquals("HTTP/1.1 200 OK", reply.lines().findFirst().orElseThrow(), reply);
    }

    private static void assertRefused(String reason, String reply) {
        assertTrue(reply.startsWith("HTTP/1.1 403") && reply.contains(reason), reply);
    }

    @Test
    void browsersReadUnprotectedNodeOnlyUnderKnownHostNames() throws IOException {
        try (var _ = start()) {
            for (String path : List.of("/", "/status", "/metrics", "/commands", "/keys", "/explain?key=a")) {
                assertRefused(SETTING, send("GET " + path, FOREIGN, BROWSER));
            }
            for (String sign :
                    List.of("Accept-Language: *", "Accept-Language:", "Priority: u=4", "Sec-Fetch-Site: same-origin")) {
                assertRefused(SETTING, send("GET /status", FOREIGN, "User-Agent: node", sign));
            }
            for (String host : List.of("127.0.0.1.other.example", "localhost.other.example", "a.db.example")) {
                assertRefused(SETTING, send("GET /status", host, BROWSER));
            }
            for (String host : List.of(OWN, "[::1]:7380", "LocalHost:9", "db.example")) {
                assertServed(send("GET /status", host, BROWSER));
            }
        }
    }

    @Test
    void programsMayUseAnyHostName() throws IOException {
        try (var _ = start()) {
            for (String agent : List.of(
                    "curl/8.5.0",
                    "Prometheus/3.5.0",
                    "Java-http-client/25",
                    "Mozilla/5.0 (Windows NT 10.0; en-US) PowerShell/7.5.0",
                    "Mozilla/5.0 (compatible; Monitor/2.0)")) {
                assertServed(send("GET /metrics", FOREIGN, "User-Agent: " + agent));
                assertFalse(send("POST /plan", FOREIGN, "User-Agent: " + agent).startsWith("HTTP/1.1 403"));
            }
            assertServed(send("GET /status", FOREIGN, "Accept-Language: *", "Sec-Fetch-Mode: cors"));
            assertServed(send("GET /health/live", FOREIGN, BROWSER));
        }
    }

    @Test
    void foreignPagesCanOnlyLinkToTheNode() throws IOException {
        try (var _ = start()) {
            for (String path : List.of("/plan", "/recover", "/databases", "/transactions")) {
                assertRefused(SETTING, send("POST " + path, FOREIGN, "Origin: http://" + FOREIGN));
                for (String origin : List.of("http://" + FOREIGN, "http://127.0.0.1:8080", "null", "?")) {
                    assertRefused(OTHER_SITE, send("POST " + path, OWN, "Origin: " + origin));
                }
                assertFalse(send("POST " + path, OWN, "Origin: http://" + OWN).startsWith("HTTP/1.1 403"));
            }
            assertRefused(OTHER_SITE, send("GET /verify", OWN, "Sec-Fetch-Site: cross-site", "Sec-Fetch-Dest: image"));
            assertServed(send("GET /", OWN, "Sec-Fetch-Site: cross-site", "Sec-Fetch-Dest: document"));
            // The dashboard loads its modules like this through a proxy that replaces Host.
            assertServed(send("GET /dashboard/node.js", OWN, "Origin: https://proxy.example", BROWSER));
        }
    }

    @Test
    void passwordAllowsAnyHostNameButNoCrossSitePost() throws IOException {
        String login = "Authorization: Basic "
                + Base64.getEncoder().encodeToString("default:secret".getBytes(StandardCharsets.UTF_8));
        try (var _ = start("on", ">secret", "allkeys", "+@all")) {
            assertTrue(send("GET /status", FOREIGN, BROWSER).startsWith("HTTP/1.1 401"));
            assertServed(send("GET /status", FOREIGN, BROWSER, login));
            assertRefused(OTHER_SITE, send("POST /plan", OWN, "Origin: http://" + FOREIGN, login));
        }
    }

    @Test
    void restrictedUserWithoutPasswordIsProtectedToo() throws IOException {
        try (var _ = start("on", "nopass", "-@all", "+cluster")) {
            assertRefused(SETTING, send("GET /status", FOREIGN, BROWSER));
        }
    }
}
