package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.plan.PlanRefused;
import io.murmur.server.http.status.StatusJson;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.junit.jupiter.api.Test;

/// Tests `/plan`. Requests are passed directly to the page, so that they can appear to come from another machine.
final class PlanPageTest {

    private static final String ORDER = "/plan?cluster=" + FakePlans.CLUSTER + "&action=";
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();
    private static final InetAddress ELSEWHERE = InetAddress.ofLiteral("2001:db8::7");

    private final FakePlans plans = new FakePlans();
    private final PlanPage page = new PlanPage(() -> plans);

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
                "503 This node belongs to no cluster yet", answer(new PlanPage(() -> null), HttpRequest.GET("/plan")));
    }

    @Test
    void distinguishesRefusalFromInternalError() {
        plans.fails(new PlanRefused("no plan is running"));
        assertEquals("409 Not done: no plan is running.", answer(HttpRequest.POST(ORDER + "pause"), HERE));
        plans.fails(new IllegalStateException("broken for a test"));
        assertThrows(CompletionException.class, () -> answer(HttpRequest.POST(ORDER + "pause"), HERE));
    }
}
