package io.murmur.lab.dev;

import io.murmur.lab.local.ChildNode;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.local.LocalCluster;
import io.murmur.storage.failure.FileErrors;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeHttp;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Monitors the nodes of `murmur dev`, displays their state, and stops them on request.
///
/// It runs until one of two things happens:
///
/// - [#stop] is called. Each node then receives SIGTERM, and is killed if it takes too long to exit.
/// - All nodes that this process started have exited by themselves.
///
/// A node that has exited is not restarted. If the user starts it from another terminal, it is displayed like the
/// others, but this class does not stop it.
public final class Supervisor {

    private static final long POLL_MILLIS = 200;
    /// The poll interval while all nodes are ready. It is longer, because each request costs the nodes CPU time.
    private static final long READY_POLL_MILLIS = 1_000;

    /// How long to wait for the nodes to stop. This is slightly longer than a node's own shutdown timeout.
    private static final long STOP_TIMEOUT_SECONDS = 11;

    /// The texts that the supervisor prints.
    ///
    /// @param ready the message for when all nodes are ready for the first time
    /// @param restartCommand returns the command that restarts the node with a given number
    public record Messages(String ready, IntFunction<String> restartCommand) {

        /// Returns the message for a set-up that has ended. After a failure, `ready` would not be true.
        String after(Future<String> setUp) {
            if (setUp.state() == Future.State.FAILED) {
                return "The nodes are running, but their set-up has failed: "
                        + FileErrors.describe(setUp.exceptionNow())
                        + "\nPress Ctrl-C to stop them. To start with empty nodes, use --temporary or another --data.";
            }
            return setUp.resultNow().isEmpty() ? ready : ready + "\n" + setUp.resultNow();
        }
    }

    private final NodeHttp http;
    private final StatusDisplay display;
    private final Messages messages;
    private final LocalCluster cluster;
    private final List<ChildNode> reportedExits = new ArrayList<>();
    private final Set<ChildNode> responded = new HashSet<>();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final FutureTask<String> setUp;
    private boolean hasStartedSetUp;
    private boolean hasReportedReady;

    /// Creates a supervisor.
    ///
    /// @param http the HTTP settings for the health requests to the nodes
    /// @param setUp runs once when all nodes are ready, before the message that says so. It returns a warning for
    ///     the user, or an empty text
    public Supervisor(
            StatusDisplay display, Messages messages, LocalCluster cluster, NodeHttp http, Callable<String> setUp) {
        this.setUp = new FutureTask<>(setUp);
        this.http = http;
        this.display = display;
        this.messages = messages;
        this.cluster = cluster;
    }

    /// Makes [#run] stop all nodes and return. Thread-safe.
    public void stop() {
        stop.countDown();
    }

    /// Runs until [#stop] is called or all nodes that this process started have exited. Returns the exit code for
    /// the command.
    public int run() throws InterruptedException {
        try (HealthProbe probe = new HealthProbe(http)) {
            boolean isStopped = false;
            while (!isStopped && cluster.children().stream().anyMatch(ChildNode::isAlive)) {
                boolean areAllReady = refreshDisplay(probe);
                isStopped = stop.await(areAllReady ? READY_POLL_MILLIS : POLL_MILLIS, TimeUnit.MILLISECONDS);
            }
            if (isStopped) {
                return stopAll();
            }
            var _ = refreshDisplay(probe);
        }
        display.printMessage("All nodes that were started here have ended.");
        return ExitCode.FAILURE;
    }

    /// Updates the display, and returns whether all nodes are ready and set up.
    private boolean refreshDisplay(HealthProbe probe) throws InterruptedException {
        List<ObservedNode> states = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (int index = 0; index < cluster.nodes().size(); index++) {
            DevNode node = cluster.nodes().get(index);
            ChildNode child = cluster.child(index);
            states.add(observe(node, child, probe));
            lines.add(states.getLast()
                    .formatLine(node, child != null && child.isAlive() ? Long.toString(child.pid()) : ""));
        }
        cluster.children().stream()
                .filter(child -> !child.isAlive() && !reportedExits.contains(child))
                .forEach(this::reportExit);
        display.show(lines);
        boolean areReady = states.stream().allMatch(ObservedNode::isReady);
        if (!hasStartedSetUp && areReady) {
            hasStartedSetUp = true;
            // Use another thread, so that the display and Ctrl-C keep working meanwhile.
            Thread.startVirtualThread(setUp);
        }
        if (!hasReportedReady && areReady && setUp.isDone()) {
            hasReportedReady = true;
            display.printMessage(messages.after(setUp));
        }
        return hasReportedReady && areReady;
    }

    private ObservedNode observe(DevNode node, @Nullable ChildNode child, HealthProbe probe)
            throws InterruptedException {
        ObservedNode reported = probe.poll(node);
        if (child == null || child.isAlive()) {
            if (reported == null) {
                return child == null ? ObservedNode.away() : ObservedNode.unresponsive(responded.contains(child));
            }
            if (child != null) {
                responded.add(child);
            }
            return reported;
        }
        // The child has exited. If the node still responds, the user has started it from another terminal.
        return reported == null
                ? ObservedNode.ended(child.exitCode())
                : new ObservedNode(reported.state(), reported.isReady(), "started elsewhere; " + reported.detail());
    }

    private void reportExit(ChildNode child) {
        reportedExits.add(child);
        StringBuilder text = new StringBuilder()
                .append(child.node().name())
                .append(" ended with exit code ")
                .append(child.exitCode())
                .append(describeExitCode(child.exitCode()))
                .append("; start it again with: ")
                .append(messages.restartCommand().apply(child.node().number()));
        List<String> lastLines = child.lastLogLines();
        if (!lastLines.isEmpty()) {
            text.append("\n  last lines of ").append(child.node().log());
            lastLines.forEach(line -> text.append("\n    ").append(line));
        }
        display.printMessage(text.toString());
    }

    private static String describeExitCode(int exitCode) {
        return switch (exitCode) {
            case ExitCode.USAGE -> " (bad configuration)";
            case ExitCode.REFUSED -> " (its data directory was refused)";
            case ExitCode.HALTED -> " (it halted; its log says why)";
            // 128 plus the number of SIGKILL.
            case 137 -> " (killed)";
            default -> "";
        };
    }

    private int stopAll() throws InterruptedException {
        List<ChildNode> running =
                cluster.children().stream().filter(ChildNode::isAlive).toList();
        display.printMessage("Stopping " + running.size() + (running.size() == 1 ? " node" : " nodes") + " ...");
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_TIMEOUT_SECONDS);
        running.forEach(ChildNode::stop);
        List<String> unclean = new ArrayList<>();
        for (ChildNode child : running) {
            child.awaitExit(deadline);
            if (child.exitCode() != ExitCode.OK) {
                unclean.add(child.node().name() + " (exit code " + child.exitCode() + ")");
            }
        }
        if (unclean.isEmpty()) {
            display.printMessage("Stopped.");
            return ExitCode.OK;
        }
        display.printMessage(
                "Stopped, but not cleanly: " + String.join(", ", unclean) + ". They recover at the next start.");
        return ExitCode.FAILURE;
    }
}
