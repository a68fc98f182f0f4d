package io.murmur.consensus.group.locks;

import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.Moment;
import io.murmur.consensus.group.message.TimedVote;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.consensus.group.state.LockedRows;
import io.murmur.consensus.group.state.StagedChanges;
import io.murmur.engine.feed.Effects;
import io.murmur.engine.feed.FeedRecorder;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The participant's side of two-phase and three-phase commit: executes each [TransactionStep] at the leader of a
/// group. The coordinator's side is in `consensus.commit`. See `src/docs/internals/transactions.md`.
///
/// Each step is an ordinary command of the group. It takes effect once, and its reply waits until everything that it
/// has read is committed. This class keeps no state of its own. It stores the locks and prepared changes of a
/// transaction in a row that clients cannot see ([Participation]), which [LockTable] indexes.
///
/// A step works with two workspaces. The changes in `loggedWorkspace` go into the next log entry. The transaction's
/// commands run in a separate [DryRun], whose changes are stored in the transaction's row and applied only on commit.
public final class Participant {

    /// The size up to which the reply to a lock step includes the pages of a collection. This saves a round trip.
    private static final long SMALL_COLLECTION_BYTES = 32 << 10;

    /// A workspace for a dry run, whose changes are not logged automatically.
    ///
    /// @param read the keys that have been read so far, and whether each existed
    public record DryRun(Workspace keys, Map<Key, Boolean> read) {}

    /// The services that a step needs from the leader.
    public interface Leader {

        /// Opens a workspace for a dry run at the given time. The workspace cannot list keys.
        DryRun openDryRun(long wallMillis);

        /// Returns a log index that includes everything that the step has read. The reply waits until this index is
        /// committed.
        long committedIndex();

        /// Returns the index of the last entry in the log. The changes of the step go into the entry after it.
        long lastIndex();

        /// Returns true if the key was certainly not changed after the entry at `index`.
        boolean isUnchangedSince(long index, Key key);

        /// Returns the keys that the step has read outside a [DryRun], or null if it has listed keys.
        @Nullable
        Set<Key> readKeys();

        /// Returns whether a flush currently keeps transactions from taking locks.
        boolean isFlushing();

        /// Executes commands and returns the list of their results, or nil if a watched key has changed.
        Reply execute(GroupOperation.Transaction commands, Workspace keys);
    }

    private final LockTable locks;
    private final Safeguards safeguards;

    public Participant(LockTable locks, Safeguards safeguards) {
        this.locks = locks;
        this.safeguards = safeguards;
    }

    /// Executes a step and returns its reply.
    ///
    /// @param loggedWorkspace the workspace whose changes are logged. If the step specifies a time, the workspace
    ///     has that time
    /// @throws KeyLocked if the step has to wait for another transaction
    public Reply execute(TransactionStep step, Workspace loggedWorkspace, Leader leader) {
        return switch (step) {
            case TransactionStep.Observe(var keys) -> {
                // The lookups delete expired keys, and make the step wait for prepared changes.
                keys.forEach(loggedWorkspace::has);
                yield new Moment(loggedWorkspace.wallMillis(), leader.committedIndex()).asReply();
            }
            case TransactionStep.Read read -> read(read, loggedWorkspace, leader);
            case TransactionStep.Prepare _, TransactionStep.Lock _ when leader.isFlushing() -> TransactionStep.FLUSHING;
            case TransactionStep.Prepare prepare -> prepare(prepare, loggedWorkspace, leader);
            case TransactionStep.PrepareAt prepare -> prepareAt(prepare, loggedWorkspace, leader);
            case TransactionStep.Lock lock -> lock(lock, loggedWorkspace, leader);
            case TransactionStep.Fetch fetch -> fetch(fetch, loggedWorkspace);
            case TransactionStep.Stage(var id, var changes, _) -> stage(id, changes, loggedWorkspace);
            case TransactionStep.Decide(var id, var isCommit, var forgotten) -> {
                forget(forgotten, loggedWorkspace);
                yield decide(id, isCommit, loggedWorkspace);
            }
            case TransactionStep.Finish(var id, var isCommit) -> finish(id, isCommit, loggedWorkspace);
            case TransactionStep.Inquire(var id) -> inquire(id, loggedWorkspace);
            case TransactionStep.Forget(var ids) -> forget(ids, loggedWorkspace);
        };
    }

    /// Executes this group's part of a read-only transaction. Replies with nil unless every key that it read is
    /// unchanged since the transaction's first round.
    private Reply read(TransactionStep.Read step, Workspace loggedWorkspace, Leader leader) {
        Reply results = leader.execute(step.part(), loggedWorkspace);
        Set<Key> read = leader.readKeys();
        // While a flush blocks transactions, another group may already have dropped its old keys.
        boolean isCurrent = read != null
                && !leader.isFlushing()
                && read.stream()
                        .filter(key -> needsLock(key) && isValidated(key, step.part()))
                        .allMatch(key -> leader.isUnchangedSince(step.moment().index(), key));
        return isCurrent ? results : Replies.NULL_ARRAY;
    }

    /// Returns whether a key that was read has to be checked for changes. Always true, unless a test disables a
    /// safeguard.
    private boolean isValidated(Key key, GroupOperation.Transaction part) {
        return safeguards.has(Safeguard.VALIDATE_READS)
                && (safeguards.has(Safeguard.VALIDATE_UNDECLARED_READS)
                        || part.commands().stream()
                                .anyMatch(command -> IntStream.range(1, command.size())
                                        .anyMatch(position -> Arrays.equals(command.bytesAt(position), key.name()))));
    }

    /// Executes this group's commands as a dry run and locks their keys. Also votes to commit if the results are
    /// valid at every time up to the deadline.
    private Reply prepare(TransactionStep.Prepare step, Workspace loggedWorkspace, Leader leader) {
        DryRun dryRun = leader.openDryRun(loggedWorkspace.wallMillis());
        Reply results = leader.execute(step.part(), dryRun.keys());
        List<Key> keys = keysToLock(dryRun);
        if (conflicts(step.header(), keys, step.waits())) {
            return TransactionStep.CONFLICT;
        } else if (!(results instanceof Reply.Array)) {
            // A watched key has changed, or the commands have failed. Take no locks.
            return results;
        } else if (step.deadlineMillis() == TransactionStep.UNTIMED) {
            vote(step.header(), keys, changesOf(dryRun), loggedWorkspace);
            return results;
        }
        Moment now = new Moment(loggedWorkspace.wallMillis(), leader.lastIndex());
        long validUntilMillis = dryRun.keys().validUntilMillis();
        // An operator may commit on the votes alone. If all groups vote here, the deadline is a time at which all
        // their results are valid.
        if (now.wallMillis() <= step.deadlineMillis() && step.deadlineMillis() < validUntilMillis) {
            vote(step.header(), keys, changesOf(dryRun), loggedWorkspace);
            return new TimedVote(now, validUntilMillis, results).asReply();
        }
        // The results may depend on the time. Only lock the keys, and wait for a `PrepareAt` with the chosen time.
        storeLocks(step.header(), keys, loggedWorkspace);
        return new TimedVote(now, validUntilMillis, Replies.NULL).asReply();
    }

    /// Executes this group's commands again, at the time that the coordinator has chosen, and votes to commit.
    private Reply prepareAt(TransactionStep.PrepareAt step, Workspace loggedWorkspace, Leader leader) {
        Participation part = locks.find(step.id());
        if (part == null) {
            return TransactionStep.CONFLICT;
        }
        DryRun dryRun = leader.openDryRun(loggedWorkspace.wallMillis());
        Reply results = leader.execute(step.part(), dryRun.keys());
        List<Key> keys = keysToLock(dryRun);
        // At a different time the commands may use additional keys. These must be unlocked and unchanged, as if they
        // had been locked from the start.
        Set<Key> additionalKeys = new LinkedHashSet<>(keys);
        part.keys().forEach(additionalKeys::remove);
        if (locks.holderOf(additionalKeys) != null
                || !additionalKeys.stream()
                        .allMatch(key -> leader.isUnchangedSince(step.moment().index(), key))) {
            return TransactionStep.CONFLICT;
        } else if (results instanceof Reply.Array) {
            vote(part.header(), keys, changesOf(dryRun), loggedWorkspace);
        }
        return results;
    }

    private static StagedChanges changesOf(DryRun dryRun) {
        dryRun.keys().lookups().report();
        return StagedChanges.of(
                dryRun.keys().changes(),
                dryRun.keys().notices(),
                FeedRecorder.effectsOf(dryRun.keys()),
                dryRun.read()::get);
    }

    /// Returns whether a row has to be locked. The pages of a collection and the rows that all keys share are never
    /// locked.
    private static boolean needsLock(Key key) {
        return !HiddenKeys.isPage(key) && !HiddenKeys.isShared(key);
    }

    private List<Key> keysToLock(DryRun dryRun) {
        Set<Key> keys = new LinkedHashSet<>(dryRun.keys().changes().keySet());
        if (safeguards.has(Safeguard.LOCK_READ_KEYS)) {
            keys.addAll(dryRun.read().keySet());
        }
        keys.removeIf(key -> !needsLock(key));
        return List.copyOf(keys);
    }

    /// Returns true if the transaction cannot lock the keys, because the group refuses it or another transaction
    /// holds one of them.
    ///
    /// @throws KeyLocked instead of returning true, if a key is locked and the step may wait
    private boolean conflicts(TransactionHeader header, List<Key> keys, boolean mayWait) {
        if (locks.refuses(header.id())) {
            return true;
        }
        TransactionId holder = locks.holderOf(keys);
        if (holder != null && mayWait) {
            throw new KeyLocked(holder);
        }
        return holder != null;
    }

    /// Votes to commit, by storing the changes in the transaction's row. Rows that all keys share are changed
    /// immediately instead. Locking those would make all transactions of the group wait for each other.
    private void vote(TransactionHeader header, List<Key> keys, StagedChanges changes, Workspace loggedWorkspace) {
        Map<Key, @Nullable Item> staged = new LinkedHashMap<>();
        changes.rows().forEach((key, item) -> {
            if (HiddenKeys.isShared(key) && safeguards.has(Safeguard.TAKE_PAGE_NUMBERS_AT_PREPARE)) {
                loggedWorkspace.write(key, item);
            } else {
                staged.put(key, item);
            }
        });
        StagedChanges remainingChanges =
                new StagedChanges(staged, changes.notices(), changes.changesKeySet(), changes.effects());
        store(new Participation(header, Participation.State.PREPARED, keys, remainingChanges), loggedWorkspace);
    }

    /// Stores locks without a vote. With a change feed, the row has the earliest time that the transaction can get.
    private void storeLocks(TransactionHeader header, List<Key> keys, Workspace loggedWorkspace) {
        Effects none =
                FeedRecorder.of(loggedWorkspace) == null ? null : new Effects(loggedWorkspace.wallMillis(), List.of());
        var changes = new StagedChanges(Collections.emptyMap(), List.of(), false, none);
        store(new Participation(header, Participation.State.LOCKED, keys, changes), loggedWorkspace);
    }

    private static void apply(Participation part, Workspace loggedWorkspace) {
        loggedWorkspace.addChanges(part.changes().rows(), part.changes().notices());
        FeedRecorder recorder = FeedRecorder.of(loggedWorkspace);
        if (recorder != null
                && (part.changes().effects() != null || !part.changes().rows().isEmpty())) {
            recorder.commit(new FeedRecorder.Committed(
                    part.id().toString(), part.changes().effects()));
        }
    }

    private void store(Participation part, Workspace loggedWorkspace) {
        loggedWorkspace.write(locks.rowKeyOf(part.id()), part.toItem());
    }

    /// Locks keys for commands that the coordinator executes, and replies with their rows.
    private Reply lock(TransactionStep.Lock step, Workspace loggedWorkspace, Leader leader) {
        DryRun dryRun = leader.openDryRun(loggedWorkspace.wallMillis());
        Workspace keys = dryRun.keys();
        // A transaction without commands only checks the watched keys.
        Reply watched = leader.execute(new GroupOperation.Transaction(List.of(), step.watched()), keys);
        Map<Key, @Nullable Item> rows = new LinkedHashMap<>();
        for (Key key : step.keys()) {
            Item item = keys.find(key);
            rows.put(key, item);
            if (item != null) {
                rows.putAll(new Pages(keys, key).all(item, 1, SMALL_COLLECTION_BYTES));
                keys.reserveMemory(item.weight() + (item.content().hasPages() ? SMALL_COLLECTION_BYTES : 0));
            }
        }
        List<Key> lockedKeys = keysToLock(dryRun);
        if (conflicts(step.header(), lockedKeys, step.waits())) {
            return TransactionStep.CONFLICT;
        } else if (!(watched instanceof Reply.Array)) {
            return watched;
        }
        // Delete the keys that were found expired now, whether or not the transaction commits.
        loggedWorkspace.addChanges(keys.changes(), keys.notices());
        if (loggedWorkspace.effects() instanceof FeedRecorder logged
                && keys.effects() instanceof FeedRecorder expired) {
            logged.addAll(expired.effects());
        }
        if (FeedRecorder.of(loggedWorkspace) != null) {
            // This entry tells the coordinator to record effects, whatever it knows of the settings.
            rows.put(HiddenKeys.FEED, null);
        }
        if (step.writes()) {
            // Reserve page numbers now, so that the coordinator can create pages without asking this group again.
            long lastPageNumber =
                    new Pages(loggedWorkspace, HiddenKeys.LAST_PAGE).allocateNumbers(TransactionStep.PAGE_NUMBERS);
            rows.put(HiddenKeys.LAST_PAGE, Pages.encodeCounter(lastPageNumber));
        }
        storeLocks(step.header(), lockedKeys, loggedWorkspace);
        return new LockedRows(keys.wallMillis(), rows).asReply();
    }

    private Reply fetch(TransactionStep.Fetch step, Workspace loggedWorkspace) {
        if (locks.find(step.id()) == null) {
            return TransactionStep.CONFLICT;
        }
        // The coordinator decides whether a locked key has expired, so nothing may be deleted here.
        Workspace keys = loggedWorkspace.withoutExpiry();
        Map<Key, @Nullable Item> rows = new LinkedHashMap<>();
        rows.put(step.row(), keys.find(step.row()));
        Key collection = step.collection();
        Item collectionItem = collection == null ? null : keys.find(collection);
        if (collection != null && collectionItem != null) {
            long bytesMax = Math.min(StagedChanges.BYTES_MAX, loggedWorkspace.availableMemoryBytes() / 3);
            rows.putAll(new Pages(keys, collection).all(collectionItem, Integer.MAX_VALUE, bytesMax));
        }
        return new LockedRows(loggedWorkspace.wallMillis(), rows).asReply();
    }

    private Reply stage(TransactionId id, StagedChanges changes, Workspace loggedWorkspace) {
        Participation part = locks.find(id);
        if (part == null) {
            return TransactionStep.CONFLICT;
        } else if (part.keys().stream()
                .anyMatch(key -> !HiddenKeys.isHidden(key)
                        && loggedWorkspace.environment().isReserved(key))) {
            throw new Aborted("TRYAGAIN", "the namespace of a key is being changed; nothing was done");
        } else if (changes.effects() == null && FeedRecorder.of(loggedWorkspace) != null) {
            throw new Aborted("TRYAGAIN", "the change feed is being switched on; nothing was done");
        }
        vote(part.header(), part.keys(), changes, loggedWorkspace);
        return TransactionStep.PREPARED;
    }

    /// Decides the transaction in its home group. A commit applies the changes, and keeps the row as a record of the
    /// decision.
    private Reply decide(TransactionId id, boolean isCommit, Workspace loggedWorkspace) {
        Participation part = locks.find(id);
        if (part != null && part.state() == Participation.State.COMMITTED) {
            return TransactionStep.COMMITTED;
        } else if (part != null && part.state() == Participation.State.PREPARED && isCommit) {
            apply(part, loggedWorkspace);
            store(
                    new Participation(part.header(), Participation.State.COMMITTED, List.of(), StagedChanges.NONE),
                    loggedWorkspace);
            return TransactionStep.COMMITTED;
        }
        return abort(id, loggedWorkspace);
    }

    /// Aborts a transaction by deleting its row. If it has no row, logs that the group refuses it, in case its
    /// prepare step is only late.
    private Reply abort(TransactionId id, Workspace loggedWorkspace) {
        if (locks.find(id) != null) {
            loggedWorkspace.write(locks.rowKeyOf(id), null);
            return TransactionStep.ABORTED;
        } else if (!locks.refuses(id) && safeguards.has(Safeguard.REFUSE_LATE_PREPARE)) {
            loggedWorkspace.write(id.refusalKey(), Pages.encodeCounter(id.number()));
        }
        return TransactionStep.ABSENT;
    }

    /// Applies or discards the prepared changes, and releases the locks.
    private Reply finish(TransactionId id, boolean isCommit, Workspace loggedWorkspace) {
        Participation part = locks.find(id);
        if (part != null && part.state() != Participation.State.COMMITTED) {
            if (isCommit) {
                apply(part, loggedWorkspace);
            }
            loggedWorkspace.write(locks.rowKeyOf(id), null);
        }
        return Replies.OK;
    }

    /// Replies with the state of a transaction. Aborts the transaction if the group has not voted yet.
    private Reply inquire(TransactionId id, Workspace loggedWorkspace) {
        Participation part = locks.find(id);
        // An unknown transaction is aborted like a locked one, so that a late prepare step is refused.
        return switch (part == null ? Participation.State.LOCKED : part.state()) {
            case LOCKED -> abort(id, loggedWorkspace);
            case PREPARED -> TransactionStep.PREPARED;
            case COMMITTED -> TransactionStep.COMMITTED;
        };
    }

    /// Deletes the records of commits that all participants have applied.
    private Reply forget(List<TransactionId> ids, Workspace loggedWorkspace) {
        for (TransactionId id : ids) {
            Participation part = locks.find(id);
            if (part != null && part.state() == Participation.State.COMMITTED) {
                loggedWorkspace.write(locks.rowKeyOf(id), null);
            }
        }
        return Replies.OK;
    }
}
