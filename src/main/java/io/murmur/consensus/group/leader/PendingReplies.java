package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.message.GroupMessage.Answered;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Declined;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Holds the replies of executed commands until the leader may send them, and measures where each command's time
/// went. Each [LeaderTerm] has one instance. Not thread-safe.
///
/// | reply | is sent when |
/// |---|---|
/// | logged (a *write*) | the entry that contains the reply is committed |
/// | not logged (a *read*) | all entries that it read are committed, and a majority has confirmed the leader |
///
/// Reads and writes have separate queues, so that a read does not wait for the sync of an unrelated write.
final class PendingReplies {

    private static final long NANOS_PER_MICRO = 1_000;

    /// The reply to a command that has been executed, with the conditions for sending it.
    static final class Pending {
        private final AttemptId attemptId;
        private final Reply reply;
        private final long arrivedNanos;
        private final long ranNanos;
        /// The log index that must be committed first: that of the command's own entry, or of the last entry that it
        /// read.
        private long requiredIndex;
        /// An index that includes everything that the command read or wrote, see [Answered#logIndex].
        private long logIndex;
        /// The round in which a majority must confirm that this replica still led when it executed the command, or 0
        /// if no confirmation is needed.
        private long confirmationRound;
        /// The time at which the command's batch was sent to the followers.
        private long sentNanos;

        /// Creates the pending reply of a command that has just finished executing.
        ///
        /// @param startNanos the time at which the execution started
        Pending(HeldCommands.ArrivedCommand command, Reply reply, long startNanos, GroupStep step) {
            this.attemptId = command.submit().attemptId();
            this.reply = reply;
            this.arrivedNanos = command.arrivedNanos();
            this.sentNanos = step.runningNanos();
            this.ranNanos = sentNanos - startNanos;
        }
    }

    private final RaftReplica raft;
    private final Safeguards safeguards;
    private final CommandEnvironment environment;
    private final ArrayDeque<Pending> writes = new ArrayDeque<>();
    private final ArrayDeque<Pending> reads = new ArrayDeque<>();

    // The replies of the open batch. Its writes are also in `writes`, but its reads are not in `reads` yet.
    private final List<Pending> batchWrites = new ArrayList<>();
    private final List<Pending> batchReads = new ArrayList<>();

    PendingReplies(RaftReplica raft, GroupSettings settings) {
        this.raft = raft;
        this.safeguards = settings.safeguards();
        this.environment = settings.environment();
    }

    /// Adds a reply that is stored in the entry at `requiredIndex`.
    void addLogged(Pending pending, long requiredIndex) {
        pending.requiredIndex = requiredIndex;
        pending.logIndex = requiredIndex;
        writes.add(pending);
        batchWrites.add(pending);
    }

    /// Adds the reply of a command that changed nothing, and that read changes of entries up to `requiredIndex`.
    void addRead(Pending pending, long requiredIndex) {
        pending.requiredIndex = requiredIndex;
        pending.logIndex = Math.max(requiredIndex, raft.commitIndex());
        batchReads.add(pending);
    }

    /// Ends the open batch. If it has reads, starts one round in which the followers confirm the leader for all of
    /// them.
    void endBatch(GroupStep step) {
        if (batchWrites.isEmpty() && batchReads.isEmpty()) {
            return;
        }
        long nanos = step.runningNanos();
        long confirmationRound = !batchReads.isEmpty() && safeguards.has(Safeguard.CONFIRM_READS) ? raft.confirm() : 0;
        for (Pending pending : batchWrites) {
            pending.sentNanos = nanos;
        }
        for (Pending pending : batchReads) {
            pending.sentNanos = nanos;
            pending.confirmationRound = confirmationRound;
            reads.add(pending);
        }
        batchWrites.clear();
        batchReads.clear();
    }

    /// Sends the replies that are due.
    void sendDue(GroupStep step) {
        // For a write, the leader's own sync counts as waiting for the majority. For a read, it counts as queueing.
        sendDue(writes, true, step.lastSyncNanos(), step);
        sendDue(reads, safeguards.has(Safeguard.ANSWER_AFTER_COMMIT), 0, step);
    }

    private void sendDue(ArrayDeque<Pending> queue, boolean waitsForCommit, long syncNanos, GroupStep step) {
        if (!isDue(queue.peek(), waitsForCommit)) {
            return;
        }
        // The input of this step made the replies due. The time that it waited for this thread counts as queueing.
        long dueNanos = step.arrivedNanos();
        long nanos = step.runningNanos();
        boolean isDetailed = environment.reportsQueueTime();
        while (isDue(queue.peek(), waitsForCommit)) {
            Pending pending = queue.remove();
            long totalNanos = nanos - pending.arrivedNanos;
            // The wait for the majority lasts at least as long as the local sync, but cannot have begun before the
            // batch was sent.
            long majorityNanos = Math.min(Math.max(syncNanos, dueNanos - pending.sentNanos), nanos - pending.sentNanos);
            long queuedNanos = totalNanos - pending.ranNanos - majorityNanos;
            step.send(
                    pending.attemptId.caller().node(),
                    new Answered(
                            pending.attemptId,
                            pending.reply,
                            microsOf(totalNanos),
                            isDetailed ? microsOf(queuedNanos) : 0,
                            isDetailed ? microsOf(pending.ranNanos) : 0,
                            environment.reportsLogIndex() ? pending.logIndex : 0));
        }
    }

    private boolean isDue(@Nullable Pending pending, boolean waitsForCommit) {
        return pending != null
                && (!waitsForCommit || pending.requiredIndex <= raft.commitIndex())
                && (pending.confirmationRound == 0 || pending.confirmationRound <= raft.confirmedRound());
    }

    private static long microsOf(long nanos) {
        return Math.max(0, nanos) / NANOS_PER_MICRO;
    }

    /// Declines all pending commands when the term ends. Each caller learns that its command may have run, and
    /// resends it.
    void declineAll(GroupStep step) {
        for (Collection<Pending> replies : List.of(writes, reads, batchReads)) {
            replies.forEach(pending ->
                    step.send(pending.attemptId.caller().node(), new Declined(pending.attemptId, true, raft.leader())));
            replies.clear();
        }
        batchWrites.clear();
    }
}
