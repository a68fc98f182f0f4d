package io.murmur.consensus.group;

import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a coordinator asks of one participant of a transaction across groups.
///
/// A step that takes locks can also get nil, because a watched key has changed, or [#CONFLICT], [#FLUSHING] or an
/// error. In all these cases the participant never prepares this attempt.
public sealed interface TransactionStep extends GroupOperation {

    /// A key is locked, or the attempt was given up for lost. Another attempt may succeed.
    Reply CONFLICT = new Reply.Simple("CONFLICT");

    /// A flush keeps new transactions from taking locks. [Observe] waits until that has ended.
    Reply FLUSHING = new Reply.Simple("FLUSHING");

    /// The participant has voted to commit, and does not know the outcome.
    Reply PREPARED = new Reply.Simple("PREPARED");

    Reply COMMITTED = new Reply.Simple("COMMITTED");

    /// This step has dropped what the participant had of the transaction, so that has not committed.
    Reply ABORTED = new Reply.Simple("ABORTED");

    /// The participant has nothing of the transaction, and never will. It may also have finished it.
    Reply ABSENT = new Reply.Simple("ABSENT");

    /// How many page numbers a [Lock] takes. It is more than fit into [StagedChanges#BYTES_MAX].
    long PAGE_NUMBERS = 1 << 18;

    /// Replaces a time in the steps that release `520e5395` knows. Each leader then uses its own time.
    long UNTIMED = 0;

    /// The time that the coordinator has chosen for the transaction, if this step names it.
    default long wallMillis() {
        return UNTIMED;
    }

    /// Whether the reply has no values. Such steps lead to the release of locks, so they must not be held back.
    default boolean hasShortReply() {
        return !(this instanceof Prepare
                || this instanceof PrepareAt
                || this instanceof Read
                || this instanceof Lock
                || this instanceof Fetch);
    }

    /// A step of a transaction that only reads. It takes no locks, and waits for locks as a single command does.
    sealed interface Unlocked extends TransactionStep {}

    /// Waits until these keys have no prepared changes. The reply is a [Moment].
    record Observe(List<Key> keys) implements Unlocked {}

    /// Executes commands that only read. The reply lists their results. It is nil if they have read a key that has
    /// changed since the moment.
    record Read(Moment moment, GroupOperation.Transaction part) implements Unlocked {
        @Override
        public long wallMillis() {
            return moment.wallMillis();
        }
    }

    /// Executes commands and locks their keys. If the results hold for every time from now to the deadline, it also
    /// stages the changes. The reply is a [TimedVote].
    ///
    /// @param waits whether it may wait for a lock
    /// @param deadlineMillis with [#UNTIMED], the step always stages the changes, and the reply lists the results
    record Prepare(TransactionHeader header, boolean waits, GroupOperation.Transaction part, long deadlineMillis)
            implements TransactionStep {}

    /// Executes the commands of a [Prepare] again at the time of the transaction, and stages their changes. The reply
    /// lists their results.
    record PrepareAt(TransactionId id, Moment moment, GroupOperation.Transaction part) implements TransactionStep {
        @Override
        public long wallMillis() {
            return moment.wallMillis();
        }
    }

    /// Locks keys for commands that run at the coordinator. The reply is [LockedRows], with the pages of small
    /// collections.
    ///
    /// @param writes whether the reply also has [HiddenKeys#LAST_PAGE] as it was before this step took numbers
    record Lock(
            TransactionHeader header, boolean waits, List<GroupMessage.Watched> watched, List<Key> keys, boolean writes)
            implements TransactionStep {}

    /// Reads a further row after a [Lock]. The reply is [LockedRows], or [#CONFLICT] if the lock is gone.
    ///
    /// @param collection a locked key whose pages are all wanted, if they are not too many; null if there is none
    record Fetch(TransactionId id, Key row, @Nullable Key collection) implements TransactionStep {}

    /// Adds changes after a [Lock]. The reply is [#PREPARED], or [#CONFLICT] if the lock is gone.
    ///
    /// @param wallMillis the time of the transaction, or [#UNTIMED]
    record Stage(TransactionId id, StagedChanges changes, long wallMillis) implements TransactionStep {}

    /// Ends the transaction in its home group, unless it has ended. The reply is [#COMMITTED], [#ABORTED] or
    /// [#ABSENT].
    ///
    /// @param forgotten see [Forget]
    record Decide(TransactionId id, boolean commits, List<TransactionId> forgotten) implements TransactionStep {}

    /// Applies or drops the staged changes, and releases the locks.
    record Finish(TransactionId id, boolean commits) implements TransactionStep {}

    /// Asks for the vote. The reply is [#PREPARED], or as for [Decide].
    record Inquire(TransactionId id) implements TransactionStep {}

    /// Lets a home group drop decisions that all participants have applied.
    record Forget(List<TransactionId> ids) implements TransactionStep {}
}
