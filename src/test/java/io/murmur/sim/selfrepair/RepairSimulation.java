package io.murmur.sim.selfrepair;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.cluster.namespace.Switches;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.Repairs;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import io.murmur.machine.Safeguards;
import io.murmur.sim.World;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiFunction;

/// One seeded run of self-repair under faults. Afterwards the faults end, and the cluster must become whole again.
///
/// Data is destroyed only on one node of a healthy cluster, and never with W = 1. All other faults keep their data, and
/// strike at any time. No write therefore has to be lost, and the checker excuses none.
final class RepairSimulation {

    private static final int FAULT_SECONDS = 150;
    private static final int FAULT_SECONDS_MAX = 30;
    private static final int HEALTHY_SECONDS = 6;
    private static final int HEALING_SECONDS_MAX = 240;

    /// The result of a run.
    ///
    /// @param neededOperator whether the operator had to replace a member or to empty a volume
    /// @param volumesEmptied the volumes that were declared lost before they learned of their admission
    /// @param overtakenHeartbeats see [RepairCluster#overtakenHeartbeats]
    record Result(
            long seed,
            RepairCluster.Options options,
            List<String> violations,
            List<RepairRecord.Kind> repairs,
            int writes,
            int volumesSetAside,
            boolean neededOperator,
            int volumesEmptied,
            int overtakenHeartbeats,
            long traceHash) {}

    private final World world;
    private final SplittableRandom random;
    private final RepairCluster cluster;
    private int healthySeconds;
    private boolean neededOperator;
    private int volumesEmptied;

    private RepairSimulation(long seed, Safeguards safeguards) {
        this.world = new World(seed);
        this.random = world.stream();
        int nodes = 3 + random.nextInt(4);
        int replicas = nodes >= 5 && random.nextBoolean() ? 5 : 3;
        int writeQuorum = random.nextBoolean() ? replicas / 2 + 1 : 1 + random.nextInt(replicas);
        var options = new RepairCluster.Options(nodes, replicas, writeQuorum, writeQuorum == 1 && random.nextBoolean());
        this.cluster = new RepairCluster(world, options, safeguards);
        cluster.lossPercent = random.nextBoolean() ? 0 : random.nextInt(10);
    }

    static Result run(long seed, Safeguards safeguards) {
        RepairSimulation simulation = new RepairSimulation(seed, safeguards);
        simulation.injectFaults();
        simulation.awaitHealing();
        RepairChecker checker = simulation.cluster.checker();
        return new Result(
                seed,
                simulation.cluster.options(),
                checker.violations(),
                checker.repairs(),
                checker.writeCount(),
                checker.setAsideCount(),
                simulation.neededOperator,
                simulation.volumesEmptied,
                simulation.cluster.overtakenHeartbeats(),
                simulation.world.traceHash());
    }

    private void injectFaults() {
        for (int second = 0; second < FAULT_SECONDS; second++) {
            runOneSecond();
            if (random.nextInt(healthySeconds >= HEALTHY_SECONDS ? 2 : 16) == 0) {
                injectFault();
                healthySeconds = 0;
            }
        }
    }

    private void runOneSecond() {
        cluster.run(1);
        healthySeconds = isHealthy() ? healthySeconds + 1 : 0;
    }

    private boolean isHealthy() {
        FormedCluster latest = cluster.checker().latest();
        return !Steps.hasWork(latest)
                && cluster.nodes().stream()
                        .allMatch(node -> node.isServing()
                                && !Objects.requireNonNull(node.process()).isProposing()
                                && latest.equals(node.volume().formed)
                                && cluster.nodes().stream().allMatch(other -> cluster.areConnected(node, other)));
    }

    private void injectFault() {
        int index = random.nextInt(cluster.nodes().size());
        RepairNode node = cluster.node(index);
        boolean mayDestroy = healthySeconds >= HEALTHY_SECONDS
                && (cluster.options().writeQuorum() > 1 || cluster.options().isExpendable());
        switch (random.nextInt(mayDestroy ? 13 : 9)) {
            case 0 -> {
                node.crash();
                later(node::start);
            }
            case 1 -> {
                cluster.isolate(index);
                later(cluster::heal);
            }
            case 2 -> cutSomeLinks(index);
            case 3 -> {
                node.isStalled = true;
                later(() -> node.isStalled = false);
            }
            case 4 -> flap(node);
            case 5, 6 -> unmount(node);
            case 7 -> operate(node);
            case 8 -> cluster.runSecondProcess(node, random.nextInt(FAULT_SECONDS_MAX));
            default -> loseData(index);
        }
    }

    private void later(Runnable action) {
        world.after(random.nextLong(FAULT_SECONDS_MAX * 1_000 * World.MILLI), action);
    }

    private void cutSomeLinks(int index) {
        for (int other = 0; other < cluster.nodes().size(); other++) {
            if (random.nextInt(4) != 0) {
                cluster.cut(index, other);
            }
            if (random.nextInt(4) != 0) {
                cluster.cut(other, index);
            }
        }
        later(cluster::heal);
    }

    private void flap(RepairNode node) {
        node.crash();
        for (int start = 0; start < 3; start++) {
            later(() -> {
                node.start();
                world.after(random.nextLong(2_000 * World.MILLI), node::crash);
            });
        }
        world.after((FAULT_SECONDS_MAX + 2) * 1_000 * World.MILLI, node::start);
    }

    private void unmount(RepairNode node) {
        Volume volume = node.restartEmpty();
        later(() -> node.restartWith(volume));
    }

    /// Destroys the data of a node. In half of the cases, the volume of another node is unmounted at the same time.
    private void loseData(int index) {
        if (random.nextInt(3) == 0) {
            cluster.node(index).acceptLoss();
        } else {
            cluster.node(index).destroyVolume();
        }
        if (random.nextBoolean()) {
            unmount(cluster.node((index + 1) % cluster.nodes().size()));
        }
    }

    private void operate(RepairNode node) {
        if (random.nextBoolean()) {
            order((last, viewpoint) -> Repairs.pause(last, viewpoint, true));
            later(() -> order((last, viewpoint) -> Repairs.pause(last, viewpoint, false)));
        } else {
            var change = new Planning.Change(Planning.Kind.WEIGHT, node.name(), "" + (50 + random.nextInt(100)));
            order((last, viewpoint) -> Orders.draft(last, viewpoint, List.of(change)));
            later(() -> order(Orders::commit));
        }
    }

    private void order(BiFunction<FormedCluster, Viewpoint, FormedCluster> change) {
        RepairProcess process =
                cluster.node(random.nextInt(cluster.nodes().size())).process();
        if (process != null) {
            process.order(change);
        }
    }

    private void awaitHealing() {
        // Let the scheduled faults end.
        cluster.run(FAULT_SECONDS_MAX + 3);
        cluster.lossPercent = 0;
        healthySeconds = 0;
        for (int second = 0; second < HEALING_SECONDS_MAX && healthySeconds < HEALTHY_SECONDS; second++) {
            actAsOperator();
            runOneSecond();
        }
        RepairChecker checker = cluster.checker();
        checker.require(healthySeconds >= HEALTHY_SECONDS, "the cluster has not healed: " + statuses());
        checker.checkCopies(cluster.options().writeQuorum());
    }

    /// Mounts the volumes of members again, ends a pause and discards a draft. Replaces a member only if a plan
    /// keeps self-repair from doing so. Empties a volume that was declared lost before it learned of its admission.
    private void actAsOperator() {
        FormedCluster latest = cluster.checker().latest();
        for (RepairNode node : cluster.nodes()) {
            FormedCluster.Member member = latest.member(node.name());
            if (member != null
                    && !member.node().equals(node.volume().node)
                    && !cluster.volumeOf(member.node()).isDestroyed) {
                node.restartWith(cluster.volumeOf(member.node()));
            } else if (node.volume().formed == null && latest.lostNodes().contains(node.volume().node)) {
                neededOperator = true;
                volumesEmptied++;
                node.restartEmpty();
            }
        }
        if (latest.planning().repairs().isPaused()) {
            order((last, viewpoint) -> Repairs.pause(last, viewpoint, false));
        } else if (!latest.planning().draft().isEmpty()) {
            order((last, viewpoint) -> last.planning().draft().isEmpty()
                    ? Orders.renewStewards(last, viewpoint)
                    : Orders.abort(last, viewpoint));
        } else {
            statuses().stream()
                    .filter(status -> status.state() == SelfRepairStatus.State.NEEDS_OPERATOR
                            && status.message().contains("another plan is running")
                            && latest.idOf(status.node()) != null
                            && cluster.volumeOf(latest.idOf(status.node())).isDestroyed)
                    .findFirst()
                    .ifPresent(status -> replace(status.node(), latest.epoch()));
        }
    }

    private void replace(String name, long epoch) {
        neededOperator = true;
        var change = new Planning.Change(Planning.Kind.REPLACE, name, "");
        order((last, viewpoint) -> last.epoch() == epoch
                ? Orders.commit(withDraft(last, change), viewpoint)
                : Orders.renewStewards(last, viewpoint));
    }

    /// Returns the same epoch with a draft, so that one epoch can draft and commit a change.
    private static FormedCluster withDraft(FormedCluster last, Planning.Change change) {
        Planning planning = last.planning();
        return new FormedCluster(
                last.cluster(),
                last.terms(),
                last.members(),
                last.partitionMap(),
                last.rules(),
                last.stewards(),
                last.lost(),
                new Planning(
                        List.of(change), planning.plan(), planning.outcome(), planning.repairs(), 0, Switches.NONE),
                last.placement(),
                last.functions(),
                Links.NONE);
    }

    private List<SelfRepairStatus> statuses() {
        return cluster.nodes().stream()
                .filter(node -> node.process() != null)
                .map(RepairNode::status)
                .toList();
    }
}
