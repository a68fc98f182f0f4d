package io.murmur.consensus.steward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.consensus.register.Ballot;
import io.murmur.consensus.register.RegisterMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Tests a blank data directory that replaces a lost one after the epoch of a recovery was decided.
final class SeatedStewardTest {

    private static final NodeId LEFT = new NodeId(1);
    private static final NodeId SEATED = new NodeId(2);
    private static final NodeId THIRD = new NodeId(3);
    private static final long INCARNATION = 20;
    private static final ClusterId CLUSTER = new ClusterId(1, 2);

    /// Otherwise two such stewards out of three would wait for each other forever.
    @Test
    void answersWhenItBecomesASteward() {
        assertEquals(1, answers(List.of(LEFT), INCARNATION));
    }

    @Test
    void staysSilentIfItMayHavePromisedAsASteward() {
        assertEquals(0, answers(List.of(LEFT, SEATED, THIRD), INCARNATION));
    }

    @Test
    void staysSilentIfAnotherDataDirectoryHadTheSeat() {
        assertEquals(0, answers(List.of(LEFT), INCARNATION + 1));
    }

    /// Returns how often the node replies to a request in the next epoch, in which all three nodes are stewards.
    private static int answers(List<NodeId> stewardsBefore, long seatedIncarnation) {
        FormedCluster recovered = FormedCluster.firstEpoch(
                        CLUSTER,
                        new ClusterTerms(List.of("a", "b", "c"), List.of(), 3, 4, ""),
                        List.of(
                                new FormedCluster.Member("a", LEFT),
                                new FormedCluster.Member("b", SEATED),
                                new FormedCluster.Member("c", THIRD)))
                .withStewards(new FormedCluster.Stewards(stewardsBefore, 1, 1));
        FormedCluster next = Orders.renewStewards(recovered, new Viewpoint(_ -> true, _ -> false, Map.of(), 0))
                .withStewards(new FormedCluster.Stewards(List.of(LEFT, SEATED, THIRD), 3, 1));
        var step = new Step(
                new Recovery(CLUSTER, 1, 1, new TreeMap<>(Map.of(LEFT, 10L)), new TreeMap<>())
                        .withReplacement(SEATED, seatedIncarnation),
                new ArrayList<>());
        var agreement = new EpochAgreement(
                new Introduction("b", SEATED, INCARNATION, 1),
                recovered,
                Promise.none(0),
                new Random(1),
                Safeguards.ALL);
        agreement.learn(LEFT, next, step);
        var prepare = new RegisterMessage.Prepare(new Ballot(1, LEFT, 1));
        agreement.onRequest(LEFT, new EpochMessage.Ask(next.epoch() + 1, false, prepare), step);
        return step.sent().size();
    }

    private record Step(Recovery recovery, List<EpochMessage> sent) implements EpochStep {

        @Override
        public Now now() {
            return new Now(0, 0);
        }

        @Override
        public void send(FormedCluster.Member to, EpochMessage message) {
            sent.add(message);
        }

        @Override
        public void store(Promise promise) {}

        @Override
        public void adopt(FormedCluster formed, boolean isOwn) {}
    }
}
