package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.load.LoadCluster;
import io.murmur.cluster.namespace.FakeCapacities;
import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.audit.KeyReport;
import io.murmur.leaderless.outage.ConflictOutcome;
import io.murmur.leaderless.outage.ConflictingKey;
import io.murmur.leaderless.outage.Outage;
import io.murmur.leaderless.outage.OutageHistory;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.machine.trace.Activity;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.FailureDetection;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.SelfRepair;
import io.murmur.server.http.status.Sizes;
import io.murmur.testing.Full;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Tests the dashboard in a real browser, against a node whose state the test sets.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Full
final class DashboardTest {

    private static final String MARKUP = "<script>alert(1)</script><img src=x onerror=alert(1)>";
    private static final Activity.Delay DELAY = new Activity.Delay(0.120, 0.020, 0.060);

    /// Lists the elements that are wider than their box. The matrix of links grows with the cluster, so it may scroll.
    private static final String CUT_OFF = "[...document.querySelectorAll('html, .scroll:not(.matrix)')]"
            + ".filter(box => box.scrollWidth > box.clientWidth).map(box => box.tagName + ' ' + box.className).join()";

    /// Counts the elements in the color of failures, apart from legends.
    private static final String FAILING_COUNT = "document.querySelectorAll('main .failing:not(.legend *)').length";

    @AutoClose
    private final ServerFixture servers = new ServerFixture();

    @AutoClose
    private @Nullable Browser started;

    private FakeNodeView view = new FakeNodeView(0);

    @BeforeAll
    void startBrowser() throws Exception {
        started = new Browser();
    }

    private Browser browser() {
        return Objects.requireNonNull(started);
    }

    @BeforeEach
    void startHealthy() throws Exception {
        browser().resize(1_360, 800);
        view = new FakeNodeView(0);
        view.know(FakeNodeView.ledKey(Key.of("orders:" + MARKUP), ComparedReplicas.State.COMPARED));
        for (int node = 0; node < FakeNodeView.NAMES.size(); node++) {
            view.hear(
                    node,
                    new NodeStatus.GossipReport(
                            1, 1_234, 0, 5L << 30, 7, 1, "", Map.of("a", 0.011, "b", 0.049, "c", 0.073)));
            view.see(node, true, 90_000, "up", "127.0.0.1:1");
        }
    }

    @AfterEach
    void hasNoErrorsAndNoForeignElements() throws Exception {
        assertEquals(List.of(), browser().errors());
        assertEquals(
                0,
                browser()
                        .evaluate("document.querySelectorAll('main script, main img').length")
                        .asInt());
        browser().open("about:blank");
    }

    private HttpServer open(String hash) throws Exception {
        HttpServer server = servers.open(view, HttpServerSettings.loopback());
        browser().open("http://127.0.0.1:" + server.port() + "/" + hash);
        return server;
    }

    @Test
    void reportsMissingDataDuringPartitionAndAfterNodeStops() throws Exception {
        HttpServer server = open("");
        browser().awaitText("Healthy: the cluster can lose one node.", "3 of 3", "49.0 ms", "1,234", "No history");

        browser().evaluate("getSelection().selectAllChildren(document.querySelector('h1'))");
        view.see(1, false, 4_000, "up", "127.0.0.1:1");
        view.see(2, false, 4_000, "up", "127.0.0.1:1");
        browser().awaitText("Unavailable: a has too few replicas", "1 of 3", "no contact", "1 s ago, stale");

        servers.stop(server);
        browser().awaitText("No data from a.", "Try another node: b c", "1 of 3");
    }

    /// Returns the figures of a cluster in which `c` has been down for a minute, and `b` runs another build.
    private static NodeView.ClusterFigures figuresWithoutC(String commitOfB) {
        LoadCluster cluster = new LoadCluster(1);
        cluster.node("b").commit = commitOfB;
        cluster.run(600);
        cluster.node("c").stop();
        cluster.run(55);
        cluster.node("a").watch();
        cluster.run(5);
        return new NodeView.ClusterFigures(cluster.node("a").load(), Map.of("a", 15, "b", 15, "c", 15));
    }

    @Test
    void showsTheLoadOfAllNodesAndANodeThatIsDownAsUnknown() throws Exception {
        view.have(figuresWithoutC(MARKUP));
        view.have(new Backups(List.of("orders"), 7_500.0, null, null));
        view.see(2, false, 60_000, "up", "");
        view.selfRepair(new SelfRepair(
                "needs-operator", "c", MARKUP, new SelfRepair.Last("replace", "b", "replaced b", 90, null)));
        open("");

        browser()
                .awaitText(
                        "300\nat only 2 of 3 nodes",
                        "2 h 5 min\nago",
                        "no follower\nfor 1 change feed",
                        "Last rehearsal\nnone",
                        "0.1.0\n" + MARKUP + ", level 15\n\t200\t",
                        "1234567, level 15\n\t?\t?\t?",
                        "reads 300\nwrites 0\nerrors 0\nonly 2 of 3 nodes",
                        "a 100\nb 200\nc ?",
                        "Self-repair needs operator " + MARKUP + "\n1 min 30 s ago, it replaced b.",
                        "as a knows it");
        assertEquals(
                4,
                browser().evaluate("document.querySelectorAll('canvas').length").asInt());

        browser().click("a[href='#namespaces']");
        browser().awaitText("clients of a, b in the last seconds. No figures from c.", "orders\treads\t300\t");
    }

    @Test
    void showsAllColumnsOfTheNodesWhenANodeIsDown() throws Exception {
        view.have(figuresWithoutC("520e539+"));
        view.serveAt("murmur-production-0.murmur-production-headless.payments-europe.svc.cluster.local");
        for (int node = 0; node < FakeNodeView.NAMES.size(); node++) {
            view.see(node, node != 2, 3_599_000, "up", "127.0.0.1:1");
        }
        open("");
        browser().awaitText("for 59 min 59 s", "as a knows it");

        for (int width : List.of(375, 1_024, 1_360)) {
            browser().resize(width, 800);
            assertEquals("", browser().evaluate(CUT_OFF).asString(), "cut off at " + width + " pixels");
        }
    }

    @Test
    void showsLatencyBreakdownPerNamespace() throws Exception {
        view.have(new Activity(
                2,
                List.of(new Activity.Load("orders", true, 1_500, 0, DELAY, 0.750)),
                List.of(),
                List.of(),
                List.of()));
        open("#namespaces");

        browser().awaitText("orders\twrites\t1,500\t0\t200 ms\t750 ms", "No figures from b, c.", "paxos", "W=2 R=2");
        assertEquals(
                "network 60%,processing 10%,waiting 30%",
                browser()
                        .evaluate("[...document.querySelectorAll('.bar i')].map(i => i.className + ' ' +"
                                + " i.style.width).join()")
                        .asString());
    }

    @Test
    void showsSizesAndTheStateOfLimits() throws Exception {
        view.have(Sizes.of(FakeCapacities.exampleSummary(), 4_200));
        open("#namespaces");

        browser()
                .awaitText(
                        "Needs attention",
                        "namespace jobs is full and refuses writes",
                        "cache\t70,000\t90.0%\t10,000\t0\t101 MiB\t100 MiB\tevict",
                        "Size by database",
                        "a stores 4,200 tombstones.");
        assertEquals(
                "healthy 100%,failing 100%,warning 85%,healthy 98%",
                browser()
                        .evaluate("[...document.querySelectorAll('.bar i')].map(i => i.className + ' ' +"
                                + " i.style.width).join()")
                        .asString());
    }

    @Test
    void showsTheDistanceToTheLowerBoundAndWhatWouldHelp() throws Exception {
        view.spreadOverRegions(MARKUP, 1_000);
        view.have(new Activity(
                2, List.of(), List.of(), List.of(), List.of(new Activity.Median("orders", true, 0.013, 120))));
        open("#regions");

        browser()
                .awaitText(
                        "some clients wait longer than the lower bound in orders.",
                        "a\n" + MARKUP,
                        "Leader: a. Preferred: b",
                        "a\t11.0 ms\t11.0 ms\t11.0 ms\tno commands\t13.0 ms",
                        "c\t49.0 ms\t73.0 ms\t73.0 ms\tsee there",
                        "at c from 73 ms to 49 ms",
                        "KV.SESSION BEGIN LOCAL");
        assertEquals(
                0,
                browser()
                        .evaluate("document.querySelectorAll('main script, main img').length")
                        .asInt());

        view.see(1, false, 4_000, "up", "");
        browser().awaitText("Unavailable, as seen by a: b.", "last known", "a\t73.0 ms");

        view.spreadOverRegions("", 10);
        browser().awaitText("There is nothing to gain");
    }

    @Test
    void showsTheRingAndARunningPlan() throws Exception {
        FakePlans plans = new FakePlans();
        plans.shows(FakePlans.plan(
                null,
                new PlanDocument.Progress(List.of("add " + MARKUP), 8, 6, 1, false, 10, 2_048, 90.0, 2, List.of())));
        servers.plans(plans);
        view.see(2, false, 4_000, "up", "");
        open("#ring");

        browser().awaitText("2 of 8 moves done, 2.0 KiB/s, about 1 min 30 s left", "add " + MARKUP, "16 → 8");
        assertEquals(
                "c",
                browser()
                        .evaluate("[...new Set([...document.querySelectorAll('path.away')].map(p =>"
                                + " p.textContent[0]))].join()")
                        .asString());
    }

    @Test
    void showsAHotKeyAsTextAndExplainsIt() throws Exception {
        view.have(new Activity(
                2,
                List.of(),
                List.of(new Activity.HotKey(Key.of("orders:" + MARKUP), "orders", 300, 40)),
                List.of(new Activity.SlowCommand(
                        0, List.of("GET", MARKUP), MARKUP, DELAY, new Span(Stage.MAJORITY, FakeNodeView.id(1), 1))),
                List.of()));
        open("#commands");
        browser().awaitText("orders:" + MARKUP + "\torders\t300\t40", "GET " + MARKUP, "waiting for a majority at b");
        assertEquals(
                0,
                browser()
                        .evaluate("document.querySelectorAll('main script, main img').length")
                        .asInt());

        browser().evaluate("document.querySelector('td a').click()");
        browser().awaitText("Explain a key", "orders:" + MARKUP, "a leader", "entry 12");
    }

    @Test
    void showsBothVersionsOfAKeyAndTheErrorOfANode() throws Exception {
        open("#key?name=cart");
        browser().awaitText("Not done: it has too much to do.");

        StoredObject both = ExplainPageTest.object(writtenBy(0, "tea"), writtenBy(1, MARKUP));
        ReplicaClock clock = new ReplicaClock(3, 7, 0, 0, new PartitionClock());
        view.know(new KeyReport(
                Key.of("cart"),
                3,
                List.of(new KeyReport.Shown(FakeNodeView.id(0), both, clock, null)),
                List.of(FakeNodeView.id(2)),
                new TreeMap<>()));
        browser().evaluate("document.querySelector('button').click()");
        browser().awaitText("a/1", "b/1", "tea", MARKUP, "c\tno answer");
    }

    private static Sibling writtenBy(int node, String value) {
        return ExplainPageTest.sibling(
                new Dot(new ActorId(FakeNodeView.id(node), 1), 1), 1_000 + node, Value.of(value));
    }

    @Test
    void showsAnOutageWithItsConflicts() throws Exception {
        List<ConflictingKey> keys = List.of(new ConflictingKey(3, Key.of(MARKUP)));
        view.sawCuts(
                new OutageHistory(List.of(new Outage(
                        FakeNodeView.id(2),
                        false,
                        1_000,
                        61_000,
                        1_234,
                        56,
                        7_800,
                        62_500,
                        1,
                        keys,
                        1,
                        List.of(new ConflictingKey(3, Key.of("lock:7"))),
                        false))),
                ConflictOutcome.SEVERAL_VALUES_STAND);
        open("#outages");

        browser()
                .awaitText(
                        "1 min 0 s\t1,234\t56 keys, 7.6 KiB\tafter 1.5 s",
                        MARKUP,
                        "several values stand",
                        "Two clients may both have won",
                        "lock:7\tc");
    }

    @Test
    void showsSuspicionsAndAPlannedStop() throws Exception {
        view.see(2, false, 5_000, "none", "");
        view.setFailureDetection(new FailureDetection(
                List.of("b"), List.of("c"), List.of(new FailureDetection.Suspicion("a", "b", 5, false, true)), 0));
        open("");

        browser()
                .awaitText(
                        "Degraded: c stopped as planned",
                        "as planned, ",
                        "Suspicions",
                        "but it replies to other nodes");
        assertEquals(0, browser().evaluate(FAILING_COUNT).asInt());
    }

    @Test
    void showsAPlannedStopAsNoFailureInTheOtherViews() throws Exception {
        view.see(1, false, 5_000, "none", "");
        view.setFailureDetection(new FailureDetection(List.of("c"), List.of("b"), List.of(), 0));
        view.sawCuts(
                new OutageHistory(List.of(new Outage(
                        FakeNodeView.id(1),
                        false,
                        1_000,
                        Outage.NOT_YET,
                        0,
                        0,
                        0,
                        Outage.NOT_YET,
                        0,
                        List.of(),
                        0,
                        List.of(),
                        true))),
                ConflictOutcome.SEVERAL_VALUES_STAND);
        FakePlans plans = new FakePlans();
        plans.shows(FakePlans.plan(null, null));
        servers.plans(plans);

        open("#outages");
        browser().awaitText("b (planned stop)", "ongoing");
        assertEquals(0, browser().evaluate(FAILING_COUNT).asInt());
        browser().click("a[href='#ring']");
        browser().awaitText("b\tstopped");
        assertEquals(0, browser().evaluate(FAILING_COUNT).asInt());
    }

    @Test
    void listsKeysPageByPageAndExplainsOne() throws Exception {
        var second = new KeyListing.Position(3, -1);
        view.listKeysWith((_, pattern, from) -> CompletableFuture.completedFuture(
                !pattern.equals("*")
                        ? new KeyListing.Unavailable(pattern.length())
                        : from.equals(second)
                                ? new KeyListing.Page(List.of(Key.of("cart")), 1, null)
                                : new KeyListing.Page(List.of(Key.of("orders:" + MARKUP)), 5, second)));
        open("#key");
        browser().awaitText("orders:" + MARKUP + "\torders", "1 key so far, of 5 keys examined.");
        browser().click("button.more");
        browser().awaitText("cart\tdefault", "2 keys in all.");

        browser().click(".keys a");
        browser().awaitText("entry 12", "2 keys in all.");
        assertEquals(
                0,
                browser()
                        .evaluate("document.querySelectorAll('main script, main img').length")
                        .asInt());

        browser().evaluate("document.querySelector('[name=match]').value = 'a+&b'");
        browser().evaluate("document.querySelector('form.find').requestSubmit()");
        browser().awaitText("too few replicas of partition 4 have replied");
    }
}
