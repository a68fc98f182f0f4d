package io.murmur.consensus.commit;

import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.TimedVote;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.consensus.group.state.LockedRows;
import io.murmur.consensus.group.state.StagedChanges;
import io.murmur.engine.CommandDefect;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.trace.Stage;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One attempt to commit a [ClientTransaction]. It runs the rounds that lock and prepare the participants, and then
/// has the transaction decided. Not thread-safe.
///
/// | commands | rounds before the decision |
/// |---|---|
/// | each group can execute its own part ([Split]) | prepare; repeated in the groups whose results depend on the time |
/// | all others | lock; fetch rows while the commands run on this node; prepare |
///
/// The time of the transaction is the latest time at which any group has taken its locks.
///
/// A participant waits for a lock only if the attempt cannot hold a lock in a group with a higher number. This rules
/// out deadlocks. The first attempt asks all groups at once, and no group may wait. After a conflict, the groups are
/// asked one after the other, and each group may wait.
final class Attempt {

    private static final Reply DISK_FULL = new Reply.Failure(
            "DISKFULL", "this node cannot store the decision of a two-phase commit; not executed. Use another node");

    /// The outcome that this coordinator has chosen. The home group, which is the participant that stores the
    /// binding decision, may still overrule it.
    private enum Intent {
        NONE,
        COMMIT,
        ABORT
    }

    private final ClientTransaction request;
    private final CommitDependencies dependencies;
    private final CrossGroup operation;
    private final TransactionHeader header;
    private final @Nullable Split split;
    /// Whether all groups execute the transaction at one agreed wall time, so that they agree on which keys have
    /// expired.
    private final boolean isTimed;
    private final RemoteRows rows;
    private Intent intent = Intent.NONE;

    /// Whether the groups are asked for their locks one after the other, so that each may wait.
    private boolean locksSequentially;

    /// Whether every group has taken its locks.
    private boolean isLocked;
    /// The last reply of each group that has been asked.
    private final SortedMap<GroupId, Rounds.Vote> votes = new TreeMap<>();

    /// Creates an attempt with a new transaction id.
    ///
    /// @param split the commands of each group, or null if the commands run on this node
    /// @param locksSequentially whether the groups are asked for their locks one after the other
    Attempt(ClientTransaction request, List<GroupId> groups, @Nullable Split split, boolean locksSequentially) {
        this.request = request;
        this.dependencies = request.dependencies;
        this.operation = request.operation();
        this.header = dependencies.headers().apply(operation.protocol(), groups);
        this.split = split;
        this.locksSequentially = locksSequentially;
        this.isTimed = request.hasTransactionTime(header.home())
                && dependencies.safeguards().has(Safeguard.ONE_TRANSACTION_TIME);
        this.rows = new RemoteRows(
                operation, header.home(), dependencies.host()::runningNanos, dependencies.runMillisMax());
    }

    void begin() {
        dependencies.recovery().markInProgress(header.id());
        if (split == null) {
            lock();
        } else {
            prepare(split);
        }
    }

    private void prepare(Split parts) {
        long deadline = isTimed ? request.deadlineMillis(locksSequentially) : TransactionStep.UNTIMED;
        acquireLocks(
                Stage.PREPARE,
                group -> new TransactionStep.Prepare(header, locksSequentially, parts.partOf(group), deadline),
                isTimed ? () -> chooseTime(parts) : () -> decide(parts.merge(this::replyOf)));
    }

    /// Chooses the time of the transaction after the first round. The groups that have only taken their locks then
    /// prepare at that time, and the decision follows.
    private void chooseTime(Split parts) {
        isLocked = true;
        SortedMap<GroupId, TimedVote> firstVotes = new TreeMap<>();
        header.groups().forEach(group -> firstVotes.put(group, TimedVote.of(replyOf(group))));
        Function<GroupId, TimedVote> voteOf = group -> Objects.requireNonNull(firstVotes.get(group));
        long transactionMillis = firstVotes.values().stream()
                .mapToLong(vote -> vote.locked().wallMillis())
                .max()
                .orElseThrow();
        List<GroupId> unpreparedGroups = header.groups().stream()
                .filter(group -> !voteOf.apply(group).isPrepared())
                .toList();
        Runnable decide = () -> decide(parts.merge(
                group -> voteOf.apply(group).isPrepared() ? voteOf.apply(group).results() : replyOf(group)));
        if (unpreparedGroups.isEmpty()) {
            decide.run();
        } else if (firstVotes.values().stream()
                .anyMatch(vote -> vote.isPrepared() && vote.validUntilMillis() <= transactionMillis)) {
            // A key expires by the chosen time, so the results that its group has prepared are out of date.
            releaseLocks();
            request.retryAfterDeadline(header.groups(), parts);
        } else {
            runRound(
                    unpreparedGroups,
                    Stage.PREPARE,
                    group -> new TransactionStep.PrepareAt(
                            header.id(),
                            voteOf.apply(group).locked().withWallMillis(transactionMillis),
                            parts.partOf(group)),
                    decide);
        }
    }

    private Reply replyOf(GroupId group) {
        return Objects.requireNonNull(lastVoteOf(group).reply());
    }

    private Rounds.Vote lastVoteOf(GroupId group) {
        return Objects.requireNonNull(votes.get(group));
    }

    private void acquireLocks(Stage stage, Function<GroupId, GroupOperation> stepForGroup, Runnable onSuccess) {
        if (locksSequentially) {
            lockInOrder(header.groups(), stage, stepForGroup, onSuccess);
        } else {
            lockAtOnce(stage, stepForGroup, onSuccess);
        }
    }

    /// Asks all groups for their locks in one round. If the first groups grant them and all others report a
    /// conflict, the attempt keeps its locks and waits for the others in order.
    ///
    /// Not even the last group waits in this round, although that could cause no deadlock. Another group may report
    /// a conflict meanwhile. The attempt would then queue for a lock only to release it a round trip later, and
    /// would delay all transactions behind it.
    private void lockAtOnce(Stage stage, Function<GroupId, GroupOperation> stepForGroup, Runnable onSuccess) {
        request.send(header.groups(), stage, stepForGroup, round -> {
            votes.putAll(round.votes());
            List<GroupId> remaining = header.groups().stream()
                    .dropWhile(group -> agrees(lastVoteOf(group)))
                    .toList();
            if (remaining.isEmpty()) {
                onSuccess.run();
            } else if (remaining.size() < header.groups().size()
                    && remaining.stream().allMatch(group -> lastVoteOf(group).is(TransactionStep.CONFLICT))) {
                dependencies.meter().count(CommitMeter.Event.RETRIED);
                locksSequentially = true;
                lockInOrder(remaining, stage, stepForGroup, onSuccess);
            } else {
                abort(stage == Stage.PREPARE, round);
            }
        });
    }

    private void lockInOrder(
            List<GroupId> groups, Stage stage, Function<GroupId, GroupOperation> stepForGroup, Runnable onSuccess) {
        if (groups.isEmpty()) {
            onSuccess.run();
        } else {
            List<GroupId> later = groups.subList(1, groups.size());
            runRound(
                    groups.subList(0, 1),
                    stage,
                    stepForGroup,
                    () -> lockInOrder(later, stage, stepForGroup, onSuccess));
        }
    }

    /// Runs one round. Continues with `onSuccess` if all groups agree, and otherwise aborts the attempt.
    private void runRound(
            List<GroupId> groups, Stage stage, Function<GroupId, GroupOperation> stepForGroup, Runnable onSuccess) {
        Invariant.check(intent == Intent.NONE, "no round may follow the decision of an attempt");
        request.send(groups, stage, stepForGroup, round -> {
            votes.putAll(round.votes());
            if (round.all(Attempt::agrees)) {
                onSuccess.run();
            } else {
                abort(
                        // All groups have been asked to prepare if this round included the last group, or if it
                        // followed the locking round.
                        stage == Stage.PREPARE
                                && (isLocked || groups.contains(header.groups().getLast())),
                        round);
            }
        });
    }

    private static boolean agrees(Rounds.Vote vote) {
        return vote.reply() instanceof Reply.Array
                || vote.reply() instanceof Reply.Bulk
                || vote.is(TransactionStep.PREPARED);
    }

    // Commands that run on this node.

    private void lock() {
        SortedMap<GroupId, List<Key>> keys = operation.keysByGroup();
        Key hiddenKey = firstHiddenRow();
        if (hiddenKey != null) {
            Objects.requireNonNull(keys.get(header.home())).add(hiddenKey);
        }
        Function<GroupId, GroupOperation> stepForGroup = group -> new TransactionStep.Lock(
                header,
                locksSequentially,
                operation.watchedIn(group),
                Objects.requireNonNull(keys.get(group)),
                !operation.isRead());
        acquireLocks(Stage.LOCK, stepForGroup, () -> addRowsAndRun(header.groups()));
    }

    /// Returns the hidden row that the commands read before their keys, or null if there is none. That row is the
    /// source of a script or the stored reply of `KV.ONCE`. A dry run without any rows finds it.
    private @Nullable Key firstHiddenRow() {
        try {
            var _ = execute(openWorkspace());
            return null;
        } catch (RemoteRows.Missing missing) {
            return HiddenKeys.isScript(missing.key()) || HiddenKeys.isStoredReply(missing.key()) ? missing.key() : null;
        } catch (Aborted | CommandDefect _) {
            // The real run fails in the same way, and reports the error.
            return null;
        }
    }

    private Workspace openWorkspace() {
        rows.beginRun();
        CommandEnvironment environment = dependencies.host().environmentOf(header.home());
        return new Workspace(
                rows, rows.wallMillis(), environment, dependencies.random(), dependencies.changeBytesMax());
    }

    private Reply execute(Workspace keys) {
        return operation.isExec()
                ? dependencies.engine().runAll(operation.commands(), keys, request.client)
                : dependencies.engine().runOrAbortIfUnknown(operation.commands().getFirst(), keys, request.client);
    }

    /// Runs the commands with the rows that the given groups have just sent.
    private void addRowsAndRun(List<GroupId> senders) {
        senders.forEach(group -> rows.add(group, LockedRows.of((Reply.Bulk) replyOf(group))));
        if (isTimed && operation.watched().stream().anyMatch(watched -> rows.hasExpired(watched.key()))) {
            // A watched key has expired by the time of the transaction, which counts as a change.
            releaseLocks();
            request.answer(CommitMeter.Event.DISCARDED, Replies.NULL_ARRAY);
            return;
        }
        try {
            runOrFetch();
        } catch (Aborted aborted) {
            releaseLocks();
            request.answer(CommitMeter.Event.FAILED, aborted.reply());
        } catch (CommandDefect defect) {
            releaseLocks();
            request.answer(CommitMeter.Event.FAILED, defect.reply());
        }
    }

    /// Runs the commands on the rows that have been fetched so far. If a row is missing, it fetches the row and
    /// starts again.
    private void runOrFetch() {
        Workspace keys = openWorkspace();
        Reply reply;
        try {
            reply = execute(keys);
        } catch (RemoteRows.Missing missing) {
            TransactionStep fetch = rows.fetchStepFor(header.id(), missing.key());
            List<GroupId> group = List.of(rows.groupOf(missing.key()));
            request.timeline().add(Stage.COORDINATOR);
            runRound(group, Stage.READ, _ -> fetch, () -> addRowsAndRun(group));
            return;
        }
        keys.checkChangeLimit(Replies.estimateBytes(reply));
        Blocked blocked = keys.takeBlocked();
        request.timeline().add(Stage.COORDINATOR);
        if (blocked != null && request.mayBlock()) {
            releaseLocks();
            request.await(blocked, rows);
            return;
        }
        Function<GroupId, StagedChanges> changes = rows.splitChangesByGroup(keys);
        // Groups without changes vote too. Their votes prove that no lock was lost while the commands ran.
        runRound(
                header.groups(),
                Stage.PREPARE,
                group -> new TransactionStep.Stage(
                        header.id(), changes.apply(group), isTimed ? rows.wallMillis() : TransactionStep.UNTIMED),
                () -> {
                    keys.lookups().report();
                    decide(reply);
                });
    }

    // Ending the attempt.

    /// Aborts the attempt after a round in which not all groups agreed, and then retries or replies to the client.
    ///
    /// @param wasLastRound whether every group has been asked to prepare
    private void abort(boolean wasLastRound, Rounds.Round round) {
        if (header.isTwoPhase() && wasLastRound && round.all(vote -> agrees(vote) || vote.isUnknown())) {
            // All groups may have prepared, and an operator may then commit. So only the home group can decide the
            // abort.
            abortAtHome(() -> request.fail(round));
            return;
        }
        releaseLocks();
        if (round.any(vote -> vote.is(Replies.NULL_ARRAY))) {
            request.answer(CommitMeter.Event.DISCARDED, Replies.NULL_ARRAY);
        } else if (round.all(vote -> agrees(vote) || vote.is(TransactionStep.CONFLICT))) {
            request.retry(header.groups(), split);
        } else if (round.any(vote -> vote.is(TransactionStep.FLUSHING))) {
            request.retryAfterFlush(header.groups(), split);
        } else {
            request.fail(round);
        }
    }

    private void setIntent(Intent next) {
        Invariant.check(intent == Intent.NONE || intent == next, "the decision of an attempt must never change");
        intent = next;
    }

    private void releaseLocks() {
        setIntent(Intent.ABORT);
        // A group that has refused to prepare holds no locks, unless an earlier round has locked its keys.
        List<GroupId> holders = votes.entrySet().stream()
                .filter(entry -> split == null
                        || isLocked
                        || agrees(entry.getValue())
                        || entry.getValue().isUnknown())
                .map(Map.Entry::getKey)
                .toList();
        dependencies.termination().release(header.id(), holders);
        dependencies.recovery().ended(header.id(), false);
    }

    /// Commits the transaction after all groups have prepared it.
    private void decide(Reply reply) {
        Invariant.check(votes.size() == header.groups().size(), "all participants must vote before a commit");
        if (!header.isTwoPhase()) {
            commitAtHome(reply);
        } else if (!dependencies.host().mayLog()) {
            abortAtHome(() -> request.answer(CommitMeter.Event.FAILED, DISK_FULL));
        } else if (dependencies.safeguards().has(Safeguard.DECISION_IS_SYNCED)) {
            setIntent(Intent.COMMIT);
            dependencies
                    .decisions()
                    .get()
                    .commit(header, dependencies.host(), () -> onCommitLogged(reply), request::giveUp);
        } else {
            onCommitLogged(reply);
        }
    }

    /// Proposes an abort to the home group, and runs `onAborted` if that step has aborted the transaction. Otherwise
    /// the outcome is unknown, because a home group without a record of the transaction may have committed and
    /// forgotten it.
    private void abortAtHome(Runnable onAborted) {
        BiConsumer<Resolution, Rounds.Round> decided = (resolution, _) -> {
            if (resolution == Resolution.ABORTED
                    || (resolution == Resolution.ENDED
                            && !dependencies.safeguards().has(Safeguard.PROVE_ABORT))) {
                onAborted.run();
            } else {
                request.giveUp();
            }
        };
        endAtHome(false, decided, _ -> {});
    }

    /// Continues a two-phase commit after the decision has reached this node's disk.
    private void onCommitLogged(Reply reply) {
        Invariant.check(
                dependencies.decisions().get().isCommitted(header.id())
                        || !dependencies.safeguards().has(Safeguard.DECISION_IS_SYNCED),
                "a two-phase commit must be logged before it is announced");
        request.timeline().add(Stage.DECIDE);
        endAtHome(
                true,
                (_, round) -> request.timeline().add(Stage.COMMIT, round),
                round -> answerAfterCommit(reply, round));
        if (!operation.awaitsCommit()) {
            request.answer(CommitMeter.Event.COMMITTED, reply);
        }
    }

    /// Decides a three-phase commit. The home group stores the commit, unless another node has already made it abort.
    private void commitAtHome(Reply reply) {
        // Holds the reply once the home group has committed, and stays empty otherwise. Both callbacks share it.
        List<Reply> committed = new ArrayList<>(1);
        BiConsumer<Resolution, Rounds.Round> decided = (resolution, round) -> {
            request.timeline().add(Stage.DECIDE, round);
            switch (resolution) {
                case COMMITTED -> {
                    committed.add(reply);
                    if (!operation.awaitsCommit()) {
                        request.answer(CommitMeter.Event.COMMITTED, reply);
                    }
                }
                // Only this step could have committed the transaction, so a retry is safe.
                case ABORTED, ENDED -> request.retry(header.groups(), split);
                case UNDECIDED -> request.giveUp();
            }
        };
        endAtHome(
                true, decided, round -> committed.forEach(committedReply -> answerAfterCommit(committedReply, round)));
    }

    private void answerAfterCommit(Reply reply, Rounds.Round round) {
        if (operation.awaitsCommit()) {
            request.timeline().add(Stage.COMMIT, round);
            request.answer(CommitMeter.Event.COMMITTED, reply);
        }
    }

    /// Proposes a commit or an abort to the home group. `decided` receives the home group's decision, and
    /// `finished` runs when the round that informs the other groups has ended.
    private void endAtHome(
            boolean commits, BiConsumer<Resolution, Rounds.Round> decided, Consumer<Rounds.Round> finished) {
        setIntent(commits ? Intent.COMMIT : Intent.ABORT);
        dependencies.termination().decide(header, commits, new Termination.Listener() {
            @Override
            public void decided(Resolution resolution, Rounds.Round round) {
                decided.accept(resolution, round);
            }

            @Override
            public void finished(boolean isComplete, Rounds.Round round) {
                dependencies.recovery().ended(header.id(), isComplete);
                finished.accept(round);
            }
        });
    }
}
