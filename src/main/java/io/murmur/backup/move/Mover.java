package io.murmur.backup.move;

import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.Layout;
import io.murmur.backup.export.NamedKeyReader;
import io.murmur.backup.export.ReadThrottle;
import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.load.TargetSession;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.ring.Partitions;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Moves the keys of a namespace to another protocol while clients keep working.
///
/// 1. It begins a *run*. The nodes create a hidden copy of the namespace, and note which keys change.
/// 2. It copies all keys, and checks that each arrives whole.
/// 3. [CatchUp] copies the changed keys, pauses the clients, and switches.
///
/// If a node loses its notes, a new run begins. Any other failure cancels the move, which leaves the source as it was.
public final class Mover {

    private static final int RUNS_MAX = 10;
    private static final long POLL_MILLIS = 100;

    /// How long a move checks keys before it begins. That covers a small namespace, and does not slow a large one.
    private static final Duration QUICK_CHECK = Duration.ofSeconds(2);

    private final MovePlan plan;
    private final TargetNamespace target;
    private final Preflight preflight;
    private final Duration timeout;
    private final ProgressLine progress;

    /// @param checksDisks whether to refuse a copy that seems too large for a disk
    /// @param timeout how long the move waits for a member
    public Mover(
            MovePlan plan,
            PlanDocument.Move wanted,
            Set<Loss> allowed,
            boolean checksDisks,
            Duration timeout,
            ProgressLine progress) {
        this.plan = plan;
        this.target = Preflight.targetOf(wanted);
        this.preflight = new Preflight(plan, wanted, allowed, checksDisks, progress);
        this.timeout = timeout;
        this.progress = progress;
    }

    /// Reads all keys, and prints what a move would do. Changes nothing.
    public void check() throws IOException, CommandFailed, InterruptedException {
        preflight.run(() -> false);
    }

    /// Returns after the switch. The nodes then delete the source by themselves.
    public void move() throws IOException, CommandFailed, InterruptedException {
        long checkEndNanos = System.nanoTime() + QUICK_CHECK.toNanos();
        preflight.run(() -> System.nanoTime() - checkEndNanos > 0);
        progress.printLine("If this command stops before the switch, run it again, or run murmur plan abort.");
        for (int runs = 1; true; runs++) {
            long run = begin();
            try {
                execute(run, awaitCopying(run));
                return;
            } catch (Members.NamesLost lost) {
                if (runs == RUNS_MAX) {
                    throw cancel(run, lost);
                }
                progress.printLine("The copy begins again, because " + lost.getMessage() + ".");
            } catch (CommandFailed | IOException failed) {
                throw cancel(run, failed);
            }
        }
    }

    private void execute(long run, int memberCount) throws IOException, CommandFailed, InterruptedException {
        TargetCluster cluster = plan.discover();
        try (Members members = new Members(cluster, run, progress::printLine)) {
            members.begin(memberCount);
            copy(cluster, run, members);
        } catch (CommandFailed failed) {
            if (hasOtherPorts(cluster, memberCount)) {
                throw new Members.NamesLost("a node has restarted on another port");
            }
            throw failed;
        }
    }

    private boolean hasOtherPorts(TargetCluster before, int memberCount) throws InterruptedException {
        try {
            Set<Address> addresses = Set.copyOf(plan.discover().addresses());
            return addresses.size() == memberCount && !addresses.equals(Set.copyOf(before.addresses()));
        } catch (CommandFailed _) {
            return false;
        }
    }

    private void copy(TargetCluster cluster, long run, Members members)
            throws IOException, CommandFailed, InterruptedException {
        ReadThrottle throttle = new ReadThrottle(0, progress);
        try (ClusterReader reader = new ClusterReader(cluster, throttle);
                TargetSession session = cluster.session();
                AllNodes nodes = new AllNodes(cluster);
                CopyThrottle rate = new CopyThrottle(cluster, target.name(), run)) {
            rate.begin();
            Layout.Namespace source = preflight.sourceIn(reader);
            KeyCheck check = preflight.newCheck(cluster, source, session);
            try (var changedKeys = new NamedKeyReader(cluster, reader, source, throttle, run);
                    var rows = new HiddenRowCopy(cluster, target, run, source, check);
                    var copy = new HiddenCopy(
                            cluster.withHiddenCopy(target, run),
                            new Partitions(reader.layout().partitions()),
                            check,
                            members,
                            changedKeys,
                            rows,
                            rate,
                            progress::printLine)) {
                reader.readNamespace(source, true, copy, rows::addFence, rows::addReplies);
                copy.finish();
                progress.printLine(
                        "Copied " + check.describeKeys() + ". The changed keys follow, and then the switch.");
                new CatchUp(plan, run, members, nodes, reader, source, copy, progress).execute();
            }
        }
    }

    /// Begins a run. A member that has just restarted gets time to become ready.
    private long begin() throws CommandFailed, InterruptedException {
        long endNanos = System.nanoTime() + timeout.toNanos();
        while (true) {
            PlanDocument current = plan.current();
            PlanDocument.Move move = current.move();
            if (move == null || !Preflight.targetOf(move).equals(target)) {
                throw new CommandFailed(ExitCode.FAILURE, "the plan has changed meanwhile; murmur plan shows it");
            }
            try {
                return Objects.requireNonNull(plan.order(List.of("begin")).move())
                        .run();
            } catch (CommandFailed refused) {
                if (!move.isRunning()) {
                    throw refused;
                } else if (System.nanoTime() - endNanos > 0) {
                    throw cancel(move.run(), refused);
                }
                progress.show(() -> "Waiting: " + refused.getMessage());
                Pause.millis(POLL_MILLIS);
            }
        }
    }

    /// Returns the number of members. The timeout counts only while one is unreachable, because deleting the copy of
    /// an earlier run can take long.
    private int awaitCopying(long run) throws CommandFailed, InterruptedException {
        long reachedNanos = System.nanoTime();
        while (true) {
            PlanDocument current = plan.current();
            PlanDocument.Move move = current.move();
            if (move == null || move.run() != run || !move.isIn(KeyMove.Phase.PREPARING)) {
                return current.nodes().size();
            } else if (current.nodes().stream().allMatch(PlanDocument.Node::reachable)) {
                reachedNanos = System.nanoTime();
            } else if (System.nanoTime() - reachedNanos > timeout.toNanos()) {
                throw new CommandFailed(ExitCode.FAILURE, "a member is unreachable; murmur status names it");
            }
            progress.show(() -> "Waiting for "
                    + String.join(
                            "; ", Objects.requireNonNull(current.running()).waitsFor()));
            Pause.millis(POLL_MILLIS);
        }
    }

    /// Gives up a run, and returns the error that says so.
    private CommandFailed cancel(long run, Exception cause) throws InterruptedException {
        String outcome = "The move is cancelled, and the namespace is unchanged";
        try {
            plan.order(List.of("cancel", Long.toString(run)));
        } catch (CommandFailed _) {
            outcome = "murmur plan shows the state of the move";
        }
        return new CommandFailed(ExitCode.FAILURE, cause.getMessage() + ". " + outcome);
    }
}
