package io.murmur.cli.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.machine.trace.Activity;
import io.murmur.server.http.FakeNodeView;
import io.murmur.server.http.HttpServer;
import io.murmur.server.http.HttpServerSettings;
import io.murmur.server.http.ServerFixture;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs `murmur regions` against the HTTP servers of three [FakeNodeView]s.
final class RegionsCommandTest {

    @AutoClose
    private final ServerFixture servers = new ServerFixture();

    private final List<FakeNodeView> views = new ArrayList<>();
    private final List<HttpServer> opened = new ArrayList<>();
    private String output = "";

    @BeforeEach
    void open() throws Exception {
        for (int node = 0; node < 3; node++) {
            views.add(new FakeNodeView(node));
            opened.add(servers.open(views.get(node), HttpServerSettings.loopback()));
        }
        for (FakeNodeView view : views) {
            view.spreadOverRegions("east\u001b[2J", 1_000);
            for (int node = 0; node < 3; node++) {
                view.see(node, true, 90_000, "up", addressOf(node));
            }
        }
        List<Activity.Median> medians = List.of(new Activity.Median("orders", true, 0.052, 120));
        views.get(2).have(new Activity(2, List.of(), List.of(), List.of(), medians));
    }

    private String addressOf(int node) {
        return "127.0.0.1:" + opened.get(node).port();
    }

    private int run(int sampleSeconds, String... options) {
        List<String> arguments =
                new ArrayList<>(List.of("--address", addressOf(0), "--sample-seconds=" + sampleSeconds));
        arguments.addAll(List.of(options));
        StringWriter out = new StringWriter();
        int exitCode = new CommandLine(new RegionsCommand(Map.of()))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(arguments.toArray(String[]::new));
        output = out.toString();
        return exitCode;
    }

    private void assertSays(String text) {
        assertTrue(output.replaceAll("\\s+", " ").contains(text), output);
    }

    @Test
    void showsLinksLeadersWaitsAndAdviceWithTheMeasurementsOfOtherNodes() {
        assertEquals(0, run(0), output);

        assertSays("ROUND TRIP ZONE a b c a east?[2J - 11 ms 73 ms");
        assertSays("orders (raft). Leader: a. Preferred: b, as chosen by the cluster.");
        assertSays("c 49 ms 73 ms 73 ms - 52 ms (120)");
        assertSays("locks (paxos). Proposer: b, as chosen by the cluster.");
        assertSays("KV.SESSION BEGIN LOCAL");
    }

    @Test
    void printsOneJsonDocument() throws Exception {
        assertEquals(0, run(1, "--json"), output);

        JsonNode document = new JsonMapper().readTree(output);
        assertEquals(1, document.path("format").asInt());
        assertEquals("[]", document.path("silent").toString());
        assertEquals(
                "{\"node\":\"c\",\"lowerBoundSeconds\":0.049,\"expectedReadSeconds\":0.073,"
                        + "\"expectedWriteSeconds\":0.073,\"measuredWrite\":{\"medianSeconds\":0.052,\"samples\":120}}",
                document.at("/namespaces/1/waits/2").toString());
        assertEquals("handover", document.at("/namespaces/1/advice/0/kind").asString());
    }

    @Test
    void isBriefInOneDataCentre() {
        views.forEach(view -> view.spreadOverRegions("", 10));

        assertEquals(0, run(0), output);
        assertSays("There is nothing to gain: the longest round trip between nodes takes 0.7 ms.");
        assertFalse(output.contains("orders"), output);
    }

    @Test
    void reportsWhatTheOtherNodesKnowIfANodeIsSilent() {
        servers.stop(opened.get(2));
        views.getFirst().agreeOnNothing();

        assertEquals(1, run(0), output);
        assertSays("c did not report: no node responds at " + addressOf(2));
        assertSays("a did not report: " + addressOf(0) + " answers HTTP 503");
        assertSays("c 49 ms 73 ms 73 ms ? ?");
    }

    @Test
    void doesNotCountANodeTwice() {
        views.getFirst().see(1, true, 90_000, "up", addressOf(2));

        assertEquals(1, run(0), output);
        assertSays("b did not report: another node responds at " + addressOf(2));
    }

    @Test
    void failsIfNoNodeHasFacts() {
        views.forEach(FakeNodeView::agreeOnNothing);

        assertEquals(1, run(0), output);
        assertSays("This node belongs to no cluster yet");
    }

    @Test
    void rejectsASampleTimeOutOfRange() {
        assertEquals(2, run(31), output);
        assertSays("it must be from 0 to 30");
        assertEquals(2, run(-1), output);
    }
}
