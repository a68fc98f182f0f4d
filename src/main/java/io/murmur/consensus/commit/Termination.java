package io.murmur.consensus.commit;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.engine.keyspace.Client;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Commits or aborts prepared transactions. It first asks the *home group*, the participant that stores the final
/// decision, and then notifies the other groups. Any node may do this at any time. Not thread-safe.
///
/// This class retries nothing, because the leaders report every transaction that stays open.
final class Termination {

    private static final int TIMEOUT_MILLIS = 3_000;
    /// How long a request to forget a decision waits for another message to the home group that can carry it. After
    /// this time, the request is sent on its own.
    private static final int FORGET_DELAY_MILLIS = 1_000;
    private static final Client NO_CLIENT = Client.forDatabase(0);

    /// Receives the outcome of a transaction.
    interface Listener {

        /// Reports that the home group has replied, or that the request to it has timed out.
        void decided(Resolution resolution, Rounds.Round round);

        /// Reports that no further steps follow. It is called after [#decided].
        ///
        /// @param isComplete whether all participants have confirmed the outcome
        void finished(boolean isComplete, Rounds.Round round);
    }

    private record Forgettable(long dueNanos, List<TransactionId> ids) {}

    private final CoordinatorHost host;
    private final Rounds rounds;
    private final Safeguards safeguards;
    /// For each home group, the decisions that it may drop. The oldest entry comes first.
    private final LinkedHashMap<GroupId, Forgettable> forgettable = new LinkedHashMap<>();

    Termination(CoordinatorHost host, Rounds rounds, Safeguards safeguards) {
        this.host = host;
        this.rounds = rounds;
        this.safeguards = safeguards;
    }

    /// Proposes an outcome to the home group, and then sends that group's decision to the other groups.
    void decide(TransactionHeader header, boolean isCommit, Listener listener) {
        Forgettable forgettableAtHome = forgettable.remove(header.home());
        var step = new TransactionStep.Decide(
                header.id(), isCommit, forgettableAtHome == null ? List.of() : forgettableAtHome.ids());
        send(List.of(header.home()), step, round -> {
            Resolution resolution = resolutionOf(round);
            // Send the decision to the other groups first, so that it precedes any step that the listener sends.
            if (resolution != Resolution.UNDECIDED) {
                notifyOtherGroups(header, resolution == Resolution.COMMITTED, listener);
            }
            listener.decided(resolution, round);
            if (resolution == Resolution.UNDECIDED) {
                listener.finished(false, round);
            }
        });
    }

    private static Resolution resolutionOf(Rounds.Round home) {
        if (home.all(vote -> vote.is(TransactionStep.COMMITTED))) {
            return Resolution.COMMITTED;
        } else if (home.all(vote -> vote.is(TransactionStep.ABORTED))) {
            return Resolution.ABORTED;
        }
        return home.all(vote -> vote.is(TransactionStep.ABSENT)) ? Resolution.ENDED : Resolution.UNDECIDED;
    }

    /// Returns whether a participant has aborted the transaction or has no record of it.
    static boolean isGone(Rounds.Vote vote) {
        return vote.is(TransactionStep.ABORTED) || vote.is(TransactionStep.ABSENT);
    }

    private void notifyOtherGroups(TransactionHeader header, boolean isCommit, Listener listener) {
        // The home group is the first of the groups.
        List<GroupId> otherGroups = header.groups().subList(1, header.groups().size());
        send(otherGroups, new TransactionStep.Finish(header.id(), isCommit), round -> {
            boolean isComplete = round.all(vote -> vote.is(Replies.OK));
            // Once all groups have applied the commit, none of them will ask the home group about it again.
            if (isCommit && (isComplete || !safeguards.has(Safeguard.KEEP_DECISION))) {
                forgettable
                        .computeIfAbsent(
                                header.home(),
                                _ -> new Forgettable(
                                        host.now().nanosAfterMillis(FORGET_DELAY_MILLIS), new ArrayList<>()))
                        .ids()
                        .add(header.id());
            }
            listener.finished(isComplete, round);
        });
    }

    /// Releases the locks of a transaction that can never commit.
    void release(TransactionId id, Collection<GroupId> groups) {
        send(groups, new TransactionStep.Finish(id, false), _ -> {});
    }

    void send(Collection<GroupId> groups, TransactionStep step, Consumer<Rounds.Round> onRoundEnd) {
        rounds.send(groups, _ -> step, NO_CLIENT, TIMEOUT_MILLIS, _ -> true, onRoundEnd);
    }

    boolean needsTicks() {
        return !forgettable.isEmpty();
    }

    void tick() {
        while (!forgettable.isEmpty()
                && host.now().hasReached(forgettable.firstEntry().getValue().dueNanos())) {
            Map.Entry<GroupId, Forgettable> oldest = forgettable.pollFirstEntry();
            send(
                    List.of(oldest.getKey()),
                    new TransactionStep.Forget(oldest.getValue().ids()),
                    _ -> {});
        }
    }
}
