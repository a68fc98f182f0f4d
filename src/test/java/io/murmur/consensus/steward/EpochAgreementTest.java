package io.murmur.consensus.steward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.bootstrap.recovery.RecoveryLedger;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.Repairs;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.selfrepair.SetAsideRule;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.epochs.SimEpochs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests that stewards decide each epoch once, even after one of them has lost its disk, and that they continue after
/// a recovery.
class EpochAgreementTest {

    private static final int NODES = 4;
    private static final FormedCluster FIRST = FormedCluster.firstEpoch(
            new ClusterId(1, 2),
            SimEpochs.termsOf(NODES, 3, 4),
            IntStream.range(0, NODES)
                    .mapToObj(i -> new FormedCluster.Member("n" + i, new NodeId(i + 1)))
                    .toList());

    private final List<Node> nodes = new ArrayList<>();
    private final ArrayDeque<Runnable> underWay = new ArrayDeque<>();
    private Set<Integer> connected = Set.of();
    private boolean losesDecisions;
    private long millis;
    private Recovery recovery = Recovery.none(FIRST.cluster());

    private final class Node implements EpochStep {

        private final int place;
        private final EpochAgreement agreement;
        private boolean hearsOfRecovery = true;

        /// @param incarnation 1 unless the node has lost its disk
        Node(int place, long incarnation, Safeguards safeguards) {
            this.place = place;
            var self = new Introduction("n" + place, idOf(place), incarnation, place + 1);
            this.agreement = new EpochAgreement(self, FIRST, Promise.none(1), new SplittableRandom(place), safeguards);
        }

        /// Proposes an epoch, and delivers all resulting messages among the given nodes.
        void propose(Integer... among) {
            connected = Set.of(among);
            var viewpoint = new Viewpoint(_ -> true, recovery::isVacant, Map.of(), 0);
            agreement.propose(Orders.renewStewards(agreement.formed(), viewpoint), this);
            while (!underWay.isEmpty()) {
                underWay.remove().run();
            }
        }

        long epoch() {
            return agreement.formed().epoch();
        }

        @Override
        public void send(FormedCluster.Member to, EpochMessage message) {
            Node receiver = nodes.get(FIRST.nodes().indexOf(to.node()));
            if (connected.contains(receiver.place) && !(losesDecisions && message instanceof EpochMessage.Decided)) {
                underWay.add(() -> receiver.hear(idOf(place), message));
            }
        }

        private void hear(NodeId from, EpochMessage message) {
            switch (message) {
                case EpochMessage.Ask ask -> agreement.onRequest(from, ask, this);
                case EpochMessage.Said said -> agreement.onReply(from, said, this);
                case EpochMessage.Decided(var formed) -> agreement.learn(from, formed, this);
                case EpochMessage.Known _,
                        EpochMessage.Join _,
                        EpochMessage.Rejected _,
                        EpochMessage.NamesOnlyItself _,
                        EpochMessage.Inquire _,
                        EpochMessage.Report _ -> fail("sent " + message);
            }
        }

        @Override
        public Now now() {
            return new Now(millis * 1_000_000, millis);
        }

        @Override
        public Recovery recovery() {
            return hearsOfRecovery ? recovery : Recovery.none(FIRST.cluster());
        }

        @Override
        public void store(Promise promise) {}

        @Override
        public void adopt(FormedCluster formed, boolean isOwn) {}
    }

    private static NodeId idOf(int place) {
        return FIRST.nodes().get(place);
    }

    @BeforeEach
    void form() {
        for (int place = 0; place < NODES; place++) {
            nodes.add(new Node(place, 1, Safeguards.ALL));
        }
    }

    /// The first two stewards decide epoch 2. The second one loses its disk, and the third proposes to it alone.
    private void decideAndForget(Safeguards safeguards) {
        nodes.get(0).propose(0, 1);
        assertEquals(2, nodes.get(0).epoch());
        nodes.set(1, new Node(1, 2, safeguards));
        nodes.get(2).propose(1, 2);
    }

    @Test
    void blankStewardDecidesNothing() {
        decideAndForget(Safeguards.ALL);
        assertEquals(1, nodes.get(2).epoch());
    }

    @Test
    void epochIsDecidedTwiceIfBlankStewardVotes() {
        decideAndForget(Safeguards.without(Safeguard.BLANK_STEWARD_IS_SILENT));
        assertEquals(2, nodes.get(2).epoch());
        assertNotEquals(nodes.get(0).agreement.formed(), nodes.get(2).agreement.formed());
    }

    @Test
    void blankStewardVotesAgainAfterItsProposalIsChosen() {
        Node blank = new Node(1, 2, Safeguards.ALL);
        nodes.set(1, blank);
        assertTrue(blank.agreement.needsEpoch(recovery));
        blank.propose(0, 1, 2);
        assertFalse(blank.agreement.needsEpoch(recovery));
        nodes.get(2).propose(1, 2);
        assertEquals(3, nodes.get(2).epoch());
    }

    @Test
    void recoveryNamesNewStewardsIfAllSurvivorsReply() {
        Node left = nodes.get(2);
        left.propose(2, 3);
        assertEquals(1, left.epoch());

        recovery =
                new Recovery(FIRST.cluster(), 1, 7, new TreeMap<>(Map.of(idOf(2), 1L, idOf(3), 1L)), new TreeMap<>());
        assertTrue(left.agreement.needsEpoch(recovery));
        left.propose(2);
        assertEquals(1, left.epoch());
        left.propose(2, 3);
        assertEquals(
                List.of(idOf(2), idOf(3)), left.agreement.formed().stewards().nodes());

        nodes.get(3).propose(2, 3);
        assertEquals(3, left.epoch());
    }

    @Test
    void stewardFindsAnEpochThatOnlyItsProposerHasLearned() {
        losesDecisions = true;
        Node proposer = nodes.get(3);
        proposer.propose(0, 1, 3);
        losesDecisions = false;
        Node steward = nodes.get(0);
        steward.agreement.tick(steward);
        assertFalse(steward.agreement.needsEpoch(recovery), "the decision may be on its way");

        millis += 2_000;
        steward.agreement.tick(steward);
        assertTrue(steward.agreement.needsEpoch(recovery));
        // The steward's first ballot is lower than the one that it has accepted.
        steward.propose(0, 2);
        steward.propose(0, 2);
        assertEquals(2, steward.epoch());
        assertEquals(proposer.agreement.formed(), steward.agreement.formed());
        assertFalse(steward.agreement.needsEpoch(recovery));
    }

    /// Returns the second epoch after the others have declared n2 lost.
    private static FormedCluster epochWithoutN2() {
        var viewpoint = new Viewpoint(node -> !node.equals(idOf(2)), _ -> false, Map.of(), 0);
        return Orders.renewStewards(Repairs.rebuild(FIRST, viewpoint, idOf(2)), viewpoint);
    }

    /// The others declare n2 lost, and are then given up by a recovery that names only n2. Later, one of them returns.
    /// Returns the members that n2 knows afterwards.
    private List<NodeId> membersAfterOverruledRepair(Safeguards safeguards) {
        Node survivor = new Node(2, 1, safeguards);
        nodes.set(2, survivor);
        recovery = new Recovery(FIRST.cluster(), 1, 7, new TreeMap<>(Map.of(idOf(2), 1L)), new TreeMap<>());
        survivor.propose(2);
        assertEquals(2, survivor.epoch());
        survivor.agreement.learn(idOf(0), epochWithoutN2(), survivor);
        return survivor.agreement.formed().nodes();
    }

    @Test
    void survivorOfARecoveryIgnoresAnEarlierDeclarationOfItsLoss() {
        assertEquals(FIRST.nodes(), membersAfterOverruledRepair(Safeguards.ALL));
        assertFalse(membersAfterOverruledRepair(Safeguards.without(Safeguard.RECOVERY_KEEPS_MEMBERS))
                .contains(idOf(2)));
    }

    /// A recovery names n2 and n3. Before its first epoch, n0 returns with `--accept-loss`, and sends an epoch in which
    /// n2 is lost. Returns whether n2 would then set its data aside.
    private boolean setsDataAsideDuringRecovery(Safeguards safeguards) {
        Node survivor = new Node(2, 1, safeguards);
        nodes.set(2, survivor);
        recovery =
                new Recovery(FIRST.cluster(), 1, 7, new TreeMap<>(Map.of(idOf(2), 1L, idOf(3), 1L)), new TreeMap<>());
        // The returning node has a new incarnation and adopts the recovery, so its messages are accepted.
        var ledger = new RecoveryLedger(idOf(2), 1, recovery, safeguards);
        var _ = ledger.receive(idOf(0), 2, recovery, false);
        assertTrue(ledger.admits(idOf(0), 2));
        survivor.agreement.learn(idOf(0), epochWithoutN2(), survivor);
        var stored = new BootstrapRecord("n2", idOf(2), new BootstrapPhase.Member(survivor.agreement.formed()));
        return SetAsideRule.applies(stored, "n2", idOf(2), safeguards);
    }

    @Test
    void survivorKeepsItsDataBeforeTheFirstEpochOfARecovery() {
        assertTrue(setsDataAsideDuringRecovery(Safeguards.without(Safeguard.RECOVERY_KEEPS_MEMBERS)));
        assertFalse(setsDataAsideDuringRecovery(Safeguards.ALL));
        nodes.get(2).propose(2, 3);
        assertEquals(
                List.of(idOf(2), idOf(3)),
                nodes.get(3).agreement.formed().stewards().nodes());
    }

    /// n1 has learned that n2 is lost just before a recovery names both. The recovery must still end.
    @Test
    void survivorsFollowAnEpochThatOneOfThemKnows() {
        Node informed = nodes.get(1);
        informed.agreement.learn(idOf(0), epochWithoutN2(), informed);
        var named = new TreeMap<>(Map.of(idOf(1), 1L, idOf(2), 1L, idOf(3), 1L));
        recovery = new Recovery(FIRST.cluster(), 1, 7, named, new TreeMap<>());
        Node behind = nodes.get(3);
        behind.propose(1, 2, 3);
        assertEquals(epochWithoutN2(), behind.agreement.formed());
        behind.propose(1, 2, 3);
        assertEquals(1, informed.agreement.formed().stewards().recovery());
    }

    /// The proposer's request overtakes the heartbeat that announces the recovery.
    @Test
    void restoredStewardsVoteAgainEvenIfTheyLearnOfRecoveryLate() {
        TreeMap<NodeId, Long> named = new TreeMap<>();
        for (int place = 0; place < 3; place++) {
            nodes.set(place, new Node(place, 2, Safeguards.ALL));
            nodes.get(place).hearsOfRecovery = place == 0;
            named.put(idOf(place), 2L);
        }
        recovery = new Recovery(FIRST.cluster(), 1, 1, named, new TreeMap<>());
        nodes.getFirst().propose(0, 1, 2);
        assertEquals(1, nodes.getFirst().epoch());

        nodes.forEach(node -> node.hearsOfRecovery = true);
        nodes.getFirst().propose(0, 1, 2);
        nodes.get(1).propose(1, 2);
        assertEquals(3, nodes.get(1).epoch());
    }
}
