package io.murmur.consensus.commit;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Ends the transactions that are still open although no client request is working on them. Not thread-safe.
///
/// | transaction | action of this node |
/// |---|---|
/// | three-phase, of any node | proposes an abort; the home group may reply that it has committed |
/// | two-phase, of this node, with a logged decision | commits |
/// | two-phase, of this node, without a logged decision | aborts |
/// | two-phase, of this node, from before a loss of data | commits if all groups have prepared, otherwise aborts |
/// | two-phase, of another node | the same as the previous row, but it commits only at an operator's request |
///
/// Committing on the basis of the votes is safe even if the coordinator is alive. A coordinator neither reports an
/// abort to a client nor releases a lock until a participant has refused or the home group has aborted.
final class Recovery {

    /// The pause before this node checks a blocked transaction again, or retries a logged commit.
    private static final int RETRY_MILLIS = 1_000;
    /// How long a transaction counts as blocked after the last report about it.
    private static final int BLOCKED_MILLIS = 2_500;
    private static final int REFRESH_MILLIS = 100;
    /// The maximum number of logged commits that are retried at once. A restart may find many of them.
    private static final int RETRY_BATCH_MAX = 256;

    private record BlockedReport(BlockedTransaction transaction, long reportedNanos) {}

    private final NodeId self;
    private final CoordinatorHost host;
    private final Termination termination;
    private final Supplier<Decisions> decisions;
    private final CommitMeter meter;
    private final Safeguards safeguards;
    /// The transactions that this node is working on, either in this class or for a client.
    private final Set<TransactionId> inProgress = new LinkedHashSet<>();

    private final Map<TransactionId, BlockedReport> blocked = new LinkedHashMap<>();
    private boolean hasPublishedBlocked;
    private long nextRefreshNanos;
    private long nextRetryNanos;

    Recovery(
            NodeId self,
            CoordinatorHost host,
            Termination termination,
            Supplier<Decisions> decisions,
            CommitMeter meter,
            Safeguards safeguards) {
        this.self = self;
        this.host = host;
        this.termination = termination;
        this.decisions = decisions;
        this.meter = meter;
        this.safeguards = safeguards;
        this.nextRefreshNanos = host.now().nanos();
        this.nextRetryNanos = nextRefreshNanos;
    }

    /// Records that a client's request is working on this transaction, until [#ended] is called.
    void markInProgress(TransactionId id) {
        inProgress.add(id);
    }

    /// Records that this node has stopped working on a transaction.
    ///
    /// @param isComplete whether all participants have confirmed the outcome
    void ended(TransactionId id, boolean isComplete) {
        inProgress.remove(id);
        if (isComplete) {
            decisions.get().end(id);
        }
    }

    /// Handles a report about an open transaction. A report that it is blocked is only recorded. Any other report
    /// starts recovery, unless this node is working on the transaction or has recently learned that it is blocked
    /// on another node.
    void receive(GroupMessage.InDoubt doubt) {
        TransactionHeader header = doubt.header();
        BlockedReport previousReport = blocked.get(header.id());
        if (doubt.isBlocked()) {
            var transaction = previousReport == null
                    ? new BlockedTransaction(header, host.now().wallMillis())
                    : previousReport.transaction();
            blocked.put(header.id(), new BlockedReport(transaction, host.now().nanos()));
        } else if (!inProgress.contains(header.id())
                && (previousReport == null
                        || header.id().coordinator().equals(self)
                        || isOlderThan(previousReport, RETRY_MILLIS))) {
            recover(header);
        }
    }

    private boolean isOlderThan(BlockedReport entry, int millis) {
        return host.now().hasReached(new Now(entry.reportedNanos(), 0).nanosAfterMillis(millis));
    }

    /// Ends a transaction according to the table in the class comment.
    private void recover(TransactionHeader header) {
        Invariant.check(!inProgress.contains(header.id()), "a transaction in progress must not be recovered");
        TransactionId id = header.id();
        boolean isOwn = id.coordinator().equals(self);
        Consumer<Resolution> onResolved = resolution -> ended(id, resolution != Resolution.UNDECIDED);
        inProgress.add(id);
        if (!isOwn && !safeguards.has(Safeguard.DECIDE_AT_HOME)) {
            // Deliberately unsafe. Only simulations that switch the safeguard off get here.
            termination.release(id, header.groups());
            onResolved.accept(Resolution.UNDECIDED);
        } else if (!header.isTwoPhase()) {
            decide(header, false, onResolved);
        } else if (isOwn && decisions.get().isCommitted(id)) {
            decide(header, true, onResolved);
        } else if (isOwn
                && (decisions.get().isCompleteFor(id) || !safeguards.has(Safeguard.PRESUME_ABORT_IN_OWN_LINEAGE))) {
            decide(header, false, onResolved);
        } else {
            askForVotes(header, isOwn, onResolved);
        }
    }

    /// Proposes an outcome to the home group, and ends the transaction as that group decides.
    ///
    /// @param onResolved receives the outcome. It also receives `UNDECIDED` if any participant has not confirmed
    ///     the outcome
    private void decide(TransactionHeader header, boolean commits, Consumer<Resolution> onResolved) {
        termination.decide(header, commits, new Termination.Listener() {
            private Resolution outcome = Resolution.UNDECIDED;

            @Override
            public void decided(Resolution resolution, Rounds.Round round) {
                outcome = resolution;
            }

            @Override
            public void finished(boolean isComplete, Rounds.Round round) {
                if (isComplete) {
                    boolean isAsProposed = outcome == (commits ? Resolution.COMMITTED : Resolution.ABORTED);
                    meter.count(isAsProposed ? CommitMeter.Event.RECOVERED : CommitMeter.Event.RELAYED);
                    blocked.remove(header.id());
                }
                onResolved.accept(isComplete ? outcome : Resolution.UNDECIDED);
            }
        });
    }

    /// Asks all participants for their votes, and ends the transaction if the votes allow it.
    ///
    /// A participant that has already finished a commit also replies that it has no record of the transaction.
    /// Proposing an abort is still safe then, because the home group replies that the transaction has committed.
    private void askForVotes(TransactionHeader header, boolean mayCommit, Consumer<Resolution> onResolved) {
        termination.send(header.groups(), new TransactionStep.Inquire(header.id()), round -> {
            boolean isPrepared = round.all(vote -> vote.is(TransactionStep.PREPARED));
            if (round.any(vote -> Termination.isGone(vote) || vote.is(TransactionStep.COMMITTED))) {
                decide(header, false, onResolved);
            } else if (isPrepared && mayCommit) {
                decide(header, true, onResolved);
            } else {
                if (isPrepared) {
                    // All groups have prepared, but only the coordinator or an operator may commit. Report the
                    // transaction as blocked.
                    host.announce(new GroupMessage.InDoubt(header, true));
                }
                onResolved.accept(Resolution.UNDECIDED);
            }
        });
    }

    /// Ends the blocked transactions of a coordinator according to their votes, at an operator's request.
    void resolve(NodeId coordinator, Consumer<Map<TransactionId, Resolution>> onResolved) {
        List<TransactionHeader> headers = blocked.values().stream()
                .map(entry -> entry.transaction().header())
                .filter(header -> header.id().coordinator().equals(coordinator))
                .toList();
        Map<TransactionId, Resolution> results = new LinkedHashMap<>();
        if (headers.isEmpty()) {
            onResolved.accept(results);
        }
        for (TransactionHeader header : headers) {
            askForVotes(header, true, resolution -> {
                results.put(header.id(), resolution);
                if (results.size() == headers.size()) {
                    publishBlocked();
                    onResolved.accept(results);
                }
            });
        }
    }

    boolean needsTicks() {
        return !blocked.isEmpty()
                || hasPublishedBlocked
                || !decisions.get().openCommits().isEmpty();
    }

    void tick() {
        decisions.get().tick(host.now());
        if (host.now().hasReached(nextRefreshNanos)) {
            nextRefreshNanos = host.now().nanosAfterMillis(REFRESH_MILLIS);
            blocked.values().removeIf(entry -> isOlderThan(entry, BLOCKED_MILLIS));
            publishBlocked();
        }
        if (host.now().hasReached(nextRetryNanos)) {
            nextRetryNanos = host.now().nanosAfterMillis(RETRY_MILLIS);
            decisions.get().openCommits().stream()
                    .filter(header -> !inProgress.contains(header.id()))
                    .limit(RETRY_BATCH_MAX)
                    .toList()
                    .forEach(this::recover);
        }
    }

    private void publishBlocked() {
        hasPublishedBlocked = !blocked.isEmpty();
        meter.publishBlocked(
                blocked.values().stream().map(BlockedReport::transaction).toList());
    }
}
