package io.murmur.backup.move;

import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.KeySink;
import io.murmur.backup.export.Layout;
import io.murmur.backup.export.NamedKeyReader;
import io.murmur.backup.export.ReadThrottle;
import io.murmur.backup.fit.Fit;
import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.load.TargetSession;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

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

    /// Ends a check whose time is over.
    private static final class OutOfTime extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final MovePlan plan;
    private final TargetNamespace target;
    private final Set<Loss> allowed;
    private final Duration timeout;
    private final ProgressLine progress;

    /// @param timeout how long the move waits for a member
    public Mover(MovePlan plan, PlanDocument.Move wanted, Set<Loss> allowed, Duration timeout, ProgressLine progress) {
        this.plan = plan;
        this.target = targetOf(wanted);
        this.allowed = allowed;
        this.timeout = timeout;
        this.progress = progress;
    }

    private static TargetNamespace targetOf(PlanDocument.Move move) {
        return new TargetNamespace(move.namespace(), move.protocol(), move.together(), move.lastWriter(), List.of());
    }

    /// Reads all keys, and prints those that would not arrive whole. Changes nothing.
    public void check() throws IOException, CommandFailed, InterruptedException {
        check(() -> false);
    }

    private void check(BooleanSupplier isOutOfTime) throws IOException, CommandFailed, InterruptedException {
        TargetCluster cluster = plan.discover();
        try (ClusterReader reader = new ClusterReader(cluster, new ReadThrottle(0, progress));
                TargetSession session = cluster.session()) {
            KeyCheck check = newCheck(cluster, reader, session);
            String rest = "";
            try {
                read(reader, check, key -> {
                    if (isOutOfTime.getAsBoolean()) {
                        throw new OutOfTime();
                    }
                    check.check(key);
                });
            } catch (OutOfTime _) {
                rest = " The other keys are checked while they are copied; murmur plan check reads all beforehand.";
            }
            check.requireWhole(progress::printLine);
            check.printDropped(progress::printLine);
            progress.printLine("Checked " + check.describeKeys() + " of the namespace " + target.name()
                    + " for protocol = " + target.protocol() + "." + rest);
        }
    }

    /// Returns after the switch. The nodes then delete the source by themselves.
    public void move() throws IOException, CommandFailed, InterruptedException {
        long checkEndNanos = System.nanoTime() + QUICK_CHECK.toNanos();
        check(() -> System.nanoTime() - checkEndNanos > 0);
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
        ReadThrottle throttle = new ReadThrottle(0, progress);
        try (Members members = new Members(cluster, run);
                ClusterReader reader = new ClusterReader(cluster, throttle);
                TargetSession session = cluster.session()) {
            members.begin(memberCount);
            Layout.Namespace source = sourceOf(reader);
            KeyCheck check = newCheck(cluster, reader, session);
            var changedKeys = new NamedKeyReader(reader, source, throttle, run);
            try (var copy = new HiddenCopy(
                    cluster.withHiddenCopy(target, run), check, members, changedKeys, progress::printLine)) {
                read(reader, check, copy);
                copy.finish();
                progress.printLine("Copied " + check.describeKeys() + ".");
                if (!source.groups().isEmpty()) {
                    copy.loadScripts(reader.scripts());
                }
                new CatchUp(plan, run, members, reader, source, copy, progress).execute();
            }
        }
    }

    private void read(ClusterReader reader, KeyCheck check, KeySink keys)
            throws IOException, CommandFailed, InterruptedException {
        reader.readNamespace(sourceOf(reader), keys, check::checkFence, _ -> check.onStoredReply());
    }

    private KeyCheck newCheck(TargetCluster cluster, ClusterReader reader, TargetSession session) {
        return new KeyCheck(
                new Fit(cluster.withHiddenCopy(target, 0), session, true), target, sourceOf(reader), allowed);
    }

    private Layout.Namespace sourceOf(ClusterReader reader) {
        return reader.layout().namespaces().stream()
                .filter(namespace -> namespace.name().equals(target.name()))
                .findFirst()
                .orElseThrow();
    }

    /// Begins a run. A member that has just restarted gets time to become ready.
    private long begin() throws CommandFailed, InterruptedException {
        long endNanos = System.nanoTime() + timeout.toNanos();
        while (true) {
            PlanDocument current = plan.current();
            PlanDocument.Move move = current.move();
            if (move == null || !targetOf(move).equals(target)) {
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
