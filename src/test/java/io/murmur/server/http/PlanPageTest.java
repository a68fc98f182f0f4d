package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.ConfiguredUser;
import io.murmur.access.TestUsers;
import io.murmur.access.Users;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.server.http.status.StatusJson;
import io.murmur.testing.AuditLines;
import io.murmur.transport.tls.TlsMode;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;

/// Tests `/plan`. Requests are passed directly to the page, so that they can appear to come from another machine.
final class PlanPageTest {

    private static final String ORDER = "/plan?cluster=" + FakePlans.CLUSTER + "&action=";
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();
    private static final InetAddress ELSEWHERE = InetAddress.ofLiteral("2001:db8::7");

    private final FakePlans plans = new FakePlans();
    private final PlanPage page = new PlanPage(() -> plans, false);

    /// Returns the status code and the body of the response.
    private static String answer(PlanPage page, HttpRequest request) {
        HttpResponse response = page.handle(request).toCompletableFuture().join();
        return response.status().intValue() + " "
                + ((HttpEntity.Strict) response.entity()).getData().utf8String().strip();
    }

    private String answer(HttpRequest request, InetAddress from) {
        return answer(page, request.addAttribute(AttributeKeys.remoteAddress, RemoteAddress.create(from)));
    }

    private void assertRefused(String beginning, String answer) {
        assertTrue(answer.startsWith(beginning), answer);
        assertEquals(List.of(), plans.orders);
    }

    @Test
    void getShowsPlanToAnyHostAndChangesNothing() throws IOException {
        String answer = answer(HttpRequest.GET(ORDER + "commit"), ELSEWHERE);
        assertRefused("200 ", answer);
        assertEquals(
                plans.currentPlan(), StatusJson.readPlan(answer.substring(4).getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void forwardsActionArgumentsInOrder() {
        assertTrue(answer(HttpRequest.POST(ORDER + "namespace&word=r&word=protocol%3Draft"), HERE)
                .startsWith("200 {"));
        assertEquals("200 hello", answer(HttpRequest.POST(ORDER + "token"), HERE));
        assertEquals(List.of("namespace [r, protocol=raft]"), plans.orders);
    }

    @Test
    void acceptsActionsAndTokenRequestsOnlyFromLocalMachine() {
        for (String action : List.of("commit", "token")) {
            assertRefused(
                    "403 A cluster is changed only from the machine of a node",
                    answer(HttpRequest.POST(ORDER + action), ELSEWHERE));
            assertRefused("403 ", answer(page, HttpRequest.POST(ORDER + action)));
        }
    }

    @Test
    void refusesBadRequests() {
        assertRefused("400 The parameter cluster", answer(HttpRequest.POST("/plan?action=token"), HERE));
        assertRefused("400 The parameter cluster", answer(HttpRequest.POST("/plan?cluster=other&action=commit"), HERE));
        assertRefused("400 The parameter word", answer(HttpRequest.POST(ORDER + "leave&word=a%0Ab"), HERE));
        assertRefused("405 Use GET", answer(HttpRequest.DELETE(ORDER + "commit"), HERE));
        assertRefused(
                "503 This node belongs to no cluster yet",
                answer(new PlanPage(() -> null, false), HttpRequest.GET("/plan")));
    }

    @Test
    void distinguishesRefusalFromInternalError() {
        plans.fails(new PlanRefused("no plan is running"));
        assertEquals("409 Not done: no plan is running.", answer(HttpRequest.POST(ORDER + "pause"), HERE));
        plans.fails(new IllegalStateException("broken for a test"));
        assertThrows(CompletionException.class, () -> answer(HttpRequest.POST(ORDER + "pause"), HERE));
    }

    /// Returns the status of an action that comes from another machine, and passes the check of its login.
    private int remoteStatus(boolean isAllowed, String login, String... rulesOfDefault) throws IOException {
        return remoteStatusOf("commit", isAllowed, login, rulesOfDefault);
    }

    private int remoteStatusOf(String action, boolean isAllowed, String login, String... rulesOfDefault)
            throws IOException {
        Users users = TestUsers.of(List.of(
                new ConfiguredUser("default", List.of(rulesOfDefault)),
                new ConfiguredUser("hook", List.of("on", ">sesame", "+shutdown")),
                new ConfiguredUser("reader", List.of("on", ">sesame", "+cluster|info")),
                new ConfiguredUser("anyone", List.of("on", "nopass", "+shutdown"))));
        HttpRequest request = HttpRequest.POST(ORDER + action)
                .addAttribute(AttributeKeys.remoteAddress, RemoteAddress.create(ELSEWHERE));
        String credentials = Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
        return new HttpAccess(users, new FakeNodeView(0), new BrowserGuard(List.of()))
                .handle(
                        login.isEmpty()
                                ? request
                                : request.addHeader(RawHeader.create("Authorization", "Basic " + credentials)),
                        new PlanPage(() -> plans, isAllowed)::handle)
                .toCompletableFuture()
                .join()
                .status()
                .intValue();
    }

    @Test
    void auditsTheUserAndTheOutcomeOfAnAction() throws IOException {
        try (var audit = new AuditLines()) {
            assertEquals(403, remoteStatus(false, "hook:sesame", "off"));
            assertEquals(200, remoteStatus(true, "hook:sesame", "off"));
            plans.fails(new PlanRefused("there is no plan"));
            assertEquals(409, remoteStatus(true, "hook:sesame", "off"));
            for (String address : List.of("redis://link:p@ss@west:7378", "link:pass@west:7378")) {
                assertEquals(409, remoteStatusOf("link&word=west&word=" + address, true, "hook:sesame", "off"));
            }
            String prefix = "'hook' at " + ELSEWHERE.getHostAddress() + ":";
            assertEquals(
                    List.of(
                            "'plan commit'",
                            "'not done: plan commit'",
                            "'not done: plan link west redis://...@west:7378'",
                            "'not done: plan link west ...@west:7378'"),
                    audit.all().stream()
                            .filter(line -> line.startsWith(prefix))
                            .map(line -> line.substring(line.indexOf(": '") + 2))
                            .toList());
        }
    }

    @Test
    void doesNotLogAPasswordThatWasTypedAsTheUser() throws IOException {
        try (var audit = new AuditLines()) {
            assertEquals(401, remoteStatus(true, "cedar-finch:hook", "off"));
            String log = String.join("\n", audit.all());
            assertTrue(log.contains("Refused '(unknown user)' at " + ELSEWHERE.getHostAddress()), log);
            assertFalse(log.contains("cedar-finch"), log);
        }
    }

    @Test
    void acceptsRemoteActionsOnlyWithTheSettingAPasswordAndThePermission() throws IOException {
        assertEquals(403, remoteStatus(false, "hook:sesame", "off"));
        assertEquals(401, remoteStatus(true, "hook:wrong", "off"));
        assertEquals(403, remoteStatus(true, "reader:sesame", "off"));
        assertEquals(403, remoteStatus(true, "anyone:anything", "off"));
        assertEquals(403, remoteStatus(true, "", "on", "nopass", "+shutdown"));
        assertEquals(403, remoteStatus(true, "default:anything", "on", "nopass", "allkeys", "allchannels", "+@all"));
        assertEquals(List.of(), plans.orders);
        assertEquals(200, remoteStatus(true, "hook:sesame", "off"));
    }

    @Test
    void remoteActionsNeedRequiredTls() {
        var settings = new HttpServerSettings("127.0.0.1", 0, 1, 1_000, List.of(), true);
        for (TlsMode tls : TlsMode.values()) {
            assertEquals(tls == TlsMode.REQUIRED, settings.allowsRemotePlansWith(tls));
            assertFalse(HttpServerSettings.loopback().allowsRemotePlansWith(tls));
        }
    }
}
