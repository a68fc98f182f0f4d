package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.ConfiguredUser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which users may see which page when the default user needs a password.
///
/// The tests share their users, because hashing the passwords is slow.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HttpAccessTest {

    private final HttpClient client = HttpClient.newHttpClient();
    private final ServerFixture servers = new ServerFixture(
            new ConfiguredUser("default", List.of("off")),
            new ConfiguredUser("metrics", List.of("on", ">a:b", "+info")),
            new ConfiguredUser("reader", List.of("on", ">sesame", "~app:*", "+@read", "+cluster|info")),
            new ConfiguredUser("admin", List.of("on", ">sésame", "allkeys", "+@all")),
            new ConfiguredUser("gone", List.of("off", ">sesame", "allkeys", "+@all")));
    private int port;

    @BeforeEach
    void open() throws IOException {
        port = servers.open(new FakeNodeView(0));
    }

    @AfterAll
    void close() {
        client.close();
        servers.close();
    }

    private HttpResponse<String> get(String path, String authorization) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "metrics:a:b,   /metrics,               200",
        "metrics:a:b,   /status,                403",
        "metrics:a:b,   /explain?key=app:1,     403",
        "reader:sesame, /status,                200",
        "reader:sesame, /metrics,               403",
        "reader:sesame, /explain?key=app:1,     503",
        "reader:sesame, /explain?key=other,     403",
        "reader:sesame, /explain?keyhex=ff,     403",
        "reader:sesame, /explain,               400",
        "reader:sesame, /verify,                403",
        "reader:sesame, /recover,               403",
        "reader:sesame, /transactions,          200",
        "metrics:a:b,   /transactions,          403",
        "reader:sesame, /,                      200",
        "metrics:a:b,   /,                      403",
        "reader:sesame, /overview,              200",
        "metrics:a:b,   /overview,              403",
        "metrics:a:b,   /overview?history=true, 403",
        "reader:sesame, /overview?history=all,  400",
        "reader:sesame, /regions,               200",
        "metrics:a:b,   /regions,               403",
        "reader:sesame, /regions/facts,         200",
        "metrics:a:b,   /regions/facts,         403",
        "reader:sesame, /keys,                  200",
        "metrics:a:b,   /keys,                  403",
        "reader:sesame, /keys?cursor=15-ff,     200",
        "reader:sesame, /keys?cursor=16-0,      400",
        "reader:sesame, /keys?cursor=1,         400",
        "reader:sesame, /keys?database=16,      400",
        "reader:sesame, /commands,              403",
        "admin:sésame,  /commands,              200",
        "gone:sesame,   /dashboard/main.js,     401",
        "admin:sésame,  /verify,                503",
        "admin:sésame,  /recover,               503",
        "admin:sésame,  /nothing,               404",
    })
    void grantsPagesAccordingToCommandPermissions(String login, String path, int status) throws Exception {
        assertEquals(status, get(path, basic(login)).statusCode());
    }

    @ParameterizedTest
    @CsvSource({"reader:wrong", "nobody:sesame", "gone:sesame", "default:sesame", "reader", "''"})
    void refusesWrongPasswords(String login) throws Exception {
        HttpResponse<String> response = get("/status", basic(login));
        assertEquals(401, response.statusCode());
        assertFalse(response.body().contains("sesame"), response::body);
    }

    @Test
    void requiresLoginWhereDefaultUserLacksPermission() throws Exception {
        try (ServerFixture limited = new ServerFixture(
                new ConfiguredUser("default", List.of("on", "nopass", "+info")),
                new ConfiguredUser("ops", List.of("on", ">sesame", "+cluster")))) {
            port = limited.open(new FakeNodeView(0));
            assertEquals(200, get("/metrics", "").statusCode());
            assertEquals(401, get("/status", "").statusCode());
            assertEquals(200, get("/status", basic("ops:sesame")).statusCode());
        }
    }

    /// The administrator passes the permission check, and the request then fails at the check of the cluster id.
    @ParameterizedTest
    @CsvSource({"reader:sesame, 403", "admin:sésame, 400"})
    void letsOnlyAdministratorsResolveTransactions(String login, int status) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/transactions?resolve=b"))
                .header("Authorization", basic(login))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        assertEquals(status, client.send(request, BodyHandlers.ofString()).statusCode());
    }

    @Test
    void requiresPasswordExceptForHealthChecks() throws Exception {
        assertEquals(200, get("/health/live", "").statusCode());
        for (String path : List.of("/status", "/metrics", "/recover", "/transactions", "/nothing")) {
            HttpResponse<String> response = get(path, "");
            assertEquals(401, response.statusCode(), path);
            assertTrue(
                    response.headers().firstValue("www-authenticate").orElse("").startsWith("Basic realm="));
        }
        assertEquals(401, get("/status", "Bearer sesame").statusCode());
        assertEquals(401, get("/status", "Basic *").statusCode());
    }
}
