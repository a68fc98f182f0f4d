package io.murmur.cluster.linked;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts.Start;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.linked.LinkFault.Cause;
import io.murmur.cluster.linked.LinkFault.Direction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what the nodes of two regions conclude from each other's greetings and heartbeats.
final class LinkViewTest {

    private static final long STEP_MILLIS = 500;

    private long millis = 1_000_000;
    private long boots;
    private final Region east = new Region(1);
    private final Region west = new Region(2);

    /// One node. Its region's address leads to the first one.
    private final class Node {
        private final Region region;
        private final NodeId id;
        private long incarnation = 1;
        private long boot;
        private long progress = 10;
        private DataDirectoryStarts starts = DataDirectoryStarts.NONE;
        private LinkView view = new LinkView(Safeguards.ALL);
        private LinkedClusters state = LinkedClusters.NONE;
        private boolean serves = true;
        private boolean connects = true;

        Node(Region region, NodeId id) {
            this.region = region;
            this.id = id;
            restart();
        }

        void restart() {
            boot = ++boots;
            starts = starts.append(new Start(boot, progress));
            view = LinkView.decode(view.encode(), Safeguards.ALL);
        }

        void loseData() {
            incarnation++;
            progress = 0;
            starts = DataDirectoryStarts.NONE;
            restart();
        }

        /// Returns a process that runs on a copy of this node's data directory.
        Node copy(Region into) {
            Node copy = new Node(into, id);
            copy.incarnation = incarnation;
            copy.progress = progress;
            copy.starts = starts;
            copy.view = view;
            copy.restart();
            return copy;
        }

        Introduction self() {
            return new Introduction("n" + id.bits() % 10, id, incarnation, boot);
        }

        LinkHealth health() {
            return Objects.requireNonNull(view.healthOf(region.link().cluster()));
        }

        LinkFault fault() {
            return Objects.requireNonNull(health().fault());
        }

        void update() {
            state = view.update(region.greeting(), self(), now());
        }

        RegionHeartbeat heartbeat() {
            return RegionHeartbeat.decode(health().heartbeat(new OwnProgress(starts, progress, serves))
                    .encode());
        }

        void greet(Region other) {
            Node relay = other.nodes.getFirst();
            if (!connects) {
                view.onFailure(region.link().cluster(), Cause.LOGIN, "the password is wrong");
                return;
            }
            view.onGreeting(
                    region.link(),
                    region.greeting(),
                    Greeting.decode(other.greeting()
                            .withGoneBack(relay.view.hasGoneBack())
                            .encode()));
            update();
            if (health().usesHeartbeats()) {
                other.nodes.forEach(node -> node.view.onHeartbeat(heartbeat(), now()));
                view.onReply(region.link().cluster(), relay.heartbeat());
            }
        }
    }

    private final class Region {
        private final int number;
        private final List<Node> nodes = new ArrayList<>();
        private final List<Links.Link> links = new ArrayList<>();
        private int level = Feature.ownLevel();
        private long epoch = 5;

        Region(int number) {
            this.number = number;
            links.add(new Links.Link(number == 1 ? "west" : "east", "url", new ClusterId(0, 3 - number), 0, 0));
        }

        void grow(int size) {
            IntStream.rangeClosed(1, size).forEach(node -> nodes.add(new Node(this, new NodeId(10L * number + node))));
        }

        Links.Link link() {
            return links.getFirst();
        }

        Greeting greeting() {
            return new Greeting(
                    new ClusterId(0, number),
                    0,
                    level,
                    TestCluster.map(epoch, nodes.stream().map(node -> node.id).toList()),
                    nodes.stream()
                            .map(node -> new Greeting.Node(
                                    node.self().name(),
                                    node.id,
                                    new ClusterState.Member(node.incarnation, node.boot, node.serves)))
                            .toList(),
                    List.of(),
                    new Links(links, List.of(), List.of(), false, Links.Origin.NONE),
                    List.of());
        }

        /// Returns the region as it would start from a snapshot of all its disks.
        Region copy() {
            Region copy = new Region(number);
            copy.level = level;
            nodes.forEach(node -> copy.nodes.add(node.copy(copy)));
            return copy;
        }

        void write() {
            nodes.forEach(node -> node.progress += 10);
        }

        List<Boolean> areUp() {
            return nodes.stream().map(node -> node.health().isUp()).toList();
        }

        List<String> impairments() {
            return nodes.getFirst().health().impairments().stream()
                    .map(fault -> fault.direction() + " " + fault.cause() + " " + fault.node())
                    .toList();
        }
    }

    private Now now() {
        return new Now(millis * 1_000_000, millis);
    }

    private void step(Region first, Region second) {
        millis += STEP_MILLIS;
        Stream.concat(first.nodes.stream(), second.nodes.stream()).forEach(Node::update);
        first.nodes.forEach(node -> node.greet(second));
        second.nodes.forEach(node -> node.greet(first));
        Stream.concat(first.nodes.stream(), second.nodes.stream()).forEach(Node::update);
    }

    /// Lets five seconds pass.
    private void settle(Region first, Region second) {
        IntStream.range(0, 10).forEach(_ -> step(first, second));
    }

    /// Starts both regions, and lets their link come up.
    private void link(int eastSize, int westSize) {
        east.grow(eastSize);
        west.grow(westSize);
        settle(east, west);
    }

    /// Returns a snapshot of west that lacks writes of which east has heard.
    private Region outdatedCopyOfWest() {
        Region copy = west.copy();
        west.write();
        step(east, west);
        return copy;
    }

    private static void assertFault(Direction direction, Cause cause, String text, Node node) {
        assertEquals(direction, node.fault().direction(), node.fault()::toString);
        assertEquals(cause, node.fault().cause(), node.fault()::toString);
        assertTrue(node.fault().text().contains(text), node.fault()::toString);
    }

    @Test
    void cutInOneDirectionIsDownInBothRegions() {
        link(1, 1);
        assertEquals(List.of(true), east.areUp());

        west.nodes.getFirst().connects = false;
        settle(east, west);

        assertFault(Direction.INCOMING, Cause.LOGIN, "west/n1 reports: the password is wrong", east.nodes.getFirst());
        assertFault(Direction.OUTGOING, Cause.LOGIN, "Only the direction from n1 to east", west.nodes.getFirst());
        assertFalse(east.nodes.getFirst().state.isConnected(new NodeId(21)));
    }

    @Test
    void nodeWithoutLinkDegradesItAndIsNoGateway() {
        link(3, 3);
        assertEquals(List.of(), east.impairments());

        east.nodes.getLast().connects = false;
        settle(east, west);

        assertEquals(List.of(true, true, false), east.areUp());
        assertEquals(List.of("OUTGOING NETWORK n3"), east.impairments());
        assertEquals(List.of("INCOMING NETWORK east/n3"), west.impairments());
        east.nodes.forEach(node -> assertEquals(Set.of(new NodeId(13)), node.state.cutOff()));
    }

    @Test
    void gatewaysStayDuringACutOfAllNodes() {
        link(3, 3);
        Stream.concat(east.nodes.stream(), west.nodes.stream()).forEach(node -> node.connects = false);

        for (int step = 0; step < 10; step++) {
            step(east, west);
            east.nodes.forEach(node -> assertEquals(Set.of(), node.state.cutOff()));
        }
    }

    @Test
    void missingLinkIsReportedOnBothSides() {
        east.grow(1);
        west.grow(1);
        west.links.add(new Links.Link("north", "url", new ClusterId(0, 3), 0, 0));
        settle(east, west);

        assertEquals(List.of("BOTH MISSING_LINK null"), east.impairments());
        assertEquals(List.of("BOTH MISSING_LINK null"), west.impairments());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void regionThatWentBackIsRefusedForGood(int size) {
        link(3, size);
        Region restored = outdatedCopyOfWest();
        east.nodes.forEach(Node::restart);

        // The restored region catches up with its former progress before it connects.
        restored.write();
        restored.write();
        for (int step = 0; step < 10; step++) {
            step(east, restored);
            assertFalse(east.nodes.stream().anyMatch(node -> node.state.isConnected(new NodeId(21))));
        }
        assertFault(Direction.BOTH, Cause.WENT_BACK, "rebuild-region --from east there", east.nodes.getFirst());
        assertFault(Direction.BOTH, Cause.WENT_BACK, "rebuild-region --from east here", restored.nodes.getFirst());

        // New incarnations have no history that could contradict.
        restored.nodes.forEach(Node::loseData);
        settle(east, restored);
        assertEquals(List.of(false, false, false), east.areUp());

        // Nor do they know that their region went back, if their disks were lost.
        restored.nodes.forEach(node -> node.view = new LinkView(Safeguards.ALL));
        east.nodes.forEach(Node::restart);
        settle(east, restored);
        assertEquals(List.of(false, false, false), east.areUp());
        assertFault(Direction.BOTH, Cause.WENT_BACK, "rebuild-region --from east here", restored.nodes.getFirst());

        // The newer disks have turned up.
        west.nodes.forEach(Node::restart);
        settle(east, west);
        assertEquals(List.of(true, true, true), east.areUp());
    }

    /// Only a third region has seen the lost write of one node, so east refuses west on that node's word alone.
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void allNodesLearnWhyIfOnlyOneKnowsThatItsRegionWentBack(int index) {
        link(3, 3);
        Node informed = west.nodes.get(index);
        Node witness = east.nodes.getFirst().copy(east);
        witness.view.onProgress(informed.id, informed.boot, informed.progress + 1);
        west.nodes.forEach(Node::restart);
        step(east, west);

        // A copy of a node of east stands for the third region. It is heard only once.
        witness.view.onHeartbeat(informed.heartbeat(), now());
        witness.greet(west);
        settle(east, west);

        west.nodes.forEach(node -> assertEquals(node.equals(informed), node.view.hasGoneBack()));
        east.nodes.forEach(node -> assertFault(Direction.BOTH, Cause.WENT_BACK, "--from east there", node));
        west.nodes.forEach(node -> assertFault(Direction.BOTH, Cause.WENT_BACK, "--from east here", node));
    }

    @Test
    void regionThatWentBackToAnEarlierEpochLearnsWhy() {
        link(1, 1);
        Region restored = west.copy();
        west.write();
        west.epoch++;
        step(east, west);

        settle(east, restored);

        assertFault(Direction.BOTH, Cause.WENT_BACK, "west has lost writes", east.nodes.getFirst());
        assertFault(Direction.BOTH, Cause.WENT_BACK, "this region has lost writes", restored.nodes.getFirst());
    }

    @Test
    void snapshotThatHasLostNothingIsAdmitted() {
        link(1, 1);
        Region restored = west.copy();
        west.nodes.getFirst().restart();
        settle(east, west);

        settle(east, restored);

        assertEquals(List.of(true), east.areUp());
    }

    @Test
    void messageShowsProgressThatNoHeartbeatHas() {
        link(1, 1);
        Region restored = west.copy();
        Node sender = west.nodes.getFirst();
        east.nodes.getFirst().view.onProgress(sender.id, sender.boot, sender.progress + 1);

        settle(east, restored);

        assertFault(Direction.BOTH, Cause.WENT_BACK, "west has lost writes", east.nodes.getFirst());
    }

    @Test
    void nodeThatItsRegionRefillsIsOnlyLeftOutMeanwhile() {
        link(1, 3);
        Node rolledBack = west.nodes.getLast().copy(west);
        west.write();
        step(east, west);
        rolledBack.serves = false;
        west.nodes.set(2, rolledBack);
        settle(east, west);
        assertEquals(List.of(true, true, false), west.areUp());

        rolledBack.loseData();
        rolledBack.serves = true;
        settle(east, west);

        assertEquals(List.of(true, true, true), west.areUp());
    }

    @Test
    void nodeThatWasRefilledFromOldCopiesWaitsForTheirCheck() {
        link(1, 3);
        Region restored = outdatedCopyOfWest();
        restored.nodes.getFirst().loseData();
        restored.nodes.stream().skip(1).forEach(node -> node.connects = false);

        step(east, restored);
        step(east, restored);

        assertFalse(east.nodes.getFirst().state.isConnected(new NodeId(21)));
    }

    @Test
    void nodeWithoutMemoryLeavesTheOthersTimeToRefuse() {
        link(3, 3);
        Region restored = outdatedCopyOfWest();
        Node refilled = east.nodes.getFirst();
        refilled.view = new LinkView(Safeguards.ALL);

        for (int step = 0; step < 20; step++) {
            boolean othersConnect = step > 2;
            east.nodes.stream().skip(1).forEach(node -> node.connects = othersConnect);
            step(east, restored);
            assertFalse(refilled.state.isConnected(new NodeId(21)));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {19, 20})
    void regionWithoutFurtherReplicasIsRefusedAfterALoss(int level) {
        east.grow(1);
        west.grow(1);
        west.level = level;
        settle(east, west);
        assertEquals(List.of(true), east.areUp());

        west.nodes.getFirst().loseData();
        west.nodes.getFirst().update();
        assertFault(Direction.BOTH, Cause.WENT_BACK, "this region has lost writes", west.nodes.getFirst());

        // East notices it also if west cannot, as on 0.7.
        west.nodes.getFirst().view = new LinkView(Safeguards.ALL);
        settle(east, west);
        assertFault(Direction.BOTH, Cause.WENT_BACK, "west has lost writes", east.nodes.getFirst());
    }

    @Test
    void copyAtAnotherAddressIsNeverAdmittedAndHarmsNobody() {
        link(1, 1);
        Node copy = west.copy().nodes.getFirst();

        for (int step = 0; step < 10; step++) {
            west.write();
            copy.update();
            copy.greet(east);
            step(east, west);
            assertEquals(List.of(true), east.areUp());
        }

        copy.update();
        assertFault(Direction.BOTH, Cause.SECOND_COPY, "another process of the node n1", copy);
        assertEquals(List.of(true), west.areUp());
    }

    @Test
    void storedViewKeepsTheAgeOfACutAndRefusesEarlierEpochs() {
        link(1, 1);
        Node node = east.nodes.getFirst();
        node.connects = false;
        step(east, west);
        long cutMillis = millis;

        node.restart();
        node.connects = true;
        west.epoch--;
        settle(east, west);

        assertTrue(node.fault().text().contains("outdated view"));
        assertEquals(cutMillis, node.state.all().getFirst().downSinceMillis());
        assertEquals(Map.of(new NodeId(21), 5L), node.state.replicasOf(0));
    }

    @Test
    void lagSurvivesARestartUntilTheNodeHasCaughtUp() {
        link(1, 1);
        Node node = east.nodes.getFirst();
        node.view.onLag(east.link().cluster(), 40_000, true, now());
        long oldestMillis = millis - 40_000;

        node.restart();
        settle(east, west);
        node.view.onLag(east.link().cluster(), 0, false, now());
        node.update();
        assertEquals(oldestMillis, node.state.all().getFirst().behindSinceMillis());

        node.view.onLag(east.link().cluster(), 0, true, now());
        node.update();
        assertEquals(LinkedCluster.UP, node.state.all().getFirst().behindSinceMillis());
    }

    @Test
    void damagedHeartbeatOrFileIsReportedAsMalformed() {
        link(3, 3);
        Node node = east.nodes.getFirst();
        byte[] heartbeat = node.heartbeat().encode();
        byte[] file = node.view.encode();
        assertArrayEquals(file, LinkView.decode(file, Safeguards.ALL).encode());

        Random random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            assertOnlyMalformed(heartbeat, RegionHeartbeat::decode, random);
            assertOnlyMalformed(file, bytes -> LinkView.decode(bytes, Safeguards.ALL), random);
        }
    }

    private static void assertOnlyMalformed(byte[] intact, Consumer<byte[]> decoder, Random random) {
        byte[] damaged = Arrays.copyOf(intact, intact.length - random.nextInt(2) * random.nextInt(intact.length));
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
        try {
            decoder.accept(damaged);
        } catch (MalformedBytes _) {
            // Any other exception fails the test.
        }
    }
}
