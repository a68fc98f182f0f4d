package io.murmur.cli.plan;

import io.murmur.server.http.status.PlanDocument;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Executes `murmur plan apply`. Each round reads the state of the cluster, asks the [Reconciler], and starts at most
/// one plan.
///
/// With `--wait`, errors are retried. During a rollout, a node may be down, or still have its previous password,
/// certificate or release.
final class ApplyRun {

    private static final long ROUND_MILLIS = 250;
    private static final long RETRY_MILLIS = 1_000;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(15);

    /// How long errors are retried before a rollout, when nothing is expected to restart.
    private static final Duration RETRY_BEFORE_ROLLOUT = Duration.ofSeconds(10);

    private final Goal goal;
    private final ApplyOptions options;
    private final ClusterConnection connection;
    private final @Nullable KubernetesZones kubernetes;
    private final PrintWriter out;
    private final long startNanos = System.nanoTime();
    private long lastSuccessNanos = startNanos;
    private long nextProgressNanos = startNanos;
    private final Set<String> printedLines = new HashSet<>();

    /// The namespaces in which the last search found no keys.
    private List<String> emptyNamespaces = List.of();

    /// The steps that remain, as far as they are known.
    private List<Step> remaining = List.of();

    /// The epoch of the last plan that this run has started; 0 if there is none.
    private long startedEpoch;

    ApplyRun(
            Goal goal,
            ApplyOptions options,
            ClusterConnection connection,
            @Nullable KubernetesZones kubernetes,
            PrintWriter out) {
        this.goal = goal;
        this.options = options;
        this.connection = connection;
        this.kubernetes = kubernetes;
        this.out = out;
    }

    /// Returns when the goal is reached.
    ///
    /// @throws CommandFailed if the goal is refused, or not reached in time
    void run() throws CommandFailed, InterruptedException {
        try {
            while (true) {
                switch (roundWithRetries()) {
                    case Decision.Wait wait -> await(wait);
                    case Decision.Refuse(var reasons) ->
                        throw new CommandFailed(
                                ExitCode.FAILURE,
                                "the configuration cannot be applied:\n  " + String.join("\n  ", reasons));
                    case Decision.Proceed proceed -> {
                        finish(proceed);
                        return;
                    }
                }
            }
        } catch (CommandFailed failed) {
            if (!isAllowedOutage()) {
                throw failed;
            }
            print("No node is ready, so nothing was checked.");
        } finally {
            connection.disconnect();
        }
    }

    private boolean isAllowedOutage() {
        return options.allowsDown && connection.isDown() && lastSuccessNanos == startNanos;
    }

    private Decision roundWithRetries() throws CommandFailed, InterruptedException {
        while (true) {
            try {
                Decision decision = round();
                lastSuccessNanos = System.nanoTime();
                return decision;
            } catch (CommandFailed failed) {
                connection.disconnect();
                // A node may have refused a step because of a key that was written after the search.
                emptyNamespaces = List.of();
                if (!shouldRetry()) {
                    throw new CommandFailed(failed.exitCode(), failed.getMessage() + adviceAfterError());
                }
                // The details of an outage change with each node that starts. They are shown if it lasts.
                print(connection.isDown() ? "Waiting for a node to become ready." : "Retrying: " + failed.getMessage());
                Pause.millis(RETRY_MILLIS);
            }
        }
    }

    private boolean shouldRetry() {
        boolean isRetryOver = goal.isBeforeRollout() && hasPassed(RETRY_BEFORE_ROLLOUT, lastSuccessNanos);
        return options.wait != null && !hasPassed(options.wait, startNanos) && !isRetryOver && !isAllowedOutage();
    }

    private static boolean hasPassed(Duration time, long sinceNanos) {
        return Duration.ofNanos(System.nanoTime() - sinceNanos).compareTo(time) >= 0;
    }

    private String adviceAfterError() {
        if (connection.isDown() && goal.isBeforeRollout() && !options.allowsDown) {
            return "\nTo roll out without a check, for example to repair the cluster, add --allow-down.";
        }
        return remaining.isEmpty() ? "" : "\nThese changes remain:" + commandsOf(remaining);
    }

    /// Returns [Decision.Proceed] only if there is nothing more that this run may do.
    private Decision round() throws CommandFailed, InterruptedException {
        ClusterFacts cluster = connection.facts();
        PlanDocument plan = cluster.plan();
        if (startedEpoch > 0 && plan.epoch() > startedEpoch && plan.running() == null && !plan.succeeded()) {
            // Do not start the plan again, because an operator may have aborted it.
            return new Decision.Refuse(List.of(plan.outcome()));
        }
        Decision decision = Reconciler.decide(withZones(cluster), cluster);
        if (!(decision instanceof Decision.Proceed proceed)) {
            return decision;
        }
        if (!emptyNamespaces.containsAll(proceed.mustBeEmpty())) {
            String refusal = connection.searchKeys(cluster, proceed.mustBeEmpty());
            if (refusal != null) {
                return new Decision.Refuse(List.of(refusal));
            }
            emptyNamespaces = proceed.mustBeEmpty();
        }
        remaining = proceed.steps();
        Stream.concat(remaining.stream(), proceed.afterRollout().stream())
                .flatMap(step -> step.warnings().stream())
                .forEach(warning -> print("Warning: " + warning
                        + ". If the present setting was made by hand and must stay, put it into the configuration."));
        if (options.isCheck || remaining.isEmpty()) {
            return proceed;
        }
        Step step = remaining.getFirst();
        startedEpoch = connection.start(step, plan.cluster());
        remaining = remaining.subList(1, remaining.size());
        print("Started: " + step.describe());
        nextProgressNanos = System.nanoTime() + PROGRESS_INTERVAL.toNanos();
        return new Decision.Wait(step.describe(), true);
    }

    private Goal withZones(ClusterFacts cluster) throws CommandFailed, InterruptedException {
        if (kubernetes == null) {
            return goal;
        }
        Map<String, String> zones = new TreeMap<>(goal.zones());
        for (PlanDocument.Node node : cluster.members()) {
            if (!goal.keeps(node.name()) || zones.containsKey(node.name())) {
                continue;
            }
            String zone = kubernetes.zoneOf(node.name());
            if (zone != null) {
                zones.put(node.name(), zone);
            } else if (node.zone().isEmpty()) {
                throw KubernetesZones.unknownZone(node.name(), "there is no such pod, or it has no machine yet");
            }
        }
        return goal.withZones(zones);
    }

    private void await(Decision.Wait wait) throws CommandFailed, InterruptedException {
        boolean isOver =
                options.wait == null ? options.isCheck || !wait.isForPlan() : hasPassed(options.wait, startNanos);
        if (isOver) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the cluster does not match the configuration yet: " + wait.reason()
                            + "\nA running plan continues. Repeat this command, with more time in --wait (in the Helm"
                            + " chart: hooks.waitSeconds, and a longer --timeout for Helm).");
        } else if (!wait.isForPlan() || System.nanoTime() - nextProgressNanos >= 0) {
            nextProgressNanos = System.nanoTime() + PROGRESS_INTERVAL.toNanos();
            print("Waiting: " + wait.reason());
        }
        Pause.millis(ROUND_MILLIS);
    }

    private void finish(Decision.Proceed proceed) throws CommandFailed {
        proceed.notes().forEach(this::print);
        proceed.afterRollout().forEach(step -> print("After the rollout: " + step.describe()));
        if (!proceed.steps().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the cluster differs from the configuration. These commands, on the machine of a node, change it:"
                            + commandsOf(proceed.steps()));
        }
        print(goal.isBeforeRollout() ? "The rollout can begin." : "The cluster matches the configuration.");
    }

    private static String commandsOf(List<Step> steps) {
        return steps.stream().map(Step::commands).collect(Collectors.joining());
    }

    /// Prints a line, unless this run has printed it before.
    private void print(String line) {
        if (printedLines.add(line)) {
            out.println(line);
            out.flush();
        }
    }
}
