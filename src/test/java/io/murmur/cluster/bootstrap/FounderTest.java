package io.murmur.cluster.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.LeaderPlacement;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.bootstrap.durable.StoredFunctions;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Decision;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests the case in which the first node of a cluster that has grown starts with an empty data directory and its old
/// configuration.
final class FounderTest {

    private static final long WAIT_MILLIS = 5_000;
    private static final ClusterTerms ALONE = new ClusterTerms(List.of("n1"), List.of(), 1, 4, "w=1");
    private static final Viewpoint VIEW = new Viewpoint(_ -> true, _ -> false, Map.of("n1", "one:1"), 0);
    private static final FormedCluster FIRST = FormedCluster.firstEpoch(
            new ClusterId(1, 1), ALONE, List.of(new FormedCluster.Member("n1", new NodeId(1))));
    private static final FormedCluster GROWN =
            Orders.admit(FIRST, VIEW, new Orders.Applicant("n2", new NodeId(2), "two:1", true, false));

    /// A process on an empty data directory.
    private static final class Blank {
        private final BootstrapDecider decider;
        private final List<Message> published = new ArrayList<>();
        private BootstrapState state;
        private long millis;

        Blank(String name, String address, Safeguards safeguards) {
            var self = new Introduction(name, new NodeId(9), 7, 7);
            decider = new BootstrapDecider(
                    new RequestSender(self, address),
                    new ClusterTerms(List.of(name), List.of(), 1, 4, "w=1"),
                    new BootstrapLimits(100, 1_000, WAIT_MILLIS),
                    new Random(1),
                    safeguards);
            state = BootstrapState.of(BootstrapRecord.blank(name, self.node()));
            tell(new BootstrapCommand.Start());
        }

        Blank() {
            this("n1", "one:1", Safeguards.ALL);
        }

        void tell(BootstrapCommand command) {
            Decision<BootstrapEvent, BootstrapMessage.Answer> decision =
                    decider.decide(state, command, new Now(1 + millis * 1_000_000, 0));
            decision.events().forEach(event -> state = decider.evolve(state, event));
            for (var output : decision.afterDurable()) {
                if (output instanceof Output.Publish<BootstrapMessage.Answer>(var message)) {
                    published.add(message);
                }
            }
        }

        void pass(long more) {
            millis += more;
            tell(new BootstrapCommand.Tick());
        }

        /// Simulates member n2 of `formed` contacting this node, and replying if this node sends a request
        /// back.
        void isCalledBy(FormedCluster formed) {
            published.clear();
            tell(new BootstrapCommand.Called(formed.cluster(), "two:1"));
            for (Message message : List.copyOf(published)) {
                if (message instanceof CallBack(var address, var question)) {
                    assertEquals("two:1", address);
                    tell(new BootstrapCommand.ReplyReceived(new BootstrapMessage.Answer(
                            question.to(),
                            new Introduction("n2", new NodeId(2), 7, 8),
                            ALONE,
                            new BootstrapPhase.Member(formed),
                            question.round())));
                }
            }
        }

        boolean hasFormed() {
            return state.phase() instanceof BootstrapPhase.Member;
        }

        boolean isStopped() {
            return published.stream().anyMatch(BootstrapStatus.SecondCluster.class::isInstance);
        }

        String reasons() {
            return String.join(
                    "; ",
                    assertInstanceOf(BootstrapStatus.Refused.class, decider.statusOf(state))
                            .reasons());
        }
    }

    private static FormedCluster withLostFounder(String heir) {
        var map = FormedCluster.firstEpoch(
                GROWN.cluster(), ALONE, List.of(GROWN.members().getLast()));
        return new FormedCluster(
                GROWN.cluster(),
                ALONE,
                List.of(GROWN.members().getLast()),
                map.partitionMap(),
                GROWN.rules(),
                map.stewards(),
                List.of(new FormedCluster.Lost(GROWN.members().getFirst(), heir)),
                Planning.NOTHING,
                LeaderPlacement.NONE,
                StoredFunctions.NONE,
                Links.NONE);
    }

    @Test
    void newSingleNodeFormsClusterIfNoMemberContactsIt() {
        Blank node = new Blank();
        node.pass(WAIT_MILLIS - 1);
        assertFalse(node.hasFormed());
        node.pass(1);
        assertTrue(node.hasFormed());
    }

    @Test
    void wipedFounderNeverFormsClusterOnceContacted() {
        Blank node = new Blank();
        node.isCalledBy(GROWN);
        node.pass(10 * WAIT_MILLIS);
        assertEquals(new BootstrapPhase.Barred(GROWN.cluster(), new NodeId(1)), node.state.phase());
        assertTrue(node.reasons().contains("murmur plan replace n1"), node.reasons());
    }

    @Test
    void wipedFounderFormsSecondClusterWithoutSafeguard() {
        Blank node = new Blank("n1", "one:1", Safeguards.without(Safeguard.FOUNDER_WAITS_FOR_MEMBERS));
        node.isCalledBy(GROWN);
        assertTrue(node.hasFormed());
        assertFalse(node.isStopped());
    }

    @Test
    void founderDeclaredLostIsStillContactedAndGetsAdvice() {
        assertNull(Founders.addressOfLostFounder(GROWN));
        for (String heir : List.of("n1", "")) {
            assertEquals("one:1", Founders.addressOfLostFounder(withLostFounder(heir)));
            Blank node = new Blank();
            node.isCalledBy(withLostFounder(heir));
            assertTrue(node.reasons().contains(heir.isEmpty() ? "was removed" : "has yet to admit"), node.reasons());
            node.pass(10 * WAIT_MILLIS);
            assertInstanceOf(BootstrapPhase.Barred.class, node.state.phase());
        }
    }

    @Test
    void incompleteContactAttemptsExtendTheWait() {
        for (BootstrapCommand call :
                List.of(new BootstrapCommand.CallRefused(), new BootstrapCommand.Called(GROWN.cluster(), "two:1"))) {
            Blank node = new Blank();
            node.pass(WAIT_MILLIS - 1);
            node.tell(call);
            node.pass(WAIT_MILLIS - 1);
            assertFalse(node.hasFormed());
            node.pass(1);
            assertTrue(node.hasFormed());
        }
    }

    @Test
    void clusterThatDoesNotListNewNodeDoesNotDelayIt() {
        Blank node = new Blank("other", "one:1", Safeguards.ALL);
        for (int second = 0; second < 6; second++) {
            node.isCalledBy(GROWN);
            node.pass(1_000);
        }
        assertTrue(node.hasFormed());
    }

    @Test
    void isolatedFounderStopsWhenMemberReachesIt() {
        for (FormedCluster old : List.of(GROWN, withLostFounder("n1"))) {
            Blank node = new Blank();
            node.pass(WAIT_MILLIS);
            node.isCalledBy(old);
            assertTrue(node.isStopped());
        }
    }

    @Test
    void misdirectedContactDoesNotStopClusterAtAnotherAddress() {
        Blank node = new Blank("n1", "elsewhere:1", Safeguards.ALL);
        node.pass(WAIT_MILLIS);
        node.isCalledBy(GROWN);
        assertFalse(node.isStopped());
    }

    @Test
    void newClusterWithSeveralMembersIsNotStopped() {
        Blank node = new Blank();
        node.pass(WAIT_MILLIS);
        FormedCluster own = assertInstanceOf(BootstrapPhase.Member.class, node.state.phase())
                .formed();
        node.state = node.state.with(new BootstrapPhase.Member(
                Orders.admit(own, VIEW, new Orders.Applicant("n3", new NodeId(3), "three:1", true, false))));
        node.isCalledBy(GROWN);
        assertFalse(node.isStopped());
    }

    @Test
    void adviceListsAllMembersOnceClusterHasGrown() {
        assertFalse(Founders.wouldFormAlone(ALONE, "n1", FIRST));
        assertFalse(Founders.wouldFormAlone(ALONE, "n2", GROWN));
        assertTrue(Founders.wouldFormAlone(ALONE, "n1", GROWN));
        assertTrue(Founders.mustRemember(ALONE, "n1", new NodeId(1), withLostFounder("")));
        assertTrue(Founders.configurationAdvice("n1", GROWN)
                .endsWith("murmur.cluster.nodes = [\"n1=one:1\", \"n2=two:1\"]"));
    }
}
