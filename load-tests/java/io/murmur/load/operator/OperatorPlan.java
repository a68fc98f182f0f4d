package io.murmur.load.operator;

import io.murmur.load.drill.NumberedCollection.DataType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The parameters of one run of the operator drill.
///
/// @param firstNodes the initial number of nodes: 3, or 1 for a cluster that grows
/// @param steps the maximum number of steps
/// @param duration the time after which no further step starts
/// @param hasTransactions whether the bank and lock applications run too
/// @param elements the usual number of elements in each of the [LargeCollections]
/// @param backupTarget the target of online backups, followed by its options; empty to use a directory
/// @param selfRepair null if self-repair is off
record OperatorPlan(
        long seed,
        int firstNodes,
        List<Action> actions,
        int steps,
        Duration duration,
        boolean hasTransactions,
        int elements,
        List<String> backupTarget,
        @Nullable RepairSettings selfRepair) {

    static final int DEFAULT_ELEMENTS = 3_000;

    private static final int ELEMENTS_MIN = 100;

    /// The largest of the [RowCollections] have this many times as many elements, by default more than 10,000.
    private static final int ROWS_FACTOR = 4;

    OperatorPlan {
        if (firstNodes != 1 && firstNodes != 3) {
            throw new IllegalArgumentException("--from must be 1 or 3");
        }
        if (actions.isEmpty()) {
            throw new IllegalArgumentException("none of the actions is possible on this machine");
        }
        if (selfRepair == null && actions.stream().anyMatch(Action::needsSelfRepair)) {
            throw new IllegalArgumentException("these actions need --self-repair");
        }
        if (steps < 1 || !duration.isPositive()) {
            throw new IllegalArgumentException("--steps and --minutes must be greater than 0");
        }
        if (elements < ELEMENTS_MIN) {
            throw new IllegalArgumentException("--elements must be at least " + ELEMENTS_MIN);
        }
        actions = List.copyOf(actions);
        backupTarget = List.copyOf(backupTarget);
    }

    /// Returns the command-line options that reproduce the first `done` steps.
    String options(int done) {
        String names = actions.stream().map(Action::toString).collect(Collectors.joining(","));
        return "--seed " + seed + " --from " + firstNodes + " --steps " + Math.max(1, done)
                + (selfRepair == null && actions.equals(Action.ORDINARY) ? "" : " --actions " + names)
                + (selfRepair == null ? "" : " --self-repair --rebuild-after " + selfRepair.rebuildAfterSeconds())
                + (hasTransactions ? " --transactions" : "")
                + (elements == DEFAULT_ELEMENTS ? "" : " --elements " + elements)
                + (backupTarget.isEmpty() ? "" : " --backup-to '" + String.join(",", backupTarget) + "'");
    }

    /// Returns the configuration lines of every node.
    String settings() {
        return Cluster.SETTINGS
                + (hasTransactions ? Bank.configuration() : "")
                + (selfRepair == null ? "" : selfRepair.configuration());
    }

    /// Creates the applications of a run.
    List<Application> newApplications() {
        List<Application> applications = new ArrayList<>();
        LargeCollections.KINDS.forEach(kind -> applications.add(new LargeCollections(kind, elements)));
        applications.add(new RowCollections(Kind.ACTIVE.key(""), DataType.HASH, ROWS_FACTOR * elements));
        applications.add(new RowCollections(Kind.PASSIVE.key(""), DataType.ZSET, ROWS_FACTOR * elements));
        applications.add(new Caches());
        Pipelines.KINDS.forEach(kind -> applications.add(new Pipelines(kind)));
        applications.add(new Functions());
        if (hasTransactions) {
            Bank.PROTOCOLS.forEach(protocol -> applications.add(new Bank(protocol)));
            Kind.where(Kind::hasLog).forEach(kind -> applications.add(new Locks(kind)));
            Kind.where(Kind::hasLog).forEach(kind -> applications.add(new Sessions(kind)));
        }
        return applications;
    }
}
