package io.murmur.load.operator;

import io.murmur.load.scene.FaultInjector;
import java.io.IOException;
import java.util.random.RandomGenerator;

/// Runs the steps of a cluster with self-repair. A step fails if the cluster makes a repair that the step does not
/// expect.
///
/// The drill's `rebuild-after` is so short that a restart on a busy machine can reach it. That must not fail the drill:
///
/// - Three members cannot rebuild, so ordinary steps run there with self-repair active. With four members, the operator
///   pauses it for them, as for maintenance.
/// - A self-repair step measures each absence that it wants to be short. If one was too long, the step allows the
///   rebuild and starts again.
final class RepairSteps {

    private static final int ATTEMPTS = 3;
    private static final int WRITES = 10;

    /// An ordinary step.
    interface Ordinary {
        /// Runs the step, and returns whether its timing was as intended.
        boolean perform() throws IOException;
    }

    private final Cluster cluster;
    private final Ledgers ledgers;
    private final Inspection inspection;
    private final DiskLosses losses;
    private final FaultInjector hittable;
    private final RepairSettings settings;

    RepairSteps(
            Cluster cluster,
            Ledgers ledgers,
            Inspection inspection,
            DiskLosses losses,
            FaultInjector hittable,
            RepairSettings settings) {
        this.cluster = cluster;
        this.ledgers = ledgers;
        this.inspection = inspection;
        this.losses = losses;
        this.hittable = hittable;
        this.settings = settings;
    }

    /// Returns whether a node must join or leave before an action.
    boolean needsResize(Action action) {
        return switch (action) {
            case ABSENCE, LONG_PARTITION, FLAPPING, RETURN_DURING_REBUILD, FULL_DISK -> !hasSpareMember();
            case TOO_FEW_NODES -> hasSpareMember();
            default -> false;
        };
    }

    private boolean hasSpareMember() {
        return cluster.members().size() > Cluster.REPLICAS;
    }

    /// Runs an ordinary step, in which self-repair must do nothing.
    ///
    /// @return the result of the step
    boolean surround(Action action, Ordinary step) throws IOException {
        boolean replacesByHand = action == Action.WIPE || action == Action.WIPE_FOUNDER;
        cluster.awaitReady(cluster.members());
        Obstacles.setPaused(cluster, cluster.members(), replacesByHand || action == Action.RESIZE || hasSpareMember());
        RepairWatch watch = new RepairWatch(cluster);
        boolean isAsIntended = step.perform();
        cluster.awaitReady(cluster.members());
        watch.requireNoOtherRepair(cluster.members());
        return isAsIntended;
    }

    /// Runs a self-repair step in a healthy cluster.
    ///
    /// @return whether the timing of an attempt was as the action intends
    boolean perform(Action action, RandomGenerator random) throws IOException {
        Obstacles.setPaused(cluster, cluster.members(), false);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (attempt > 0) {
                cluster.say("the timing was not as intended, so the step starts again");
                inspection.checkpoint(random);
            }
            inspection.awaitWrites(Kind.all(), WRITES);
            RepairWatch watch = new RepairWatch(cluster);
            boolean isAsIntended = attempt(action, attempt == 0, watch, random);
            watch.requireNoOtherRepair(cluster.members());
            if (isAsIntended) {
                return true;
            }
        }
        return false;
    }

    /// @return whether the timing was as the action intends
    private boolean attempt(Action action, boolean isFirst, RepairWatch watch, RandomGenerator random)
            throws IOException {
        int victim = cluster.shuffled(random).getFirst();
        var returns = new Returns(cluster, ledgers, inspection, watch);
        var disks = new EmptyDisks(cluster, inspection, settings, watch, returns, victim);
        var absences = new Absences(cluster, inspection, hittable, settings, watch, returns, victim);
        var obstacles = new Obstacles(cluster, ledgers, inspection, watch, returns, victim);
        boolean isAsIntended = true;
        switch (action) {
            case EMPTY_DISK -> isAsIntended = disks.wipe();
            case RETURN_DURING_REFILL -> isAsIntended = disks.returnDuringRefill();
            case ABSENCE -> absences.stayAway();
            case LONG_PARTITION -> absences.partition();
            case FLAPPING -> isAsIntended = absences.flap(isFirst);
            case RETURN_DURING_REBUILD -> isAsIntended = absences.returnDuringRebuild();
            case TWO_DISKS -> {
                losses.loseMajority(random, obstacles::requireRecovery);
                watch.awaitComplete(cluster.members());
            }
            case PAUSED_REPAIR -> obstacles.pauseAndRestart();
            case NOT_EXPENDABLE -> obstacles.notExpendable();
            case TOO_FEW_NODES -> obstacles.tooFewNodes();
            case FULL_DISK -> obstacles.fullDisk();
            default -> throw new IllegalArgumentException(action + " is not an action of self-repair");
        }
        return isAsIntended;
    }
}
