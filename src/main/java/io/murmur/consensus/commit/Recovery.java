package io.murmur.consensus.commit;

import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.TransactionHeader;
import io.murmur.consensus.group.TransactionId;
import io.murmur.consensus.group.TransactionStep;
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

/// Ends the transactions that no request of a client works on any more. Not thread-safe.
///
/// | transaction | what this node does |
/// |---|---|
/// | three-phase, of any node | proposes an abort; the home group may answer that it has committed |
/// | two-phase, its own, with a logged decision | commits |
/// | two-phase, its own, without one | aborts |
/// | two-phase, its own, from before a loss of data | commits if all participants have prepared, else aborts |
/// | two-phase, of another node | as in the line above, but only an operator lets it commit |
///
/// Committing by the votes is safe even if the coordinator is alive: it never tells a client of an abort, or releases a
/// lock, before a participant has refused or the home group has aborted.
final class Recovery {

    /// The pause before a node looks at a blocked transaction again, or retries a logged commit.
    private static final int AGAIN_MILLIS = 1_000;
    /// A transaction counts as blocked for so long after the last report.
    private static final int BLOCKED_MILLIS = 2_500;
    private static final int LOOK_MILLIS = 100;
    /// A start may find many logged commits.
    private static final int RETRIES_AT_ONCE = 256;

    private record Blocked(BlockedTransaction shown, long heardNanos) {}

    private final NodeId self;
    private final CoordinatorHost host;
    private final Termination termination;
    private final Supplier<Decisions> decisions;
    private final CommitMeter counts;
    private final Safeguards safeguards;
    /// The transactions that this node works on, here or for a client.
    private final Set<TransactionId> busy = new LinkedHashSet<>();

    private final Map<TransactionId, Blocked> blocked = new LinkedHashMap<>();
    private boolean isShowing;
    private long lookNanos;
    private long retryNanos;

    Recovery(
            NodeId self,
            CoordinatorHost host,
            Termination termination,
            Supplier<Decisions> decisions,
            CommitMeter counts,
            Safeguards safeguards) {
        this.self = self;
        this.host = host;
        this.termination = termination;
        this.decisions = decisions;
        this.counts = counts;
        this.safeguards = safeguards;
        this.lookNanos = host.now().nanos();
        this.retryNanos = lookNanos;
    }

    /// The request of a client works on this transaction until [#ended].
    void begun(TransactionId id) {
        busy.add(id);
    }

    /// @param isComplete whether all participants have confirmed the outcome
    void ended(TransactionId id, boolean isComplete) {
        busy.remove(id);
        if (isComplete) {
            decisions.get().end(id);
        }
    }

    void receive(GroupMessage.InDoubt doubt) {
        TransactionHeader header = doubt.header();
        Blocked known = blocked.get(header.id());
        if (doubt.isBlocked()) {
            var shown =
                    known == null ? new BlockedTransaction(header, host.now().wallMillis()) : known.shown();
            blocked.put(header.id(), new Blocked(shown, host.now().nanos()));
        } else if (!busy.contains(header.id())
                && (known == null || header.id().coordinator().equals(self) || isOlder(known, AGAIN_MILLIS))) {
            recover(header);
        }
    }

    private boolean isOlder(Blocked one, int millis) {
        return host.now().hasReached(new Now(one.heardNanos(), 0).nanosAfterMillis(millis));
    }

    private void recover(TransactionHeader header) {
        TransactionId id = header.id();
        boolean isOwn = id.coordinator().equals(self);
        Consumer<Resolution> then = resolution -> ended(id, resolution != Resolution.UNDECIDED);
        busy.add(id);
        if (!isOwn && !safeguards.has(Safeguard.DECIDE_AT_HOME)) {
            termination.release(id, header.groups());
            then.accept(Resolution.UNDECIDED);
        } else if (!header.isTwoPhase()) {
            decide(header, false, then);
        } else if (isOwn && decisions.get().isCommitted(id)) {
            decide(header, true, then);
        } else if (isOwn
                && (decisions.get().isCompleteFor(id) || !safeguards.has(Safeguard.PRESUME_ABORT_IN_OWN_LINEAGE))) {
            decide(header, false, then);
        } else {
            askForVotes(header, isOwn, then);
        }
    }

    /// @param then is told `UNDECIDED` also if some participant has not confirmed the outcome
    private void decide(TransactionHeader header, boolean commits, Consumer<Resolution> then) {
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
                    counts.count(isAsProposed ? CommitMeter.Event.RECOVERED : CommitMeter.Event.RELAYED);
                    blocked.remove(header.id());
                }
                then.accept(isComplete ? outcome : Resolution.UNDECIDED);
            }
        });
    }

    /// A participant that has finished a commit also answers that it has nothing. The home group then knows better.
    private void askForVotes(TransactionHeader header, boolean mayCommit, Consumer<Resolution> then) {
        termination.send(header.groups(), new TransactionStep.Inquire(header.id()), round -> {
            boolean isPrepared = round.all(vote -> vote.is(TransactionStep.PREPARED));
            if (round.any(vote -> Termination.isGone(vote) || vote.is(TransactionStep.COMMITTED))) {
                decide(header, false, then);
            } else if (isPrepared && mayCommit) {
                decide(header, true, then);
            } else {
                if (isPrepared) {
                    host.announce(new GroupMessage.InDoubt(header, true));
                }
                then.accept(Resolution.UNDECIDED);
            }
        });
    }

    /// Ends the blocked transactions of a coordinator by their votes, for an operator.
    void resolve(NodeId coordinator, Consumer<Map<TransactionId, Resolution>> then) {
        List<TransactionHeader> headers = blocked.values().stream()
                .map(one -> one.shown().header())
                .filter(header -> header.id().coordinator().equals(coordinator))
                .toList();
        Map<TransactionId, Resolution> results = new LinkedHashMap<>();
        if (headers.isEmpty()) {
            then.accept(results);
        }
        for (TransactionHeader header : headers) {
            askForVotes(header, true, resolution -> {
                results.put(header.id(), resolution);
                if (results.size() == headers.size()) {
                    show();
                    then.accept(results);
                }
            });
        }
    }

    boolean needsTicks() {
        return !blocked.isEmpty() || isShowing || !decisions.get().open().isEmpty();
    }

    void tick() {
        decisions.get().tick(host.now());
        if (host.now().hasReached(lookNanos)) {
            lookNanos = host.now().nanosAfterMillis(LOOK_MILLIS);
            blocked.values().removeIf(one -> isOlder(one, BLOCKED_MILLIS));
            show();
        }
        if (host.now().hasReached(retryNanos)) {
            retryNanos = host.now().nanosAfterMillis(AGAIN_MILLIS);
            decisions.get().open().stream()
                    .filter(header -> !busy.contains(header.id()))
                    .limit(RETRIES_AT_ONCE)
                    .toList()
                    .forEach(this::recover);
        }
    }

    private void show() {
        isShowing = !blocked.isEmpty();
        counts.show(blocked.values().stream().map(Blocked::shown).toList());
    }
}
