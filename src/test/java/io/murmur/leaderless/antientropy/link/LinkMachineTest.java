package io.murmur.leaderless.antientropy.link;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests the machine by inputs and outputs. `LinkedSimulationTest` runs it with whole regions.
final class LinkMachineTest {

    private static final NodeId OWN = new NodeId(0xA);
    private static final NodeId REMOTE = new NodeId(0xB);

    private final RecordedOutputs<LinkNotice> out = new RecordedOutputs<>();
    private boolean hasCompleteData;

    private static ClusterState aloneIn(NodeId node) {
        return TestCluster.of(node, TestCluster.map(1, List.of(node)), _ -> true);
    }

    private boolean fetchesAtTick(LinkMachine machine) {
        var other =
                new LinkedCluster(new ClusterId(0, 2), aloneIn(REMOTE), false, LinkedCluster.UP, 0, LinkedCluster.UP);
        ClusterState cluster =
                aloneIn(OWN).withLinked(new LinkedClusters(new ClusterId(0, 1), List.of(other), Set.of(), false));
        machine.on(new LinkInput.Ticked(Set.of()), cluster, new Now(0, 0), out);
        return out.drain().stream()
                .anyMatch(output -> output instanceof Output.Send<LinkNotice>(_, SyncRequest _, _));
    }

    private LinkMachine machine(Safeguards safeguards) {
        ExchangeSettings usual = ExchangeSettings.DEFAULT;
        var pulls = new ExchangeSettings(
                usual.intervalMillis(),
                0,
                usual.retryMillis(),
                usual.attemptsMax(),
                1024,
                usual.hotBytesMax(),
                usual.rate(),
                usual.compareAllMillis(),
                usual.partitionsMax(),
                usual.segmentsMax(),
                usual.sweep(),
                safeguards);
        return new LinkMachine(LinkSettings.of(pulls), new DialogueTable(7), () -> hasCompleteData);
    }

    /// A replica with an empty clock would ask for everything, and keep values whose deletes its own region has purged.
    @Test
    void replicaThatLacksDataFetchesNothing() {
        LinkMachine machine = machine(Safeguards.ALL);
        assertFalse(fetchesAtTick(machine));
        hasCompleteData = true;
        assertTrue(fetchesAtTick(machine));
    }

    @Test
    void withoutSafeguardReplicaThatLacksDataFetches() {
        assertTrue(fetchesAtTick(machine(Safeguards.without(Safeguard.LINK_NEEDS_COMPLETE_DATA))));
    }
}
