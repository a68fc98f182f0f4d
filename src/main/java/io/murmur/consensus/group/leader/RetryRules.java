package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.message.FlushStep;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.group.state.Change;
import io.murmur.consensus.group.state.Result;
import io.murmur.consensus.group.state.ResultMemory;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import org.jspecify.annotations.Nullable;

/// Knows which commands have run, and so lets a leader tell a new command from a retry. Each [LeaderTerm] has one
/// instance. Not thread-safe.
///
/// A caller numbers its commands, and resends a command until it gets a reply, possibly to several leaders. Each
/// command must still take effect at most once, and in the order of its connection. These rules ensure that:
///
/// - **The reply of a write is logged with its changes** ([ResultMemory]). Any leader that has the changes also has
///   the reply, and returns it for a retry instead of executing the command again.
/// - **Each command carries its caller's *floor*,** the lowest number for which the caller still awaits a reply.
///   Replicas drop the replies below the floor, which bounds their memory. A leader must therefore drop a delayed
///   command below the floor, because it can no longer tell whether that command has run.
/// - **Each command names its predecessor on the connection,** and is declined until the predecessor has run. Messages
///   can be lost or overtake each other.
/// - **A command runs at most once in a term,** even if it is not logged ([SeenCommands]). Later commands of its
///   connection may have run since, so a retry gets the first reply.
/// - **A write is logged with the unlogged replies of its predecessors.** Suppose that a client pipelines `GET k` and
///   `SET k`, and the leader fails after committing the `SET`. Without this rule, the next leader would execute the
///   resent `GET` again, and return the value of the later `SET`.
/// - **A command is logged even if it only reads, if the caller reports an unanswered attempt**
///   ([Submit#mayHaveRun]). That attempt may still be in flight. Logging makes the reply and the floor final, so the
///   attempt cannot take effect afterwards.
final class RetryRules {

    /// The most bytes of its predecessors' replies that a write may add to the log.
    private static final long EARLIER_REPLY_BYTES_MAX = 64 << 10;

    /// The most bytes of replies that may be in flight to one caller before its commands are declined. Without this
    /// limit, many concurrent reads of large values would fill the memory of both nodes.
    private static final long UNCONFIRMED_BYTES_MAX = 8 << 20;

    private final long term;
    private final Safeguards safeguards;
    private final SeenCommands seenCommands;

    /// The replies for retries, including those of uncommitted entries and of the open batch.
    private final ResultMemory loggedReplies;

    /// @param loggedReplies the replies of the committed entries. This object takes them over, and modifies them
    RetryRules(long term, ResultMemory loggedReplies, SeenCommands seenCommands, Safeguards safeguards) {
        this.term = term;
        this.loggedReplies = loggedReplies;
        this.seenCommands = seenCommands;
        this.safeguards = safeguards;
    }

    /// Adds the replies of an entry that an earlier leader has appended.
    void inherit(Change change, long index) {
        change.results().forEach(result -> loggedReplies.add(result, index));
    }

    /// Returns the reply to a command from the log or the open batch, or null if there is none.
    ResultMemory.@Nullable LoggedReply loggedReplyTo(AttemptId id) {
        return loggedReplies.find(id.caller(), id.number());
    }

    /// Returns the reply of an earlier attempt that ran in this term and was not logged, or null if there is none. That
    /// reply must stand, because later commands of the connection may have run since.
    @Nullable
    Reply earlierReplyTo(AttemptId id) {
        return safeguards.has(Safeguard.RUN_ONCE_PER_TERM) ? seenCommands.unloggedReply(id, term) : null;
    }

    /// Returns whether it is too late to tell if a command has run, see [#dropObsolete].
    boolean isObsolete(AttemptId id) {
        return loggedReplies.mayHaveForgotten(id.caller(), id.number());
    }

    /// Drops a command that is below its caller's floor, or whose node has used a higher *start number*, the number
    /// that tells a node's processes apart. In the second case the sender is told that number, because it may be a
    /// newer process that has chosen its own too low.
    void dropObsolete(AttemptId id, GroupStep step) {
        long latestStart = loggedReplies.latestStartNumberOf(id.caller().node());
        if (latestStart > id.caller().start()) {
            step.send(id.caller().node(), new GroupMessage.Outdated(id, false, latestStart));
        }
    }

    /// Returns whether the previous command of the same connection has run, or is no longer awaited.
    boolean hasPredecessorRun(Submit submit) {
        Caller caller = submit.attemptId().caller();
        long predecessor = submit.after();
        return predecessor == 0
                || !safeguards.has(Safeguard.KEEP_ORDER_OF_CONNECTION)
                || seenCommands.hasRun(caller, predecessor, term)
                || loggedReplies.find(caller, predecessor) != null
                || loggedReplies.mayHaveForgotten(caller, predecessor);
    }

    /// Returns whether flow control admits a command. It always admits the caller's oldest open command, because the
    /// caller can confirm replies only by raising its floor past that command. It also admits steps with short
    /// replies on which other commands may be waiting.
    boolean hasCapacityForReply(Submit submit) {
        return submit.attemptId().number() == submit.floor()
                || isWithinReplyLimit(submit.attemptId().caller())
                || submit.operation() instanceof FlushStep
                || (submit.operation() instanceof TransactionStep step && step.hasShortReply());
    }

    boolean isWithinReplyLimit(Caller caller) {
        return seenCommands.unconfirmedBytes(caller) <= UNCONFIRMED_BYTES_MAX;
    }

    /// Returns whether the unlogged replies of a command's predecessors are small enough to be logged with it.
    boolean mayLogEarlierReplies(Submit submit) {
        return seenCommands.unloggedBytes(submit.attemptId().caller(), submit.after(), term) <= EARLIER_REPLY_BYTES_MAX;
    }

    /// Remembers the reply of a command that is not logged.
    void recordRead(AttemptId id, Reply reply) {
        seenCommands.recordExecution(id, term, reply, false);
    }

    /// Adds the reply of a command to the open batch, together with the unlogged replies of its predecessors.
    void recordWrite(Submit submit, Reply reply, long index, LogBatches batches) {
        AttemptId id = submit.attemptId();
        seenCommands.recordExecution(id, term, reply, true);
        if (safeguards.has(Safeguard.LOG_EARLIER_ANSWERS)) {
            for (Result earlier : seenCommands.takeUnlogged(id.caller(), submit.floor(), submit.after(), term)) {
                addResult(earlier, index, batches);
            }
        }
        if (safeguards.has(Safeguard.REMEMBER_RESULTS)) {
            addResult(new Result(id.caller(), id.number(), submit.floor(), reply), index, batches);
        }
    }

    private void addResult(Result result, long index, LogBatches batches) {
        batches.addResult(result);
        loggedReplies.add(result, index);
    }
}
