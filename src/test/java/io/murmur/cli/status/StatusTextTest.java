package io.murmur.cli.status;

import static io.murmur.cli.status.Golden.assertGolden;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.cluster.namespace.FakeCapacities;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import io.murmur.consensus.commit.Resolution;
import io.murmur.server.http.FakeNodeView;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.ClusterDocument.Restorable;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.SelfRepair;
import io.murmur.server.http.status.Sizes;
import io.murmur.tool.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests the exact status text for a three-node cluster in several states.
final class StatusTextTest {

    private static final String SERVER_OF_B = "127.0.0.1:7102";
    private static final String SERVER_OF_C = "127.0.0.1:7103";

    private final FakeNodeView a = new FakeNodeView(0);
    private final FakeNodeView b = new FakeNodeView(1);
    private final FakeNodeView c = new FakeNodeView(2);

    @Test
    void showsHealthyCluster() throws IOException {
        ClusterOverview picture = picture(told(a), told(b), told(c));
        assertGolden("healthy.txt", StatusText.text(picture));
        assertTrue(picture.isHealthy());
    }

    @Test
    void clusterIsUnhealthyWhileReplicasOfLostNodeAreMissing() throws IOException {
        a.declareLost(2);
        b.declareLost(2);
        ClusterOverview picture = picture(told(a), told(b));
        assertFalse(picture.isHealthy());
        String text = StatusText.text(picture);
        assertTrue(text.contains("16 partitions lack the replica of a lost node"), text);
        assertFalse(text.contains("nodes are ready"), text);
    }

    @Test
    void showsSelfRepairUnlessItIsOff() {
        a.selfRepair(SelfRepair.of(SelfRepairStatus.off(RepairRecord.NONE), 0));
        assertFalse(StatusText.text(picture(told(a), told(b), told(c))).contains("Self-repair"));
        b.selfRepair(new SelfRepair(
                "idle", null, "all is well", new SelfRepair.Last("replace", "c", "replaced c", 7, null)));
        ClusterOverview picture = picture(told(a), told(b), told(c));
        String text = StatusText.text(picture);
        assertTrue(text.contains("Self-repair (idle): all is well\nLast repair, 7 s ago: replaced c\n"), text);
        assertTrue(picture.isHealthy());
    }

    private ClusterOverview pictureWith(Backups backups) {
        List.of(a, b, c).forEach(node -> node.have(backups));
        return picture(told(a), told(b), told(c));
    }

    @Test
    void showsFeedsWithoutAFollowerButDoesNotWarn() {
        ClusterOverview picture = pictureWith(new Backups(List.of("default", "orders"), 7.0, null, null));
        String text = StatusText.text(picture);
        assertTrue(text.contains("Last backup: 7 s ago. Last rehearsal: none.\n"), text);
        assertTrue(text.contains("Change feeds: default, orders. No follower backs them up.\n"), text);
        assertEquals(List.of(), Warnings.of(picture));
    }

    @Test
    void warnsOfAFollowerThatHasStopped() {
        ClusterOverview picture = pictureWith(new Backups(List.of("orders"), 7.0, new Restorable(7_500, 330), 9.0));
        String text = StatusText.text(picture);
        assertTrue(text.startsWith("! the changes of the last 5 min 30 s are not backed up;"), text);
        assertTrue(text.contains("Restorable from 2 h 5 min ago until 5 min 30 s ago.\n"), text);
        assertTrue(StatusDocument.text(picture).contains("lastRehearsalAgeSeconds"));
        assertTrue(picture.isHealthy());
    }

    private List<String> warningsAfter(RepairRecord.Kind kind, Duration age) {
        RepairRecord record = RepairRecord.NONE.begin(new RepairRecord.Repair(kind, "c", 0));
        List.of(a, b, c).forEach(node -> node.selfRepair(SelfRepair.of(SelfRepairStatus.idle(record), age.toMillis())));
        ClusterOverview picture = picture(told(a), told(b), told(c));
        assertTrue(picture.isHealthy());
        return Warnings.of(picture);
    }

    @Test
    void warnsOfARefillForOneDay() {
        List<String> warnings = warningsAfter(RepairRecord.Kind.REPLACE, Duration.ofHours(23));
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().contains("Check that the volume of c is mounted"), warnings::toString);
        assertEquals(warnings, warningsAfter(RepairRecord.Kind.READMIT, Duration.ZERO));
        assertEquals(List.of(), warningsAfter(RepairRecord.Kind.REPLACE, Duration.ofDays(1)));
        assertEquals(List.of(), warningsAfter(RepairRecord.Kind.REBUILD, Duration.ZERO));
    }

    @Test
    void listsTwoEmptyNodesOnceAndAdvisesNoReplacement() {
        a.see(1, false, 12_300, "unreachable", SERVER_OF_B);
        a.see(2, false, 12_300, "unreachable", "");
        b.startEmpty();
        c.startEmpty();
        ClusterOverview picture = picture(told(a), told(b), told(c));
        assertEquals(
                FakeNodeView.NAMES,
                picture.rows().stream().map(ClusterOverview.Row::name).toList());
        assertFalse(picture.isHealthy());
        List<String> warnings = Warnings.of(picture);
        assertTrue(warnings.getFirst().matches("b and c run without the data .* murmur recover"), warnings::toString);
        // The others say which reads and writes fail.
        assertEquals(4, warnings.size(), warnings::toString);
        assertFalse(warnings.toString().contains("plan replace"), warnings::toString);
    }

    @Test
    void passesOnTheAdviceOfOneEmptyNode() {
        a.see(2, false, 12_300, "unreachable", SERVER_OF_C);
        b.see(2, false, 12_300, "unreachable", SERVER_OF_C);
        c.startEmpty();
        ClusterOverview picture = picture(told(a), told(b), told(c));
        assertEquals(3, picture.rows().size());
        assertTrue(Warnings.of(picture).getFirst().contains("murmur plan replace"));
    }

    @Test
    void clusterIsUnhealthyWhileSelfRepairNeedsOperator() {
        a.selfRepair(new SelfRepair("idle", null, "all is well", null));
        b.selfRepair(new SelfRepair("needs-operator", "c", "c runs twice", null));
        ClusterOverview picture = picture(told(a), told(b), told(c));
        assertFalse(picture.isHealthy());
        assertTrue(StatusText.text(picture).startsWith("! self-repair needs an operator: c runs twice\n"));
        String json = StatusDocument.text(picture).replaceAll("\\s", "");
        assertTrue(
                json.endsWith(
                        "\"selfRepair\":{\"state\":\"needs-operator\",\"node\":\"c\",\"message\":\"crunstwice\"}}"),
                json);
    }

    @Test
    void ignoresSelfRepairOfNodeThatIsCutOff() {
        a.see(2, false, 12_300, "unreachable", SERVER_OF_C);
        b.see(2, false, 12_300, "unreachable", SERVER_OF_C);
        c.see(0, false, 12_300, "unreachable", "127.0.0.1:7101");
        c.see(1, false, 12_300, "unreachable", SERVER_OF_B);
        SelfRepair ofMajority = new SelfRepair("waiting", "c", "c is absent", null);
        a.selfRepair(ofMajority);
        c.selfRepair(new SelfRepair("needs-operator", "a", "a and b are absent", null));
        assertEquals(ofMajority, picture(told(a), told(b), told(c)).selfRepair());
    }

    @Test
    void remindsOfOldDataButStaysHealthy() {
        b.setAside(new NodeStatus.SetAsideData("/data/set-aside-1", 3 << 20));
        ClusterOverview picture = picture(told(a), told(b), told(c));
        String text = StatusText.text(picture);
        assertTrue(
                text.startsWith("! b keeps 3.0 MiB from before it was declared lost; delete /data/set-aside-1 when you"
                    + " no longer need it. If a volume was mounted after its node had run without it, newer data lies"
                    + " beneath the mount point\n"
                    + "All 3 nodes are ready.\n"),
                text);
        assertTrue(picture.isHealthy());
    }

    @Test
    void mergesRefusedCommandsOfAllNodesButStaysHealthy() {
        a.refuse(new RefusedCommand("default", "LPOP", Remedy.CONDITIONS, 5, 70_000));
        c.refuse(
                new RefusedCommand("default", "LPOP", Remedy.CONDITIONS, 2, 3_000),
                new RefusedCommand("default", "SMOVE", Remedy.ONE_GROUP, 1, 8_000),
                new RefusedCommand("default", "EVAL", Remedy.CONDITIONS, 1, 5_000));
        ClusterOverview picture = picture(told(a), told(b), told(c));
        assertEquals(
                List.of(
                        "namespace default has refused EVAL and LPOP, most recently 3 s ago, and programs may hide"
                            + " these errors. Either keep these keys in a namespace with protocol = raft, or accept"
                            + " that two clients can both win and run murmur plan namespace default"
                            + " conditions=best-effort, and then murmur plan commit. To move the whole namespace, run"
                            + " murmur plan namespace default protocol=raft together=on, and then murmur plan commit"
                            + " --move-keys",
                        "namespace default has refused SMOVE, most recently 8 s ago, and programs may hide these"
                                + " errors. Keep all keys of these commands in one namespace with protocol = raft and"
                                + " together = on. To move the whole namespace, run murmur plan namespace default"
                                + " protocol=raft together=on, and then murmur plan commit --move-keys"),
                Warnings.of(picture));
        assertEquals(List.of(), Warnings.ofNodes(picture), "refusals do not prevent a restart");
        assertTrue(picture.isHealthy());
    }

    @Test
    void showsNodeThatDoesNotAnswer() throws IOException {
        a.see(2, false, 12_300, "unreachable", SERVER_OF_C);
        b.see(2, false, 11_600, "down", SERVER_OF_C);
        ClusterOverview picture = picture(told(a), told(b), silent(2));
        assertGolden("one-away.txt", StatusText.text(picture));
        assertFalse(picture.isHealthy());
    }

    /// Node c does not respond. Through gossip, node b has a newer report about c than node a has.
    @Test
    void showsNewestReportsByGossip() throws IOException {
        a.hear(0, heard(1.2, 900, Map.of("b", 0.0021, "c", 0.25)));
        a.hear(1, heard(2.4, 40, Map.of()));
        a.hear(2, heard(70, 3, Map.of()));
        b.hear(0, heard(3.6, 900, Map.of()));
        b.hear(1, heard(0.1, 44, Map.of("a", 0.0019)));
        b.hear(2, heard(61, 5, Map.of()));
        for (int node = 0; node < 3; node++) {
            a.see(node, node < 2, 12_300, node < 2 ? "up" : "unreachable", "127.0.0.1:" + (7101 + node));
            b.see(node, node < 2, 12_300, node < 2 ? "up" : "unreachable", "127.0.0.1:" + (7101 + node));
        }
        assertGolden("heard.txt", StatusText.text(picture(told(a), told(b), silent(2))));
    }

    private static NodeStatus.GossipReport heard(double age, long operations, Map<String, Double> roundTrips) {
        return new NodeStatus.GossipReport(age, operations, 2, 11L << 30, 7, 1, "0123456789abcdef", roundTrips);
    }

    /// Node a reaches no other node. Node b does not reach a. Node c sees both as reachable.
    @Test
    void showsPartitionedCluster() throws IOException {
        a.see(1, false, 75_100, "unreachable", SERVER_OF_B);
        a.see(2, false, 75_400, "unreachable", SERVER_OF_C);
        b.see(0, false, 7_380_000, "unreachable", "127.0.0.1:7101");
        b.agreeOnEpoch(8);
        c.agreeOnEpoch(8);
        c.have(new NodeStatus.Disk(500L << 20, 1L << 30, false));
        a.have(new NodeStatus.Clock(0.3, 0.5, null));
        assertGolden("partitioned.txt", StatusText.text(picture(told(a), told(b), told(c))));
    }

    @Test
    void namesNodeThatFetchesRows() throws IOException {
        b.fetch(1);
        String text = StatusText.text(picture(told(a), told(b), told(c)));
        assertTrue(text.contains("! b fetches rows of 1 partition from their leaders; until"), text);
        assertTrue(text.contains("Namespace carts is led by b (5 partitions)\nNamespace orders is led by b\n"), text);
    }

    @Test
    void namesBlockedTransactionsOnce() throws IOException {
        a.transactions().block(FakeNodeView.id(2), "bank", 9_000, Resolution.COMMITTED);
        b.transactions().block(FakeNodeView.id(2), "bank", 8_000, Resolution.COMMITTED);
        b.transactions().block(FakeNodeView.id(2), "bank", 1_000, Resolution.COMMITTED);
        b.transactions().block(FakeNodeView.id(2), "shop", 2_000, Resolution.COMMITTED);
        String advice = "; start that node, or run murmur transactions --resolve c";
        assertEquals(
                List.of(
                        "2 transactions of c are blocked in namespace bank, the oldest for 9 s" + advice,
                        "1 transaction of c is blocked in namespace shop, for 2 s" + advice),
                Warnings.of(picture(told(a), told(b), told(c))));
    }

    @Test
    void reportsCertificateProblems() throws IOException {
        b.have(new NodeStatus.Certificates(-5, List.of("n.pem is for others"), List.of("ca.pem expires soon")));
        String text = StatusText.text(picture(told(a), told(b), told(c)));
        assertTrue(text.contains("! b: n.pem is for others\n! b: ca.pem expires soon\n"), text);
    }

    @Test
    void listsProgramsThatSelectedADisabledDatabase() throws IOException {
        NodeStatus.RefusedProgram shop = new NodeStatus.RefusedProgram("10.0.0.17", "app", "phpredis 6.0.2", 1, 12, 3);
        NodeStatus.RefusedProgram nameless = new NodeStatus.RefusedProgram("10.0.0.18", "default", "", 2, 1, 9);
        a.databases(new NodeStatus.Databases(false, true, List.of(shop)));
        b.databases(new NodeStatus.Databases(false, true, List.of(shop, nameless, shop, shop, shop)));
        String text = StatusText.text(picture(told(a), told(b), told(c)));
        assertTrue(
                text.contains("! phpredis 6.0.2 at 10.0.0.17 selected numbered databases at a, which are not enabled"),
                text);
        assertTrue(text.contains("a program at 10.0.0.18, phpredis 6.0.2 at 10.0.0.17 and 2 more selected"), text);
    }

    @Test
    void warnsOfWrongClocks() throws IOException {
        a.have(new NodeStatus.Clock(-90.02, 0.5, null));
        b.have(new NodeStatus.Clock(0, 0.5, 90.02));
        String text = StatusText.text(picture(told(a), told(b), told(c)));
        assertTrue(
                text.contains("the clock of a runs 90.0 s behind its peers'; it refuses writes at a difference of"
                        + " 500 ms"),
                text);
        assertTrue(text.contains("b finds clocks 90.0 s apart and cannot tell which is right"), text);
    }

    @Test
    void showsFormingCluster() throws IOException {
        a.become(NodeView.State.FORMING, "It waits for c.");
        b.become(NodeView.State.RECOVERING, "It reads its data directory.");
        a.agreeOnNothing();
        a.seeNothingOf(2);
        b.see(2, false, 3_600, "none", "not a server");
        assertGolden("forming.txt", StatusText.text(picture(told(a), told(b))));
    }

    @Test
    void showsClusterThatDoesNotAnswer() throws IOException {
        assertGolden("nobody.txt", StatusText.text(picture(silent(0), silent(1), silent(2))));
    }

    /// Node a runs an older release, which reports no sizes.
    @Test
    void showsSizesAndWarnsOnceOfEachLimit() throws IOException {
        b.have(Sizes.of(FakeCapacities.exampleSummary(), 4_200));
        c.have(Sizes.of(FakeCapacities.exampleSummary(), 0));
        ClusterOverview picture = picture(told(a), told(b), told(c));
        assertGolden("sizes.txt", SizeTables.text(picture));
        String text = StatusText.text(picture);
        assertTrue(text.contains(SizeTables.text(picture)), text);
        assertEquals(
                List.of(
                        "! namespace jobs is full and refuses writes",
                        "! namespace uploads will soon refuse writes",
                        "All 3 nodes are ready."),
                text.lines().limit(3).map(line -> line.split(":", 2)[0]).toList());
        assertTrue(picture.isHealthy());
    }

    @Test
    void warnsOfTombstonesThatPileUp() {
        b.have(new Sizes(List.of(), List.of(), 2_000_000));
        String text = StatusText.text(picture(told(a), told(b), told(c)));
        assertTrue(text.startsWith("! b stores 2000000 tombstones"), text);
    }

    @Test
    void printsJson() throws IOException {
        a.see(1, false, 12_000, "unreachable", SERVER_OF_B);
        String document = StatusDocument.text(picture(told(a), told(c), silent(1)));
        assertTrue(document.startsWith("{\n  \"healthy\" : false,\n  \"warnings\" : [ \"b does not answer"), document);
        assertTrue(document.contains("\"silence\" : \"connection refused\""), document);
        assertTrue(document.contains("\"placementEpoch\" : 7"), document);
    }

    private static StatusResult told(FakeNodeView view) {
        NodeStatus status = view.status();
        int index = FakeNodeView.NAMES.indexOf(status.node().name());
        return new StatusResult.Received(server(index), status);
    }

    private static StatusResult silent(int node) {
        return new StatusResult.Failed(server(node), "connection refused", false);
    }

    private static Address server(int node) {
        return new Address("127.0.0.1", 7101 + node);
    }

    private static ClusterOverview picture(StatusResult... answers) {
        return ClusterOverview.of(new ArrayList<>(List.of(answers)), List.of());
    }
}
