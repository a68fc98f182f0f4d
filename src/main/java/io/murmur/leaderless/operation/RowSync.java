package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Quorum;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Synchronises a large collection between the local replica and a quorum. All commands that wait for the same goal
/// share one instance ([RowSyncs]).
///
/// - A *pull* ends when the local replica has all data that a read quorum has.
/// - A *push* first sends the rows that were just written. It ends when a quorum has all data of a given version of
///   the local replica.
///
/// Both ask the replicas for their [RowVersion]s, which normally show that no rows are missing. Otherwise a
/// [RowTransfer] follows. A long transfer continues after its commands have given up, so that a later command does
/// not have to restart it.
final class RowSync implements RequestMachine {
    private static final int PHASE_VERSIONS = 0;

    /// The timeout of a page is at most this multiple of the resend timeout. It is long, because a slow disk or
    /// link can delay a page, and a timeout restarts the transfer.
    private static final long PAGE_TIMEOUT_FACTOR = 8;

    /// How long commands wait for a local replica that is far behind. Another replica can then execute them.
    static final long CATCH_UP_MILLIS_MAX = 300;

    /// @param seen the events of the partition that a pull's session has seen
    /// @param pushed what a push must deliver, or null for a pull
    /// @param isStoredLocally whether the local replica has stored the pushed rows in the quorum's epoch
    record Goal(
            Key key, Quorum quorum, VersionVector seen, ExecutedKey.@Nullable Rows pushed, boolean isStoredLocally) {}

    private final Goal goal;
    private final Target target;
    private final RowSyncs syncs;

    /// The replicas, nearest first.
    private final List<NodeId> order;

    private final List<ExecuteMachine> waiting = new ArrayList<>();
    private final Set<NodeId> unanswered = new TreeSet<>();
    private final Set<NodeId> asked = new TreeSet<>();
    private final Map<NodeId, ReplicaReply.RowsHeld> versions = new LinkedHashMap<>();
    private final Set<NodeId> synced = new TreeSet<>();

    /// The replicas that get no transfer before the next retry.
    private final Set<NodeId> failed = new TreeSet<>();

    /// The replicas that have refused the written rows once.
    private final Set<NodeId> lackHead = new TreeSet<>();

    private @Nullable RowTransfer transfer;
    private int lastStep;
    private long retryNanos;
    private long pageDeadlineNanos;
    private long catchUpDeadlineNanos;
    private boolean hasFoundRows;
    private boolean isLate;
    private boolean isDone;

    RowSync(Goal goal, Target target, List<NodeId> order, RowSyncs syncs) {
        this.goal = goal;
        this.target = target;
        this.order = order;
        this.syncs = syncs;
    }

    Goal goal() {
        return goal;
    }

    List<ExecuteMachine> waiting() {
        return waiting;
    }

    void add(ExecuteMachine command) {
        waiting.add(command);
        unanswered.forEach(node -> command.ticket().trace().recordRequest(node, target.correlation(), false));
    }

    /// Returns the size of the largest quorum that is known to have `version`, counting the local replica.
    int holdersOf(RowVersion version) {
        return target.voters().count(node -> {
            ReplicaReply.RowsHeld held = versions.get(node);
            return node.equals(target.self()) || (held != null && held.version().includes(version));
        });
    }

    boolean isTransferringPages() {
        return !isDone && transfer != null && transfer.hasManyPages();
    }

    private boolean isPull() {
        return goal.pushed() == null;
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        retryNanos = now.nanosAfterMillis(
                (isPull() ? syncs.hedgeMillis() : syncs.resendMillis()) + mergeMillis() + target.allowanceMillis());
        catchUpDeadlineNanos = now.nanosAfterMillis(CATCH_UP_MILLIS_MAX);
        if (goal.isStoredLocally()) {
            synced.add(target.self());
        } else if (isPull()) {
            ask(target.self(), out);
        }
        for (NodeId node : order) {
            if (isPull() ? !asked.contains(node) && !isQuorum(asked::contains) : !synced.contains(node)) {
                ask(node, out);
            }
        }
        proceed(now, out);
    }

    private boolean isQuorum(Predicate<NodeId> nodes) {
        return target.voters().count(nodes) >= goal.quorum().size();
    }

    private void ask(NodeId node, Outputs<Outcome> out) {
        asked.add(node);
        unanswered.add(node);
        ExecutedKey.Rows pushed = goal.pushed();
        // A resend of many rows would double the work of a slow replica. Its version shows whether it needs them.
        boolean mayHaveRows = isLate && mergeMillis() > 0 && !target.fallbacks().contains(node);
        RowDelta written = pushed == null || versions.containsKey(node) || mayHaveRows ? null : pushed.written();
        Routing routing = target.routing(PHASE_VERSIONS);
        send(
                node,
                pushed == null || written == null
                        ? new ReplicaRequest.ReadRows(routing, goal.key(), 0, goal.seen(), null)
                        : new ReplicaRequest.MergeRows(
                                routing,
                                goal.key(),
                                0,
                                lackHead.contains(node) ? written : written.omitting(pushed.headBefore()),
                                ReplicaRequest.Merge.UNASKED),
                out);
    }

    private void send(NodeId node, ReplicaRequest request, Outputs<Outcome> out) {
        waiting.removeIf(ExecuteMachine::isDone);
        waiting.forEach(command ->
                command.ticket().trace().recordRequest(node, request.routing().correlation(), false));
        out.send(node, request);
    }

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        Refusal refusal = reply instanceof ReplicaReply.Refused(_, var reason) ? reason : null;
        if (isPull()
                && from.equals(target.self())
                && refusal != null
                && refusal != Refusal.SEEN_BEFORE
                && refusal != Refusal.BEHIND) {
            finish(Failure.fromCreateRefusal(refusal));
            return;
        }
        if (target.belongsToPhase(reply.correlation(), PHASE_VERSIONS)) {
            onVersion(from, reply, refusal, out);
        } else if (transfer != null && from.equals(transfer.awaited())) {
            onPage(transfer, reply, refusal, now, out);
        }
        proceed(now, out);
    }

    private void onVersion(NodeId from, ReplicaReply reply, @Nullable Refusal refusal, Outputs<Outcome> out) {
        unanswered.remove(from);
        if (reply instanceof ReplicaReply.RowsHeld held) {
            ReplicaReply.RowsHeld earlier = versions.put(from, held);
            // The events of the session that have reached this replica since must be fetched too.
            if (earlier != null && earlier.isBehind() && !held.isBehind()) {
                synced.remove(from);
                if (transfer != null && transfer.peer().equals(from)) {
                    endTransfer(transfer, false);
                }
            }
        } else if (refusal == Refusal.BEHIND && lackHead.add(from)) {
            ask(from, out);
        } else if (refusal == Refusal.SEEN_BEFORE) {
            // A written row has been replaced and purged since.
            unanswered.add(from);
            send(
                    from,
                    new ReplicaRequest.ReadRows(
                            target.routing(PHASE_VERSIONS), goal.key(), 0, VersionVector.EMPTY, null),
                    out);
        }
    }

    private void onPage(
            RowTransfer running, ReplicaReply reply, @Nullable Refusal refusal, Now now, Outputs<Outcome> out) {
        if (!(reply instanceof ReplicaReply.RowsHeld held)) {
            // A fallback node does not learn of purges, so its rows do not count then.
            endTransfer(running, isPull() && refusal == Refusal.SEEN_BEFORE && target.mayHoldPurged(running.peer()));
        } else if (held.step() == running.step()) {
            ReplicaRequest next = running.next(held);
            if (next == null) {
                endTransfer(running, true);
            } else {
                sendPage(running, next, now, out);
            }
        }
    }

    private void sendPage(RowTransfer running, ReplicaRequest request, Now now, Outputs<Outcome> out) {
        reportFoundRows();
        pageDeadlineNanos = now.nanosAfterMillis(syncs.resendMillis()
                        * (running.hasManyPages() ? PAGE_TIMEOUT_FACTOR : Math.min(PAGE_TIMEOUT_FACTOR, 1 + lastStep))
                + target.allowanceMillis());
        send(running.awaited(), request, out);
    }

    private void reportFoundRows() {
        if (transfer != null && hasFoundRows) {
            syncs.onRowsFound(goal.key());
        }
    }

    private void endTransfer(RowTransfer running, boolean hasSucceeded) {
        (hasSucceeded ? synced : failed).add(running.peer());
        lastStep = running.step();
        transfer = null;
    }

    private void proceed(Now now, Outputs<Outcome> out) {
        ExecutedKey.Rows pushed = goal.pushed();
        ReplicaReply.RowsHeld local = versions.get(target.self());
        RowVersion own = pushed != null ? pushed.version() : local == null ? null : local.version();
        if (own == null) {
            return;
        }
        versions.forEach((node, held) -> {
            // A fallback node only keeps the written rows, as hints.
            if (isPull()
                    ? node.equals(target.self()) || own.includes(held.version())
                    : held.version().includes(own) || target.fallbacks().contains(node)) {
                synced.add(node);
            }
        });
        if (isQuorum(synced::contains) && coversSession()) {
            finish(null);
        } else if (transfer == null && !startTransfer(own, now, out) && unanswered.isEmpty()) {
            order.stream().filter(node -> !asked.contains(node)).findFirst().ifPresent(node -> ask(node, out));
        }
    }

    /// Returns whether a synchronised replica has all events that the session has seen. Also returns true if all
    /// replicas lack some of them, because those events no longer exist. That does not apply while a former replica
    /// may still have them.
    private boolean coversSession() {
        return goal.seen().isEmpty()
                || versions.entrySet().stream()
                        .anyMatch(held -> synced.contains(held.getKey())
                                && !held.getValue().isBehind())
                || (synced.size() == order.size() && !target.awaitsHandoff());
    }

    private boolean startTransfer(RowVersion own, Now now, Outputs<Outcome> out) {
        boolean mayBeUnnecessary = !isPull()
                && !isLate
                && isQuorum(node -> synced.contains(node) || (unanswered.contains(node) && syncs.isReachable(node)));
        if (mayBeUnnecessary || syncs.isTransferringPages(goal.key())) {
            return false;
        }
        for (NodeId peer : order) {
            ReplicaReply.RowsHeld held = versions.get(peer);
            if (held != null && !synced.contains(peer) && !failed.contains(peer) && !peer.equals(target.self())) {
                var started = isPull()
                        ? new RowTransfer(target, goal.key(), peer, target.self(), own, lastStep)
                        : new RowTransfer(target, goal.key(), target.self(), peer, held.version(), lastStep);
                transfer = started;
                hasFoundRows = isPull() && own.awaitsRowsOf(held.version());
                sendPage(started, started.begin(), now, out);
                return true;
            }
        }
        return false;
    }

    @Override
    public void tick(Now now, Outputs<Outcome> out) {
        if (transfer != null && now.hasReached(pageDeadlineNanos)) {
            versions.remove(transfer.peer());
            endTransfer(transfer, false);
        }
        reportFoundRows();
        if (isPull() && isTransferringPages() && now.hasReached(catchUpDeadlineNanos)) {
            syncs.onFarBehind(this);
        }
        waiting.removeIf(ExecuteMachine::isDone);
        if ((waiting.isEmpty() && !isTransferringPages())
                || (!isQuorum(node -> synced.contains(node) || syncs.isReachable(node))
                        && waiting.stream()
                                .noneMatch(command -> command.ticket().waitsOutSilence(now)))) {
            finish(Failure.TRY_AGAIN);
            return;
        }
        if (now.hasReached(retryNanos)) {
            retryNanos = now.nanosAfterMillis(syncs.resendMillis() + mergeMillis() + target.allowanceMillis());
            isLate = true;
            failed.forEach(versions::remove);
            failed.clear();
            order.stream()
                    .filter(node -> (!synced.contains(node) || isPull())
                            && (transfer == null || !transfer.peer().equals(node)))
                    .forEach(node -> ask(node, out));
        }
        proceed(now, out);
    }

    private long mergeMillis() {
        return goal.pushed() == null ? 0 : goal.pushed().mergeMillis();
    }

    private void finish(@Nullable Failure failure) {
        isDone = true;
        syncs.onFinished(this, failure);
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public @Nullable Ticket ticket() {
        return null;
    }
}
