package io.murmur.sim.selfrepair;

import static io.murmur.cluster.bootstrap.durable.RepairRecord.Kind.READMIT;
import static io.murmur.cluster.bootstrap.durable.RepairRecord.Kind.REBUILD;
import static io.murmur.cluster.bootstrap.durable.RepairRecord.Kind.REPLACE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.plan.KeyMoves;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.Repairs;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.selfrepair.SelfRepairSettings;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import io.murmur.cluster.selfrepair.SelfRepairStatus.State;
import io.murmur.consensus.register.RegisterMessage;
import io.murmur.consensus.steward.EpochMessage;
import io.murmur.consensus.steward.Promise;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.World;
import io.murmur.sim.selfrepair.RepairCluster.Options;
import io.murmur.testing.Full;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Plays single situations of self-repair in the simulator. A member is replaced after 6 s, and rebuilt after 15 s.
/// Each safeguard has a scenario that does harm without it, in most cases by beginning a repair.
@Execution(ExecutionMode.CONCURRENT)
final class SelfRepairScenariosTest {

    private Safeguards safeguards = Safeguards.ALL;
    private RepairCluster cluster;

    private void start(Options options) {
        cluster = new RepairCluster(new World(77), options, safeguards);
        cluster.run(15);
    }

    private RepairNode node(int index) {
        return cluster.node(index);
    }

    private FormedCluster latest() {
        return cluster.checker().latest();
    }

    private List<RepairRecord.Kind> repairs() {
        return cluster.checker().repairs();
    }

    private void runUntil(BooleanSupplier condition) {
        for (int step = 0; !condition.getAsBoolean(); step++) {
            assertTrue(step < 6_000, () -> "not within a minute: " + node(0).status());
            cluster.run(0.01);
        }
    }

    private void order(BiFunction<FormedCluster, Viewpoint, FormedCluster> change) {
        long epoch = latest().epoch();
        Objects.requireNonNull(node(0).process()).order(change);
        runUntil(() -> Objects.requireNonNull(node(0).volume().formed).epoch() > epoch);
    }

    private void draft(Planning.Kind kind, String name, String value) {
        order((last, viewpoint) -> Orders.draft(last, viewpoint, List.of(new Planning.Change(kind, name, value))));
    }

    private void assignZones(String... zones) {
        for (int index = 0; index < zones.length; index++) {
            draft(Planning.Kind.ZONE, "n" + index, zones[index]);
        }
        order(Orders::commit);
        runUntil(() -> !Steps.hasWork(latest()));
    }

    private void assertStatus(int node, State state, String words) {
        SelfRepairStatus status = node(node).status();
        assertTrue(status.state() == state && status.message().contains(words), status.toString());
    }

    /// Lets the plans end, and checks that the cluster is whole after exactly these repairs.
    private void assertWholeAfter(RepairRecord.Kind... expected) {
        cluster.run(45);
        cluster.checker().checkCopies(cluster.options().writeQuorum());
        assertEquals(List.of(), cluster.checker().violations());
        assertEquals(List.of(expected), repairs());
        assertFalse(Steps.hasWork(latest()));
        for (RepairNode node : cluster.nodes()) {
            assertEquals(State.IDLE, node.status().state());
            assertEquals(expected.length, node.status().repairs());
            assertFalse(latest().partitionMap().partitionsOf(node.volume().node).isEmpty());
        }
    }

    /// Plays a scenario without a safeguard, where a repair must begin, and then with it, where none may.
    ///
    /// @param violation words of what the checker must report without the safeguard; empty if it reports nothing
    private void assertPreventedBy(Safeguard safeguard, String violation, Runnable scenario) {
        safeguards = Safeguards.without(safeguard);
        scenario.run();
        assertFalse(repairs().isEmpty(), "no repair without " + safeguard);
        String violations = cluster.checker().violations().toString();
        assertTrue(violations.contains(violation), violations);
        safeguards = Safeguards.ALL;
        scenario.run();
        assertEquals(List.of(), repairs());
        assertEquals(List.of(), cluster.checker().violations());
    }

    @Test
    void sendsNothingWhileAllMembersAreReachable() {
        start(Options.of(3));
        cluster.isDropped = (_, message) -> {
            throw new AssertionError("sent " + message);
        };
        assertWholeAfter();
    }

    @Test
    void replacesAMemberThatReturnsEmpty() {
        start(Options.of(3));
        node(0).destroyVolume();
        cluster.run(5);
        assertStatus(2, State.WAITING, "n0 is back with an empty data directory; it is replaced when");
        runUntil(() -> node(2).status().state() == State.REPAIRING);
        assertWholeAfter(REPLACE);
        assertEquals(3, latest().stewards().nodes().size());
    }

    @Test
    void rebuildsAfterALongPartitionAndGivesTheNodeItsPlaceBack() {
        start(Options.of(4));
        draft(Planning.Kind.WEIGHT, "n3", "70");
        assignZones("a", "b", "c", "c");
        cluster.isolate(3);
        cluster.run(60);
        assertEquals(
                List.of("n0", "n1", "n2"),
                latest().members().stream().map(FormedCluster.Member::name).toList());
        assertStatus(0, State.IDLE, "");
        assertStatus(3, State.NEEDS_OPERATOR, "n3 reaches no majority");
        cluster.heal();
        assertWholeAfter(REBUILD, READMIT);
        FormedCluster.Member returned = Objects.requireNonNull(latest().member("n3"));
        assertEquals(List.of("c", 70), List.of(returned.zone(), returned.weight()));
        assertEquals(List.of(), latest().mayReturn());
    }

    @Test
    void admitsANodeThatReturnsDuringTheRebuild() {
        start(Options.of(5));
        node(1).crash();
        runUntil(() -> !repairs().isEmpty());
        node(1).start();
        assertWholeAfter(REBUILD, READMIT);
    }

    @Test
    void replacesAgainWhenTheOldVolumeReturnsDuringTheReplacement() {
        start(Options.of(3));
        Volume old = node(2).restartEmpty();
        runUntil(() ->
                !latest().partitionMap().partitionsOf(node(2).volume().node).isEmpty());
        assertTrue(Steps.hasWork(latest()));
        node(2).restartWith(old);
        assertWholeAfter(REPLACE, REPLACE);
    }

    @Test
    void setsDataAsideOnlyOnceItHasLearnedOfItsLoss() {
        start(Options.of(4));
        Volume old = node(3).volume();
        cluster.isolate(3);
        runUntil(() -> !repairs().isEmpty());
        node(3).restartWith(old);
        cluster.run(20);
        assertSame(old, node(3).volume());
        cluster.heal();
        assertWholeAfter(REBUILD, READMIT);
        assertEquals(1, cluster.checker().setAsideCount());
    }

    /// Two nodes start with each other's volumes, until an operator notices it.
    private void swapVolumes() {
        start(Options.of(3));
        Volume first = node(1).volume();
        Volume second = node(2).volume();
        node(1).restartWith(second);
        node(2).restartWith(first);
        cluster.run(20);
        node(1).restartWith(first);
        node(2).restartWith(second);
    }

    @Test
    void keepsTheVolumeOfAnotherMember() {
        safeguards = Safeguards.without(Safeguard.SET_ASIDE_ONLY_IF_LOST);
        swapVolumes();
        cluster.checker().checkCopies(1);
        String violations = cluster.checker().violations().toString();
        assertTrue(violations.contains("but is not lost") && violations.contains("has 0 copies"), violations);
        safeguards = Safeguards.ALL;
        swapVolumes();
        assertWholeAfter();
    }

    @Test
    void keepsDataThatAnotherClusterOrAnOldEpochDeclaresLost() {
        start(Options.of(4));
        Volume volume = node(3).volume();
        FormedCluster first = latest();
        var without = new Viewpoint(member -> !member.equals(volume.node), _ -> false, cluster.addresses(), 0);
        var other = FormedCluster.firstEpoch(new ClusterId(0, 0x78), first.terms(), first.members());
        cluster.send(node(0), "n3", new EpochMessage.Decided(Repairs.rebuild(other, without, volume.node)));
        cluster.run(1);
        order(Orders::renewStewards);
        cluster.run(1);
        cluster.send(node(0), "n3", new EpochMessage.Decided(Repairs.rebuild(first, without, volume.node)));
        assertWholeAfter();
        assertSame(volume, node(3).volume());
    }

    /// Replaces one node again and again, until self-repair waits or the checker objects.
    private void fillEpochWithLostNodes() {
        start(Options.of(3));
        cluster.frameBytesMax = 1 << 10;
        while (node(0).status().state() != State.NEEDS_OPERATOR
                && cluster.checker().violations().isEmpty()) {
            assertTrue(repairs().size() < 100);
            node(2).destroyVolume();
            cluster.run(12);
            runUntil(() -> !Steps.hasWork(latest()));
            cluster.run(2);
        }
    }

    @Test
    @Full
    void waitsBeforeTheLostNodesFillTheEpoch() {
        safeguards = Safeguards.without(Safeguard.REPAIR_FITS_INTO_FRAME);
        fillEpochWithLostNodes();
        String violations = cluster.checker().violations().toString();
        assertTrue(violations.contains("does not fit into a frame"), violations);
        safeguards = Safeguards.ALL;
        fillEpochWithLostNodes();
        int count = repairs().size();
        assertStatus(0, State.NEEDS_OPERATOR, count + " lost nodes, nearly fills a frame. Raise murmur.frames");
        cluster.frameBytesMax *= 2;
        assertWholeAfter(Collections.nCopies(count + 1, REPLACE).toArray(RepairRecord.Kind[]::new));
    }

    @Test
    void rebuildsWhenTheReplacementNeverStarts() {
        start(Options.of(4));
        node(2).destroyVolume();
        runUntil(() -> !repairs().isEmpty());
        node(2).crash();
        cluster.run(60);
        assertFalse(Steps.hasWork(latest()));
        node(2).start();
        assertWholeAfter(REPLACE, REBUILD, READMIT);
    }

    @Test
    void givesUpOnANodeThatKeepsLosingItsDisk() {
        start(Options.of(3));
        node(2).destroyVolume();
        for (int count = 1; count <= 3; count++) {
            int expected = count;
            runUntil(() -> repairs().size() == expected);
            node(2).destroyVolume();
        }
        cluster.run(30);
        assertStatus(0, State.NEEDS_OPERATOR, "its last 3 repairs did not finish");
    }

    @Test
    void waitsWhenASecondNodeFailsDuringARepair() {
        start(Options.of(5));
        node(3).destroyVolume();
        runUntil(() -> !repairs().isEmpty());
        Volume unmounted = node(4).restartEmpty();
        cluster.run(40);
        assertStatus(0, State.NEEDS_OPERATOR, "another plan is running");
        node(4).restartWith(unmounted);
        assertWholeAfter(REPLACE);
    }

    /// Starts a cluster that spaces its replacements, and replaces n0, whose volume is only unmounted.
    private void replaceFirstWithSpacing(int nodes, long spacingMillis) {
        start(Options.of(nodes));
        for (RepairNode node : cluster.nodes()) {
            node.settings = new SelfRepairSettings(true, 15_000, 6_000, spacingMillis);
            node.restartWith(node.volume());
        }
        cluster.run(5);
        node(0).restartEmpty();
        runUntil(() -> !repairs().isEmpty() && !Steps.hasWork(latest()));
        cluster.run(2);
    }

    /// Reboots n1 without its volume after n0. All members restart meanwhile, and the refilled n0 is the proposer.
    private Volume rebootSecondWithoutVolume() {
        replaceFirstWithSpacing(3, 600_000);
        Volume unmounted = node(1).restartEmpty();
        cluster.run(3);
        List.of(node(0), node(2)).forEach(node -> node.restartWith(node.volume()));
        cluster.run(20);
        return unmounted;
    }

    @Test
    void waitsWhenASecondNodeReturnsEmptySoonAfterTheFirst() {
        safeguards = Safeguards.without(Safeguard.REPAIR_SPACES_REPLACEMENTS);
        rebootSecondWithoutVolume();
        String violations = cluster.checker().violations().toString();
        assertTrue(violations.contains("too soon after the replacement of n0"), violations);
        safeguards = Safeguards.ALL;
        Volume unmounted = rebootSecondWithoutVolume();
        assertStatus(0, State.NEEDS_OPERATOR, "Check the mounts of both, and restart n1 with its volume");
        assertStatus(2, State.NEEDS_OPERATOR, "run murmur plan replace n1 and murmur plan commit");
        node(1).restartWith(unmounted);
        assertWholeAfter(REPLACE);
    }

    @Test
    void operatorReplacesTheSecondNodeAndTheThirdWaitsToo() {
        rebootSecondWithoutVolume();
        draft(Planning.Kind.REPLACE, "n1", "");
        order(Orders::commit);
        assertWholeAfter(REPLACE);
        node(2).restartEmpty();
        cluster.run(20);
        assertStatus(0, State.NEEDS_OPERATOR, "n0 needed a repair shortly before");
    }

    @Test
    void spacingEndsAndDoesNotDelayTheSameNode() {
        replaceFirstWithSpacing(3, 60_000);
        node(0).restartWith(cluster.volumeOf(latest().lost().getFirst().member().node()));
        runUntil(() -> repairs().size() == 2 && !Steps.hasWork(latest()));
        cluster.run(60);
        node(1).destroyVolume();
        runUntil(() -> repairs().size() == 3);
        assertWholeAfter(REPLACE, REPLACE, REPLACE);
    }

    @Test
    void secondNodeStillWaitsForAnOperatorWhenTheSpacingHasPassed() {
        replaceFirstWithSpacing(3, 60_000);
        node(1).restartEmpty();
        cluster.run(120);
        assertStatus(2, State.NEEDS_OPERATOR, "replace-spacing");
        assertEquals(List.of(REPLACE), repairs());
    }

    @Test
    void rebuildIsNotSpacedButDoesNotEndTheSpacing() {
        replaceFirstWithSpacing(4, 600_000);
        node(3).crash();
        runUntil(() -> repairs().size() == 2 && !Steps.hasWork(latest()));
        cluster.run(2);
        node(1).restartEmpty();
        cluster.run(20);
        assertStatus(2, State.NEEDS_OPERATOR, "replace-spacing");
        assertEquals(List.of(REPLACE, REBUILD), repairs());
    }

    @Test
    void pointsBeneathTheMountsWhenReplacedVolumesReturn() {
        start(Options.of(3));
        List<Volume> volumes = cluster.nodes().stream().map(RepairNode::volume).toList();
        for (RepairNode node : cluster.nodes()) {
            int before = repairs().size();
            node.restartEmpty();
            runUntil(() -> repairs().size() > before && !Steps.hasWork(latest()));
            cluster.run(2);
        }
        cluster.nodes().forEach(RepairNode::crash);
        List.of(0, 1, 2).forEach(index -> node(index).restartWith(volumes.get(index)));
        cluster.run(30);
        assertStatus(2, State.NEEDS_OPERATOR, "Earlier directories of n0, n1 were declared lost");
        assertStatus(2, State.NEEDS_OPERATOR, "newer data lies beneath the mount point");
    }

    @Test
    void advisesReplacingTwoNodesOnlyIfEachPartitionKeepsAMajority() {
        start(new Options(5, 5, 3, false));
        List.of(node(3), node(4)).forEach(RepairNode::destroyVolume);
        cluster.run(15);
        assertStatus(0, State.NEEDS_OPERATOR, "run murmur plan replace for each one");
    }

    @Test
    void leavesAFlappingNodeAlone() {
        start(Options.of(4));
        for (int round = 0; round < 5; round++) {
            node(3).crash();
            cluster.run(12);
            assertStatus(1, State.WAITING, "rebuilt on the other nodes when all members have seen that for 15 s");
            node(3).start();
            cluster.run(0.1);
        }
        assertWholeAfter();
    }

    @Test
    void waitsWhenTwoDisksAreLostAtOnce() {
        assertPreventedBy(Safeguard.REPAIR_NEEDS_ALL_REPORTS, "has 0 copies", () -> {
            start(Options.of(5));
            cluster.run(30);
            node(3).restartEmpty();
            node(4).destroyVolume();
            cluster.run(30);
        });
        assertStatus(0, State.NEEDS_OPERATOR, "more than one member is missing (n3, n4)");
        assertStatus(0, State.NEEDS_OPERATOR, "If their data is really lost, run murmur recover");
    }

    @Test
    void lastOfThreeNodesAsksForARecovery() {
        start(Options.of(3));
        node(1).destroyVolume();
        node(2).destroyVolume();
        cluster.run(30);
        assertStatus(0, State.NEEDS_OPERATOR, "run murmur recover");
        assertEquals(1, latest().epoch());
    }

    @Test
    void neverRepairsWithFewerThanThreeReplicas() {
        for (int replicas = 1; replicas <= 2; replicas++) {
            start(new Options(4, replicas, replicas, false));
            node(3).restartEmpty();
            cluster.run(20);
            assertStatus(0, State.NEEDS_OPERATOR, "may lack acknowledged writes");
            assertEquals(List.of(), repairs());
        }
    }

    @Test
    void waitsWhileAnotherMemberIsDamaged() {
        assertPreventedBy(Safeguard.REPAIR_NEEDS_INTACT_MEMBERS, "has 0 copies", () -> {
            start(Options.of(3));
            node(1).corruptRows();
            node(2).restartEmpty();
            cluster.run(20);
        });
        assertStatus(0, State.NEEDS_OPERATOR, "n1 lacks data or has corrupt rows");
        assertStatus(0, State.NEEDS_OPERATOR, "Wait if n1 is starting or catching up");
    }

    @Test
    void ignoresReportsFromBeforeTheDamage() {
        assertPreventedBy(Safeguard.REPAIR_NEEDS_FRESH_REPORTS, "has 0 copies", () -> {
            start(Options.of(3));
            draft(Planning.Kind.BALANCE, "", "");
            node(2).restartEmpty();
            cluster.run(15);
            cluster.isDropped = (_, message) -> message instanceof EpochMessage.Report;
            node(1).corruptRows();
            order(Orders::abort);
            cluster.run(10);
        });
    }

    @Test
    void waitsIfTheNodeMayHoldTheOnlyCopy() {
        assertPreventedBy(Safeguard.REPAIR_SPARES_SOLE_COPIES, "has 0 copies", () -> {
            start(new Options(3, 3, 1, false));
            node(2).restartEmpty();
            cluster.run(20);
        });
        assertStatus(0, State.NEEDS_OPERATOR, "murmur plan namespace default expendable=on");
        var rules = new FormedCluster.Rules(3, new Options(3, 3, 1, true).settingsText());
        var change = new Planning.Change(Planning.Kind.NAMESPACE, "default", "expendable=on", rules);
        order((last, viewpoint) -> Orders.draft(last, viewpoint, List.of(change)));
        order(Orders::commit);
        runUntil(() -> repairs().equals(List.of(REPLACE)));
    }

    @Test
    void waitsIfWritesAreNotSyncedUnlessTheyAreExpendable() {
        start(new Options(3, 3, 2, false, false));
        node(2).restartEmpty();
        cluster.run(20);
        assertStatus(0, State.NEEDS_OPERATOR, "whose durability is os");
        start(new Options(3, 3, 2, true, false));
        node(2).restartEmpty();
        runUntil(() -> repairs().equals(List.of(REPLACE)));
    }

    @Test
    void waitsIfClientsLowerTheWriteQuorum() {
        start(Options.of(3));
        node(1).weakNamespaces = List.of("default");
        node(2).restartEmpty();
        cluster.run(20);
        assertStatus(0, State.NEEDS_OPERATOR, "which clients write with W 1");
    }

    @Test
    void waitsWhileOneMemberStillHearsTheNode() {
        assertPreventedBy(Safeguard.REPAIR_NEEDS_SILENCE, "its node was heard", () -> {
            start(Options.of(4));
            for (int other = 0; other < 3; other++) {
                cluster.cut(other, 3);
            }
            cluster.cut(3, 0);
            cluster.cut(3, 1);
            cluster.run(30);
        });
        assertStatus(0, State.NEEDS_OPERATOR, "n2 still hears it");
    }

    @Test
    void timeWithoutAMajorityDoesNotCount() {
        assertPreventedBy(Safeguard.REPAIR_RESTARTS_TIMERS, "", () -> {
            start(Options.of(4));
            List.of(0, 1, 2).forEach(cluster::isolate);
            cluster.run(30);
            cluster.heal();
            cluster.isolate(3);
            cluster.run(10);
        });
    }

    @Test
    void stalledOrRestartedMemberBeginsItsTimerAgain() {
        start(Options.of(5));
        node(4).crash();
        cluster.run(10);
        node(0).isStalled = true;
        cluster.run(20);
        node(0).isStalled = false;
        cluster.run(10);
        node(1).restartWith(node(1).volume());
        cluster.run(12);
        assertEquals(List.of(), repairs());
        cluster.run(10);
        assertEquals(List.of(REBUILD), repairs());
    }

    @Test
    void secondProcessDoesNotReplaceAMemberThatRestarts() {
        assertPreventedBy(Safeguard.REPAIR_IGNORES_SECOND_PROCESS, "", () -> {
            start(Options.of(3));
            cluster.runSecondProcess(node(2), 40);
            cluster.run(20);
            assertEquals(List.of(), repairs());
            node(2).crash();
            cluster.run(20);
        });
        assertStatus(0, State.NEEDS_OPERATOR, "too few nodes remain for 3 replicas");
    }

    @Test
    void waitsForTheDraftOfAnOperator() {
        assertPreventedBy(Safeguard.REPAIR_YIELDS_TO_PLANS, "", () -> {
            start(Options.of(3));
            draft(Planning.Kind.BALANCE, "", "");
            node(2).destroyVolume();
            cluster.run(20);
            assertEquals(1, latest().planning().draft().size());
        });
        assertStatus(1, State.NEEDS_OPERATOR, "a draft");
        order(Orders::abort);
        assertWholeAfter(REPLACE);
    }

    @Test
    void cancelsAMoveOfKeysThatWaitsForTheLostMember() {
        start(Options.of(4));
        var target = new FormedCluster.Rules(latest().rules().replicas(), "default{protocol=raft}");
        var change = new Planning.Change(Planning.Kind.NAMESPACE, "default", "protocol=raft", target);
        order((last, viewpoint) -> Orders.draft(last, viewpoint, List.of(change)));
        order((last, viewpoint) ->
                KeyMoves.begin(last, viewpoint, rules -> new KeyMoves.RunRules(last.rules(), rules)));
        node(3).destroyVolume();
        runUntil(() -> !repairs().isEmpty());
        assertEquals(
                KeyMove.Phase.CANCELLED,
                Objects.requireNonNull(latest().keyMove()).phase());
        assertEquals(List.of(), cluster.checker().violations());
    }

    @Test
    void waitsForThePlanOfAnOperator() {
        assertPreventedBy(Safeguard.REPAIR_YIELDS_TO_PLANS, "began during another plan", () -> {
            start(Options.of(4));
            draft(Planning.Kind.WEIGHT, "n3", "1000");
            order(Orders::commit);
            node(3).crash();
            cluster.run(30);
        });
        assertStatus(1, State.NEEDS_OPERATOR, "another plan is running");
    }

    @Test
    void keepsReplicasInSeparateZones() {
        assertPreventedBy(Safeguard.REPAIR_KEEPS_ZONES_APART, "", () -> {
            start(Options.of(4));
            assignZones("a", "a", "b", "c");
            node(3).crash();
            cluster.run(30);
        });
        assertStatus(0, State.NEEDS_OPERATOR, "too few zones");
    }

    @Test
    void needsDiskSpaceOnTheReceivers() {
        assertPreventedBy(Safeguard.REPAIR_NEEDS_DISK_SPACE, "", () -> {
            start(Options.of(4));
            node(1).spareBytes = 1 << 28;
            node(3).crash();
            cluster.run(30);
        });
        assertStatus(0, State.NEEDS_OPERATOR, "n1 has too little disk space");
        // This is enough for two partitions of average size, but not if one of them holds a whole namespace.
        node(1).spareBytes = 1 << 30;
        cluster.largePartitions = Set.of(0, 1, 2, 3, 4, 5, 6, 7);
        cluster.run(5);
        assertEquals(List.of(), repairs());
        cluster.largePartitions = Set.of();
        runUntil(() -> !repairs().isEmpty());
    }

    @Test
    void waitsUntilEveryMemberCanStoreTheEpoch() {
        assertPreventedBy(Safeguard.REPAIR_NEEDS_DISK_SPACE, "", () -> {
            start(Options.of(3));
            node(1).spareBytes = 0;
            node(1).isDiskFull = true;
            node(2).destroyVolume();
            cluster.run(20);
        });
        assertStatus(0, State.NEEDS_OPERATOR, "n1 has too little disk space to store the repair");
        // A disk that is only below its reserve does not prevent a replacement.
        node(1).isDiskFull = false;
        assertWholeAfter(REPLACE);
    }

    @Test
    void asksForAnOperatorIfTooFewStewardsVote() {
        start(Options.of(3));
        node(2).restartEmpty();
        node(1).volume().promise = Promise.none(0);
        node(1).restartWith(node(1).volume());
        cluster.run(25);
        assertStatus(0, State.WAITING, "about to decide");
        cluster.run(30);
        assertStatus(0, State.NEEDS_OPERATOR, "no majority of the stewards");
        assertStatus(1, State.NEEDS_OPERATOR, "no majority of the stewards");
        assertEquals(List.of(), repairs());
    }

    @Test
    void withdrawsARepairWhenTheNodeReturns() {
        assertPreventedBy(Safeguard.WITHDRAW_OUTDATED_REPAIR, "", () -> {
            start(Options.of(3));
            cluster.isDropped = (_, message) -> message instanceof EpochMessage.Ask;
            Volume old = node(2).restartEmpty();
            runUntil(() -> Objects.requireNonNull(node(0).process()).isProposing());
            node(2).restartWith(old);
            cluster.run(15);
            cluster.isDropped = (_, _) -> false;
            cluster.run(5);
        });
    }

    /// Only the proposer accepts the repair, and is then cut off. The other two take writes, of which the returned
    /// node later has the only copy.
    @Test
    void settlesARepairThatOnlyItsProposerAccepted() {
        assertPreventedBy(Safeguard.SETTLE_ABANDONED_REPAIR, "has 0 copies", () -> {
            start(Options.of(3));
            cluster.isDropped = (_, message) ->
                    message instanceof EpochMessage.Ask ask && ask.request() instanceof RegisterMessage.Accept;
            Volume old = node(2).restartEmpty();
            runUntil(() -> !node(0).volume().promise.acceptor().accepted().equals(RegisterMessage.Accept.NOTHING));
            cluster.isolate(0);
            cluster.isDropped = (_, _) -> false;
            node(2).restartWith(old);
            cluster.run(15);
            node(1).corruptRows();
            cluster.heal();
            cluster.run(5);
        });
    }

    @Test
    void pauseHoldsBackRepairsAndReturningNodes() {
        start(Options.of(4));
        order((last, viewpoint) -> Repairs.pause(last, viewpoint, true));
        node(3).crash();
        cluster.run(40);
        assertStatus(1, State.PAUSED, "murmur plan self-repair resume");
        order((last, viewpoint) -> Repairs.pause(last, viewpoint, false));
        cluster.run(12);
        assertEquals(List.of(), repairs());
        runUntil(() -> !repairs().isEmpty() && !Steps.hasWork(latest()));
        cluster.run(2);
        order((last, viewpoint) -> Repairs.pause(last, viewpoint, true));
        node(3).start();
        cluster.run(10);
        assertEquals(List.of(REBUILD), repairs());
        order((last, viewpoint) -> Repairs.pause(last, viewpoint, false));
        assertWholeAfter(REBUILD, READMIT);
    }

    @Test
    void mostCautiousSettingsApply() {
        start(Options.of(4));
        node(3).crash();
        restartN2With(new SelfRepairSettings(false, 15_000, 6_000));
        assertStatus(0, State.NEEDS_OPERATOR, "murmur.self-repair.enabled is off on n2");
        assertStatus(2, State.OFF, "");
        restartN2With(new SelfRepairSettings(true, SelfRepairSettings.NEVER, 6_000));
        assertStatus(0, State.WAITING, "rebuild-after is off");
        restartN2With(new SelfRepairSettings(true, 60_000, 6_000));
        assertStatus(0, State.WAITING, "for 1 min");
        runUntil(() -> !repairs().isEmpty());
    }

    private void restartN2With(SelfRepairSettings settings) {
        node(2).settings = settings;
        node(2).restartWith(node(2).volume());
        cluster.run(40);
        assertEquals(List.of(), repairs());
    }

    @Test
    void waitsForAnUpgradeAndForARecovery() {
        start(Options.of(3));
        cluster.isUpgraded = false;
        cluster.isDropped = (_, message) -> {
            throw new AssertionError("sent " + message);
        };
        node(2).destroyVolume();
        cluster.run(20);
        assertStatus(0, State.OFF, "a version that supports self-repair");
        cluster.isDropped = (_, _) -> false;
        cluster.isUpgraded = true;
        cluster.isRecovering = true;
        cluster.run(20);
        assertStatus(0, State.WAITING, "murmur recover");
        cluster.isRecovering = false;
        assertWholeAfter(REPLACE);
    }
}
