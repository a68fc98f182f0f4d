package io.murmur.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.ConfiguredUser;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.server.http.FakeNodeView;
import io.murmur.server.http.FakePlans;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.ServerFixture;
import io.murmur.server.http.status.PlanDocument;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Runs `murmur plan apply` against the HTTP server of a [FakePlans]. The file sets `sloppy = on`.
final class ApplyRunTest {

    private static final String CHANGE = "namespace default sloppy=on";
    private static final PlanDocument DIFFERENT = plan(7, "off", null, true);
    private static final PlanDocument RUNNING =
            plan(8, "off", new PlanDocument.Progress(List.of(CHANGE), 0, 0, 0, false, 1, 0, null, 1, List.of()), true);

    private final ServerFixture servers = new ServerFixture();
    private final FakeNodeView view = new FakeNodeView(0);
    private final FakePlans plans = new FakePlans();

    @TempDir
    private Path folder = Path.of("");

    private String address = "";

    private static PlanDocument plan(
            long epoch, String sloppy, PlanDocument.@Nullable Progress running, boolean succeeded) {
        return new PlanDocument(
                1,
                new FakePlans().clusterId(),
                epoch,
                true,
                1,
                List.of(new PlanDocument.Node("a", "a:1", "", 100, "active", true, true, 16, 16)),
                null,
                running,
                succeeded ? "It is done." : "It was aborted.",
                succeeded,
                List.of(),
                "default{write-owners=1,read-owners=1,conflict=siblings,durability=fsync,sloppy=" + sloppy + "}",
                null,
                null);
    }

    @BeforeEach
    void open() throws IOException {
        servers.plans(plans);
        address = "127.0.0.1:" + servers.open(view);
        Files.writeString(folder.resolve("murmur.conf"), """
            murmur {
              node { name = a, data = data }
              cluster { nodes = ["a=127.0.0.1:7355"], replicas = 1, partitions = %d }
              namespaces.default.sloppy = on
            }
            """.formatted(
                        Objects.requireNonNull(view.status().cluster()).partitions()));
    }

    @AfterEach
    void close() {
        servers.close();
    }

    private void assertEnds(int exitCode, String part, String options) {
        StringWriter out = new StringWriter();
        String line = "--address " + address + " apply " + folder.resolve("murmur.conf") + " " + options;
        int actual = new CommandLine(new PlanCommand(Map.of(), false))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(line.strip().split(" ", -1));
        assertEquals(exitCode, actual, out.toString());
        assertTrue(out.toString().contains(part), out.toString());
    }

    @Test
    void startsEachPlanOnceAndCanBeRepeatedAfterATimeout() {
        plans.shows(DIFFERENT, RUNNING);
        assertEnds(1, "A running plan continues", "--wait 0s");
        plans.shows(RUNNING, plan(9, "on", null, true));
        assertEnds(0, "The cluster matches the configuration.", "");
        assertEquals(List.of("apply [" + CHANGE + "]"), plans.orders);

        plans.shows(DIFFERENT, RUNNING, plan(9, "off", null, false));
        assertEnds(1, "It was aborted.", "--wait 10m");
        assertEquals(2, plans.orders.size());

        plans.shows(DIFFERENT);
        plans.fails(new PlanRefused("no steward answers"));
        assertEnds(1, "no steward answers.\nThese changes remain:\n    murmur plan " + CHANGE, "");
    }

    @Test
    void changesNothingInChecksOrWithInvalidOptions() {
        plans.shows(DIFFERENT);
        assertEnds(1, "murmur plan " + CHANGE + "\n    murmur plan commit", "--check");
        assertEnds(0, "After the rollout: " + CHANGE + " (was sloppy=off)", "--before-rollout");
        assertEnds(1, "not members yet: b", "--nodes a,b");
        assertEnds(1, "--nodes names 1", "--nodes a --replicas 3 --allow-down");
        assertEnds(2, "different node names", "--nodes a,a");
        assertEnds(2, "the name of a zone", "--zone a=x/y");
        assertEnds(2, "is not a time", "--wait soon");
        assertEnds(2, "KUBERNETES_SERVICE_HOST", "--zones-from-kubernetes --service-account " + folder);

        view.become(NodeView.State.FORMING, "waits for b");
        assertEnds(1, "a is not ready (waits for b)\nTo roll out without a check", "--before-rollout");
        assertEnds(0, "nothing was checked", "--before-rollout --allow-down --wait 10m");
        assertEquals(List.of(), plans.orders);
    }

    @Test
    void doesNotTakeARefusedLoginForAnOutage() throws IOException {
        try (ServerFixture closed = new ServerFixture(new ConfiguredUser("default", List.of("off")))) {
            address = "127.0.0.1:" + closed.open(view);
            assertEnds(1, "HTTP 401", "--before-rollout --allow-down");
        }
    }
}
