package io.murmur.load.operator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// What one run does.
///
/// @param firstNodes 1 for a cluster that grows from one node, or 3
/// @param steps the most steps
/// @param duration after which no further step begins
/// @param hasTransactions whether banks and locks run, too
/// @param backupTarget the target of online backups and its options; empty for a directory
record OperatorPlan(
        long seed,
        int firstNodes,
        List<Action> actions,
        int steps,
        Duration duration,
        boolean hasTransactions,
        List<String> backupTarget) {

    OperatorPlan {
        if (firstNodes != 1 && firstNodes != 3) {
            throw new IllegalArgumentException("--from must be 1 or 3");
        }
        if (actions.isEmpty()) {
            throw new IllegalArgumentException("none of the actions is possible on this machine");
        }
        if (steps < 1 || !duration.isPositive()) {
            throw new IllegalArgumentException("--steps and --minutes must be greater than 0");
        }
        actions = List.copyOf(actions);
        backupTarget = List.copyOf(backupTarget);
    }

    /// The options that repeat the first `done` steps.
    String options(int done) {
        String names = actions.stream().map(Action::toString).collect(Collectors.joining(","));
        return "--seed " + seed + " --from " + firstNodes + " --steps " + Math.max(1, done)
                + (actions.equals(List.of(Action.values())) ? "" : " --actions " + names)
                + (hasTransactions ? " --transactions" : "")
                + (backupTarget.isEmpty() ? "" : " --backup-to '" + String.join(",", backupTarget) + "'");
    }

    /// Creates the applications of a run.
    List<Application> newApplications() {
        List<Application> applications = new ArrayList<>();
        if (hasTransactions) {
            Bank.PROTOCOLS.forEach(protocol -> applications.add(new Bank(protocol)));
            Kind.where(Kind::hasLog).forEach(kind -> applications.add(new Locks(kind)));
        }
        return applications;
    }
}
