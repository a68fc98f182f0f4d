package io.murmur.actor.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.BootstrapStatus;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Three nodes with actors and files form one cluster, even if they are restarted at any point.
class BootstrapActorTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration INTERVAL = Duration.ofMillis(20);
    private static final ClusterTerms TERMS = new ClusterTerms(InMemoryNetwork.NAMES, List.of(), 2, 4, "default:w=2");

    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<Message> probe = kit.createTestProbe();
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final List<BootstrapNode> testNodes = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void shutDown() {
        kit.shutdownTestKit();
    }

    private void startNodes() {
        InMemoryNetwork.NAMES.forEach(name -> testNodes.add(new BootstrapNode(kit, network, name, TERMS, folder)));
    }

    private void awaitPhases(Class<? extends BootstrapPhase> proposer, Class<? extends BootstrapPhase> others) {
        probe.awaitAssert(PATIENCE, INTERVAL, () -> {
            assertInstanceOf(proposer, testNodes.getFirst().phase());
            testNodes.stream().skip(1).forEach(each -> assertInstanceOf(others, each.phase()));
            return true;
        });
    }

    /// Waits until all three nodes are members of the same cluster and have published this. Checks that no reply
    /// was sent before it was durable.
    private FormedCluster awaitOneCluster() {
        awaitPhases(BootstrapPhase.Member.class, BootstrapPhase.Member.class);
        FormedCluster formed = assertInstanceOf(
                        BootstrapPhase.Member.class, testNodes.getFirst().phase())
                .formed();
        probe.awaitAssert(PATIENCE, INTERVAL, () -> {
            for (BootstrapNode each : testNodes) {
                assertEquals(new BootstrapStatus.Member(formed), each.statuses().getLast());
            }
            return true;
        });
        for (BootstrapNode each : testNodes) {
            assertEquals(List.of(), each.undurableAnswers());
            assertEquals(each.node(), formed.idOf(each.name()));
        }
        return formed;
    }

    private void restartAll() {
        testNodes.forEach(BootstrapNode::stop);
        network.deliverOnly(_ -> true);
        testNodes.forEach(BootstrapNode::restart);
    }

    private static boolean isAnswerOf(Message message, Class<? extends BootstrapPhase> phaseType) {
        return message instanceof BootstrapMessage.Answer answer && phaseType.isInstance(answer.phase());
    }

    @Test
    void formsOneCluster() {
        startNodes();
        awaitOneCluster();
        for (BootstrapNode each : testNodes) {
            List<BootstrapStatus> statuses = each.statuses();
            for (int at = 1; at < statuses.size(); at++) {
                assertNotEquals(statuses.get(at - 1), statuses.get(at));
            }
        }
    }

    /// The phases that three nodes reach while the replies of one phase are lost.
    record Stage(
            Class<? extends BootstrapPhase> lost,
            Class<? extends BootstrapPhase> proposer,
            Class<? extends BootstrapPhase> others) {}

    static Stream<Stage> stages() {
        return Stream.of(
                new Stage(BootstrapPhase.Blank.class, BootstrapPhase.Blank.class, BootstrapPhase.Blank.class),
                new Stage(BootstrapPhase.Proposed.class, BootstrapPhase.Proposed.class, BootstrapPhase.Blank.class),
                new Stage(BootstrapPhase.Voted.class, BootstrapPhase.Proposed.class, BootstrapPhase.Voted.class),
                new Stage(BootstrapPhase.Member.class, BootstrapPhase.Member.class, BootstrapPhase.Voted.class));
    }

    @ParameterizedTest
    @MethodSource("stages")
    void continuesAfterARestartInEachPhase(Stage stage) {
        network.deliverOnly(message -> !isAnswerOf(message, stage.lost()));
        startNodes();
        awaitPhases(stage.proposer(), stage.others());
        restartAll();
        awaitOneCluster();
    }

    @Test
    void staysInItsClusterAfterARestart() {
        startNodes();
        FormedCluster formed = awaitOneCluster();
        restartAll();
        assertEquals(formed, awaitOneCluster());
    }

    @Test
    void answersNonMembersAtTheirReplyAddress() {
        startNodes();
        FormedCluster formed = awaitOneCluster();
        network.connect("stranger.example:1", message -> probe.getRef().tell(message));
        Introduction stranger = new Introduction("dog", new NodeId(1), 1, 1);
        testNodes
                .getLast()
                .actor()
                .tell(new BootstrapActor.Command.RequestReceived(
                        new BootstrapMessage.Request("cat", stranger, 42, false, "stranger.example:1")));

        var answer = probe.expectMessageClass(BootstrapMessage.Answer.class, PATIENCE);
        assertEquals(42, answer.round());
        assertEquals(new BootstrapPhase.Member(formed), answer.phase());
    }

    @Test
    void stopsWhenItsRecordCannotBeWritten() {
        ClusterTerms alone = new ClusterTerms(List.of("ant"), List.of(), 1, 4, "");
        BootstrapNode ant = new BootstrapNode(kit, network, "ant", alone, folder.resolve("missing"));

        probe.expectTerminated(ant.actor(), PATIENCE);
        assertEquals(List.of(), ant.statuses());
    }

    @Test
    void stopsWhenItsRecordCannotBeRead() throws Exception {
        Files.writeString(folder.resolve("ant-formation"), "not a record");
        BootstrapNode ant = new BootstrapNode(kit, network, "ant", TERMS, folder);

        probe.expectTerminated(ant.actor(), PATIENCE);
        assertEquals(List.of(), ant.statuses());
    }

    @Test
    void refusesToStartWithoutAnAddressForEachDeclaredNode() {
        Addresses addresses = new Addresses(Map.of("ant", "a:1", "cat", "c:1"));
        String sentence =
                String.valueOf(assertThrows(IllegalArgumentException.class, () -> addresses.requireAll(TERMS.nodes()))
                        .getMessage());
        assertTrue(sentence.contains("murmur.cluster.nodes") && sentence.contains("node bee"), sentence);
        assertFalse(sentence.contains("node ant"), sentence);
    }
}
