package io.murmur.consensus.group.message;

import io.murmur.consensus.group.state.StagedChanges;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A request from the coordinator of a transaction across groups to one participating group. `Participant` executes
/// it at the group's leader.
///
/// | kind of transaction | steps |
/// |---|---|
/// | read-only | [Observe], [Read] |
/// | each command needs one group | [Prepare], [PrepareAt] if necessary, then [Decide] or [Finish] |
/// | the coordinator runs the commands | [Lock], [Fetch] if necessary, [Stage], then [Decide] or [Finish] |
///
/// [Inquire] is for recovery, and [Forget] for cleaning up.
///
/// Besides its documented reply, a step that takes locks can get nil because a watched key has changed, or
/// [#CONFLICT], [#FLUSHING] or an error. In all these cases the participant never prepares this attempt.
public sealed interface TransactionStep extends GroupOperation {

    /// The reply if another transaction has locked a key, or if the participant has already aborted this attempt. A
    /// new attempt may succeed.
    Reply CONFLICT = new Reply.Simple("CONFLICT");

    /// The reply if a flush keeps new transactions from taking locks. An [Observe] waits until the flush allows them
    /// again.
    Reply FLUSHING = new Reply.Simple("FLUSHING");

    /// The reply if the participant has voted to commit, and does not know the outcome.
    Reply PREPARED = new Reply.Simple("PREPARED");

    /// The reply if the home group has committed the transaction.
    Reply COMMITTED = new Reply.Simple("COMMITTED");

    /// The reply if this step has discarded the participant's locks and changes. The transaction has not committed.
    Reply ABORTED = new Reply.Simple("ABORTED");

    /// The reply if the participant has no record of the transaction, and will never prepare it. The participant may
    /// also have finished the transaction earlier.
    Reply ABSENT = new Reply.Simple("ABSENT");

    /// How many page numbers a [Lock] reserves for the coordinator. Large collections are stored in numbered pages,
    /// and the coordinator needs numbers for the pages that it creates. The count exceeds the number of pages that
    /// fit into [StagedChanges#BYTES_MAX].
    long PAGE_NUMBERS = 1 << 18;

    /// Stands for a missing time, in the forms of the steps that release 0.4 understands. Each leader then
    /// uses its own time.
    long UNTIMED = 0;

    /// Returns the time that the coordinator has chosen for the transaction, or [#UNTIMED] if this step has none.
    default long wallMillis() {
        return UNTIMED;
    }

    /// Returns whether the reply contains no values. Such steps lead to the release of locks, so flow control must
    /// not delay them.
    default boolean hasShortReply() {
        return !(this instanceof Prepare
                || this instanceof PrepareAt
                || this instanceof Read
                || this instanceof Lock
                || this instanceof Fetch);
    }

    /// A step of a read-only transaction. It takes no locks, and waits for the locks of other transactions as a
    /// single command does.
    sealed interface Unlocked extends TransactionStep {}

    /// Waits until these keys have no prepared changes. The reply is a [Moment].
    record Observe(List<Key> keys) implements Unlocked {}

    /// Executes read-only commands. The reply lists their results. It is nil if they read a key that has changed
    /// since `moment`.
    record Read(Moment moment, GroupOperation.Transaction part) implements Unlocked {
        @Override
        public long wallMillis() {
            return moment.wallMillis();
        }
    }

    /// Executes commands and locks their keys. If the results are valid at every time from now to the deadline, the
    /// step also stages the changes. The reply is a [TimedVote].
    ///
    /// @param waits whether the step may wait for a lock instead of reporting a conflict
    /// @param part the commands and watched keys of this group
    /// @param deadlineMillis the deadline. If it is [#UNTIMED], the step always stages the changes, and the reply
    ///     is the plain list of results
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

    /// Locks keys for commands that the coordinator executes. The reply is `LockedRows`, and includes the pages of
    /// small collections.
    ///
    /// @param writes whether the step reserves page numbers. The reply then also has the row [HiddenKeys#LAST_PAGE]
    ///     as it was before the reservation
    record Lock(
            TransactionHeader header, boolean waits, List<GroupMessage.Watched> watched, List<Key> keys, boolean writes)
            implements TransactionStep {}

    /// Reads another row after a [Lock]. The reply is `LockedRows`, or [#CONFLICT] if the locks have been released.
    ///
    /// @param collection a locked key whose pages are all requested as well, unless they are too large, or null
    record Fetch(TransactionId id, Key row, @Nullable Key collection) implements TransactionStep {}

    /// Stages the changes that the coordinator has computed after a [Lock]. The reply is [#PREPARED], or [#CONFLICT]
    /// if the locks have been released.
    ///
    /// @param wallMillis the time of the transaction, or [#UNTIMED]
    record Stage(TransactionId id, StagedChanges changes, long wallMillis) implements TransactionStep {}

    /// Commits or aborts the transaction in its home group, unless it has already ended. The reply is [#COMMITTED],
    /// [#ABORTED] or [#ABSENT].
    ///
    /// @param forgotten earlier transactions to drop in the same step, see [Forget]
    record Decide(TransactionId id, boolean commits, List<TransactionId> forgotten) implements TransactionStep {}

    /// Applies or discards the staged changes, and releases the locks.
    record Finish(TransactionId id, boolean commits) implements TransactionStep {}

    /// Asks for the participant's vote, and aborts the transaction if it has not voted. The reply is [#PREPARED], or
    /// one of the replies to [Decide].
    record Inquire(TransactionId id) implements TransactionStep {}

    /// Tells a home group to drop its records of commits that all participants have applied.
    record Forget(List<TransactionId> ids) implements TransactionStep {}
}
