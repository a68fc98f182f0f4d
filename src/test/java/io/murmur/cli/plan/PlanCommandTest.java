package io.murmur.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.server.http.FakeNodeView;
import io.murmur.server.http.FakePlans;
import io.murmur.server.http.ServerFixture;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.StatusJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Runs `murmur plan` against the HTTP server of a [FakePlans].
final class PlanCommandTest {

    private static final PlanDocument RUNNING = FakePlans.plan(
            null, new PlanDocument.Progress(List.of("join b"), 8, 6, 2, false, 1, 0, null, 2, List.of()));

    private final ServerFixture servers = new ServerFixture();
    private final FakePlans plans = new FakePlans();
    private String address = "";
    private String output = "";

    @BeforeEach
    void open() throws IOException {
        servers.plans(plans);
        address = "127.0.0.1:" + servers.open(new FakeNodeView(0));
    }

    @AfterEach
    void close() {
        servers.close();
    }

    private int run(String line) {
        StringWriter out = new StringWriter();
        int exitCode = new CommandLine(new PlanCommand(Map.of(), false))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(("--address " + address + " " + line).strip().split(" ", -1));
        output = out.toString();
        return exitCode;
    }

    @Test
    void sendsActionsAndIsReadOnlyWithoutAction() throws IOException {
        for (String line : List.of("", "watch", "join", "leave a b --lost", "zone a x&action=abort", "token")) {
            assertEquals(0, run(line), output);
        }
        assertEquals("hello\n", output);
        assertEquals(List.of("join []", "lose [a, b]", "zone [a, x&action=abort]"), plans.orders);
        assertEquals(0, run("--json"));
        assertEquals(plans.currentPlan(), StatusJson.readPlan(output.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void doesNotSendInvalidCommands() {
        for (String line :
                List.of("grow", "lose a", "leave", "commit now", "weight a", "replace a b c", "join --lost")) {
            assertEquals(2, run(line), line);
        }
        assertEquals(List.of(), plans.orders);
    }

    @Test
    void printsOnlyTheMessageOfARefusal() {
        plans.fails(new PlanRefused("a already holds data"));
        assertEquals(1, run("join a"));
        assertEquals("murmur: Not done: a already holds data.\n", output);
    }

    @Test
    void watchesCommittedPlanAndFailsIfPlanFails() {
        plans.shows(RUNNING, RUNNING, FakePlans.ended("It is done.", true));
        assertEquals(0, run("commit"));
        assertTrue(output.startsWith("[#####---------------] 2 of 8 moves\n"), output);
        assertTrue(output.endsWith("It is done. Nothing is planned.\n"), output);

        plans.shows(RUNNING, FakePlans.ended("It was aborted.", false));
        assertEquals(1, run("watch"));
        assertEquals(0, run(""), "only who has watched it is told by the exit code");

        plans.shows(RUNNING);
        assertEquals(0, run("commit --no-watch"));
        assertTrue(output.contains("Running: join b"), output);
    }
}
