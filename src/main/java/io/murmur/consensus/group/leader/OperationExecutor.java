package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.leader.HeldCommands.ArrivedCommand;
import io.murmur.consensus.group.locks.LockTable;
import io.murmur.consensus.group.locks.Participant;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.FlushStep;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupMessage.Watched;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.snapshot.Cuts;
import io.murmur.consensus.group.snapshot.KeyPages;
import io.murmur.consensus.group.state.StagedChanges;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Invariant;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Executes each kind of [GroupOperation] in a [Workspace], and checks the result against the locks. Each [LeaderTerm]
/// has one instance, and decides what becomes of the workspace. Not thread-safe.
///
/// ## Locks and transactions
///
/// A transaction or script within one group needs no locks. It runs in one workspace, and its changes go into one
/// entry.
///
/// A transaction across groups locks its keys from its prepare step until its decision. Each [TransactionStep] is an
/// ordinary command, and the locks and prepared changes are hidden rows. They therefore follow the [RetryRules], and
/// survive a change of leader.
///
/// Other commands are checked against the locks *after* they have run ([#checkLocks]), because only then are their keys
/// known. A command waits if it changes a locked key, or if it reads a key with a prepared change, which the
/// transaction's client may already know to be committed. It fails with `TRYAGAIN` if it waits too long.
final class OperationExecutor {

    private final RaftReplica raft;
    private final Engine engine;
    private final Rows rows;
    private final GroupSettings settings;
    private final Safeguards safeguards;
    private final NewestState newest;
    private final KeyVersions versions;
    private final LockTable locks;
    private final Participant participant;
    private final Flushes flushes;
    private final ChangeFeed feed;
    private final Cuts cuts;

    OperationExecutor(
            RaftReplica raft,
            Engine engine,
            Rows rows,
            NewestState newest,
            KeyVersions versions,
            LockTable locks,
            Flushes flushes,
            ChangeFeed feed,
            GroupSettings settings) {
        this.feed = feed;
        this.raft = raft;
        this.engine = engine;
        this.rows = rows;
        this.settings = settings;
        this.safeguards = settings.safeguards();
        this.newest = newest;
        this.versions = versions;
        this.locks = locks;
        this.participant = new Participant(locks, safeguards);
        this.flushes = flushes;
        this.cuts = new Cuts(locks, newest::freeze, safeguards);
    }

    /// Returns whether an operation of this kind cannot run at the moment:
    ///
    /// - A flush can block transactions across groups.
    /// - A backup can delay their commits.
    /// - A listing reads only the committed rows. Until this leader has committed an entry, those may lack writes
    ///   that an earlier leader has acknowledged.
    boolean mustPostpone(GroupOperation operation, GroupStep step) {
        return (operation instanceof TransactionStep.Observe && flushes.isBlockingTransactions())
                || cuts.mustDelay(operation, step.now())
                || (operation instanceof GroupOperation.Walk && !raft.isReady());
    }

    /// Returns the view of the newest state on which an operation runs.
    NewestKeys openKeysFor(GroupOperation operation, boolean readsDisk, GroupStep step) {
        NewestKeys keys = newest.openKeys(readsDisk, step);
        if (operation instanceof TransactionStep.Read) {
            // This step validates the keys that it has read, so it needs them even if no key is locked.
            keys.trackReadKeys();
        }
        return keys;
    }

    /// Passes an operation to the class that implements it, and returns the reply.
    Reply execute(ArrivedCommand arrived, NewestKeys keys, Workspace workspace, GroupStep step) {
        Submit submit = arrived.submit();
        Client client = submit.client();
        return switch (submit.operation()) {
            case GroupOperation.Command(var command) -> engine.runOrAbortIfUnknown(command, workspace, client);
            case GroupOperation.Transaction transaction -> executeTransaction(transaction, workspace, client);
            case GroupOperation.Watch(var command) ->
                versions.watch(command, client.database(), workspace, () -> indexToAwait(workspace));
            case TransactionStep transactionStep ->
                participant.execute(transactionStep, workspace, new ParticipantContext(keys, workspace, client));
            case FlushStep flushStep -> flushes.execute(flushStep, workspace, keys, step);
            case GroupOperation.Walk walk -> {
                Invariant.check(raft.isReady(), "a listing must wait until the inherited entries are committed");
                checkReservedKeys(workspace);
                yield KeyPages.answer(walk, rows, workspace);
            }
            case GroupOperation.Barrier _ -> {
                // The commit index is not enough: clients can know of commits that this leader has yet to learn of.
                newest.dependOn(safeguards.has(Safeguard.BARRIER_COVERS_LOG) ? raft.lastIndex() : 0);
                yield flushes.isIdle() ? Replies.OK : Replies.NULL;
            }
            case GroupOperation.ReadIndex _ -> readIndex(arrived, workspace);
            case GroupOperation.DescribeFeed _ -> feed.status(workspace);
            case GroupOperation.Cut(var command) -> {
                newest.dependOn(locks.lastIndex());
                yield cuts.execute(command, arrived.sequence(), workspace, step.now());
            }
            case CrossGroup _ -> throw new InvariantViolation("only a coordinator accepts commands for several groups");
        };
    }

    /// Makes the reply wait until the commit index includes all writes that were acknowledged before the request came.
    private Reply readIndex(ArrivedCommand arrived, Workspace workspace) {
        newest.dependOn(raft.firstIndexOfTerm());
        newest.dependOn(safeguards.has(Safeguard.READ_INDEX_COVERS_EARLY_REPLIES) ? arrived.earlyIndex() : 0);
        // A flush hides keys before it logs their deletion.
        return flushes.isIdle()
                ? Reply.array(Reply.number(raft.term()), Reply.number(workspace.untrackedMillis()))
                : Replies.NULL;
    }

    /// Executes the commands of an `EXEC`. Returns nil instead if a watched key has changed.
    private Reply executeTransaction(GroupOperation.Transaction transaction, Workspace workspace, Client client) {
        for (Watched watched : transaction.watched()) {
            if (versions.hasChanged(watched, workspace)) {
                return Replies.NULL_ARRAY;
            }
        }
        return engine.runAll(transaction.commands(), workspace, client);
    }

    /// Checks the keys that a command has used against the locks of transactions across groups.
    ///
    /// @throws KeyLocked if the command has to wait
    void checkLocks(ArrivedCommand command, NewestKeys keys, Workspace workspace) {
        GroupOperation operation = command.submit().operation();
        if (operation instanceof TransactionStep && !(operation instanceof TransactionStep.Unlocked)) {
            // The participant has checked the locks itself, so the reply depends on the state of the lock table.
            newest.dependOn(locks.lastIndex());
            return;
        }
        Set<Key> readKeys = keys.readKeys();
        if (readKeys != null) {
            locks.check(readKeys, workspace.changes().keySet());
            if (keys.hasListedKeys() || operation instanceof GroupOperation.Walk) {
                locks.checkListing(command.sequence());
            }
        }
    }

    /// Aborts a listing while an uncommitted entry changes a key of a namespace that is being added or is changing its
    /// protocol. Such a change is preceded by a search for the namespace's keys. A listing shows only committed
    /// rows, so the search would miss a write that commits later.
    private void checkReservedKeys(Workspace workspace) {
        if (safeguards.has(Safeguard.SEARCH_AFTER_WRITES)
                && newest.hasUncommittedReservedKey(workspace.environment())) {
            throw new Aborted("TRYAGAIN", "writes to a namespace that is being changed are not committed yet");
        }
    }

    /// Returns a log index that includes everything that the running command has read or changed, and delays the reply
    /// until that index is committed. An uncommitted index must not reach the caller, because the next leader could
    /// use it for other changes.
    private long indexToAwait(Workspace workspace) {
        if (workspace.changes().isEmpty()) {
            newest.dependOn(versions.baseIndex());
        } else {
            // A command with changes depends on the open batch, whose index follows the last one in the log.
            newest.resetReadIndex(raft.lastIndex() + 1);
        }
        return newest.readIndex();
    }

    /// Returns whether a backup or a flush is running. Each consists of several operations, and can time out.
    boolean needsTicks() {
        return cuts.needsTicks() || !flushes.isIdle();
    }

    /// Drops the cuts of backups and the flushes that have timed out.
    void checkTimeouts(Now now) {
        cuts.expire(now);
        flushes.expire(now);
    }

    void releaseCuts() {
        cuts.releaseAll();
    }

    /// The leader as the [Participant] sees it during one step of a transaction across groups.
    private final class ParticipantContext implements Participant.Leader {
        private final NewestKeys stepKeys;
        private final Workspace stepWorkspace;
        private final Client client;

        private ParticipantContext(NewestKeys stepKeys, Workspace stepWorkspace, Client client) {
            this.stepKeys = stepKeys;
            this.stepWorkspace = stepWorkspace;
            this.client = client;
        }

        @Override
        public Participant.DryRun openDryRun(long millis) {
            NewestKeys keys = stepKeys.forDryRun();
            Map<Key, Boolean> readKeys = keys.trackReadKeys();
            // The entry of a vote holds the changes, the locked keys and the reply, so each may use a third of it.
            long bytesMax = Math.min(StagedChanges.BYTES_MAX, settings.changeBytesMax() / 3);
            return new Participant.DryRun(newest.openWorkspace(keys, millis, bytesMax), readKeys);
        }

        @Override
        public long committedIndex() {
            return indexToAwait(stepWorkspace);
        }

        @Override
        public long lastIndex() {
            return raft.lastIndex();
        }

        @Override
        public boolean isUnchangedSince(long index, Key key) {
            return versions.isUnchangedSince(index, key) && !stepKeys.isFlushed(key);
        }

        @Override
        public @Nullable Set<Key> readKeys() {
            return stepKeys.hasListedKeys() ? null : stepKeys.readKeys();
        }

        @Override
        public boolean isFlushing() {
            return flushes.isBlockingTransactions();
        }

        @Override
        public Reply execute(GroupOperation.Transaction commands, Workspace workspace) {
            return executeTransaction(commands, workspace, client);
        }
    }
}
