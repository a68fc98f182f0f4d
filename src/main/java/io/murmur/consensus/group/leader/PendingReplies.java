package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.message.GroupMessage.Answered;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Declined;
import io.murmur.consensus.group.message.GroupMessage.EarlyReply;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.Witness;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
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
/// | logged (a *write*) | `requiredIndex <= commitIndex` |
/// | not logged (a *read*) | `requiredIndex <= commitIndex && confirmationRound <= confirmedRound` |
/// | a read with a [Witness] | `requiredIndex <= commitIndex`. The witness and the leader are the majority |
///
/// Each kind has its own queue, so that a read does not wait for the sync of an unrelated write.
///
/// A reply that waits for a commit is also sent to a distant witness as an [EarlyReply], as soon as the leader has
/// synced the entry.
final class PendingReplies {

    private static final long NANOS_PER_MICRO = 1_000;

    /// The largest early reply. The reply crosses the link twice, which costs more than it saves if it is large.
    private static final long EARLY_REPLY_BYTES_MAX = 16 << 10;

    /// The reply to a command that has been executed, with the conditions for sending it.
    static final class Pending {
        private final AttemptId attemptId;
        private final @Nullable Witness witness;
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
            this(
                    command.submit().attemptId(),
                    command.submit().witness(),
                    command.arrivedNanos(),
                    reply,
                    startNanos,
                    step);
        }

        Pending(
                AttemptId attemptId,
                @Nullable Witness witness,
                long arrivedNanos,
                Reply reply,
                long startNanos,
                GroupStep step) {
            this.attemptId = attemptId;
            this.witness = witness;
            this.reply = reply;
            this.arrivedNanos = arrivedNanos;
            this.sentNanos = step.runningNanos();
            this.ranNanos = sentNanos - startNanos;
        }

        private NodeId callerNode() {
            return attemptId.caller().node();
        }
    }

    private final RaftReplica raft;
    private final Safeguards safeguards;
    private final CommandEnvironment environment;
    private final ArrayDeque<Pending> writes = new ArrayDeque<>();
    private final ArrayDeque<Pending> reads = new ArrayDeque<>();

    /// The reads of uncommitted changes. They have their own queue, so that other reads do not wait for their sync.
    private final ArrayDeque<Pending> readsOfWrites = new ArrayDeque<>();

    private final ArrayDeque<Pending> witnessedReads = new ArrayDeque<>();

    /// The replies in `writes` and `witnessedReads` that will also be sent early.
    private final ArrayDeque<Pending> early = new ArrayDeque<>();

    /// The highest index that an early reply has named.
    private long earlyIndex;

    // The replies of the open batch. Its writes are also in `writes`, but its reads are not in `reads` yet.
    private final List<Pending> batchWrites = new ArrayList<>();
    private final List<Pending> batchReads = new ArrayList<>();

    PendingReplies(RaftReplica raft, GroupSettings settings) {
        this.raft = raft;
        this.safeguards = settings.safeguards();
        this.environment = settings.environment();
    }

    /// Returns the highest index that a client may know to be committed from an early reply.
    long earlyIndex() {
        return earlyIndex;
    }

    /// Adds a reply that is stored in the entry at `requiredIndex`.
    ///
    /// @param mayHaveNotices whether the command may have published messages or caused keyspace events. The leader
    ///     sends those when it commits, and the client must not have its reply before that
    void addLogged(Pending pending, long requiredIndex, boolean mayHaveNotices, GroupStep step) {
        pending.requiredIndex = requiredIndex;
        pending.logIndex = requiredIndex;
        writes.add(pending);
        batchWrites.add(pending);
        if (!mayHaveNotices || !safeguards.has(Safeguard.NO_EARLY_REPLY_WITH_NOTICES)) {
            planEarlyReply(pending, step);
        }
    }

    /// Adds the reply of a command that changed nothing, and that read changes of entries up to `requiredIndex`.
    void addRead(Pending pending, long requiredIndex, GroupStep step) {
        pending.requiredIndex = requiredIndex;
        pending.logIndex = Math.max(requiredIndex, raft.commitIndex());
        if (!hasWitness(pending)) {
            batchReads.add(pending);
        } else if (isDue(pending, safeguards.has(Safeguard.ANSWER_AFTER_COMMIT))) {
            step.send(pending.callerNode(), answerOf(pending, pending.sentNanos, pending.sentNanos, 0));
        } else {
            witnessedReads.add(pending);
            planEarlyReply(pending, step);
        }
    }

    /// Returns whether the replica on the caller's node had this leader's term when it sent the command, and whether
    /// the two are a majority. No later leader can then have been elected before the command began.
    private boolean hasWitness(Pending pending) {
        return pending.witness != null && raft.isMajorityWith(pending.callerNode(), pending.witness);
    }

    private void planEarlyReply(Pending pending, GroupStep step) {
        if (pending.witness != null
                && raft.isFar(pending.callerNode(), step)
                && Replies.estimateBytes(pending.reply) <= EARLY_REPLY_BYTES_MAX) {
            early.add(pending);
        }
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
            (pending.requiredIndex > raft.commitIndex() ? readsOfWrites : reads).add(pending);
        }
        batchWrites.clear();
        batchReads.clear();
    }

    /// Sends the replies that are due.
    void sendDue(GroupStep step) {
        // For a write, the leader's own sync counts as waiting for the majority. For a read, it counts as queueing.
        sendDue(writes, true, step.lastSyncNanos(), step);
        sendDue(reads, true, 0, step);
        sendDue(readsOfWrites, safeguards.has(Safeguard.ANSWER_AFTER_COMMIT), 0, step);
        sendDue(witnessedReads, true, 0, step);
        sendEarlyReplies(step);
    }

    private void sendDue(ArrayDeque<Pending> queue, boolean waitsForCommit, long syncNanos, GroupStep step) {
        if (!isDue(queue.peek(), waitsForCommit)) {
            return;
        }
        // The input of this step made the replies due. The time that it waited for this thread counts as queueing.
        long dueNanos = step.arrivedNanos();
        long nanos = step.runningNanos();
        while (isDue(queue.peek(), waitsForCommit)) {
            Pending pending = queue.remove();
            step.send(pending.callerNode(), answerOf(pending, dueNanos, nanos, syncNanos));
        }
    }

    /// Sends the early replies whose entries this leader has synced, unless the entries are committed already.
    private void sendEarlyReplies(GroupStep step) {
        if (early.isEmpty()) {
            return;
        }
        long syncedIndex =
                safeguards.has(Safeguard.EARLY_REPLY_AFTER_LEADER_SYNC) ? raft.syncedIndex() : raft.lastIndex();
        // An inherited entry is committed only together with an entry of this term.
        long lowestIndex = safeguards.has(Safeguard.EARLY_REPLY_IN_OWN_TERM) ? raft.firstIndexOfTerm() : 0;
        long nanos = step.runningNanos();
        while (!early.isEmpty() && Math.max(early.getFirst().requiredIndex, lowestIndex) <= syncedIndex) {
            Pending pending = early.removeFirst();
            if (pending.requiredIndex > raft.commitIndex() && pending.witness != null && hasWitness(pending)) {
                long index = Math.max(pending.requiredIndex, lowestIndex);
                earlyIndex = Math.max(earlyIndex, index);
                Answered answered = answerOf(pending, nanos, nanos, 0);
                step.send(pending.callerNode(), new EarlyReply(pending.witness, index, answered));
            }
        }
    }

    /// Returns the message for a reply, with the times that its command has spent at this leader.
    ///
    /// @param dueNanos the time at which the reply became due
    /// @param nanos the current time
    /// @param syncNanos the duration of the local sync that the reply has waited for
    private Answered answerOf(Pending pending, long dueNanos, long nanos, long syncNanos) {
        long totalNanos = nanos - pending.arrivedNanos;
        // The wait for the majority lasts at least as long as the local sync, but cannot have begun before the batch
        // was sent.
        long majorityNanos = Math.min(Math.max(syncNanos, dueNanos - pending.sentNanos), nanos - pending.sentNanos);
        long queuedNanos = totalNanos - pending.ranNanos - majorityNanos;
        boolean isDetailed = environment.reportsQueueTime();
        return new Answered(
                pending.attemptId,
                pending.reply,
                microsOf(totalNanos),
                isDetailed ? microsOf(queuedNanos) : 0,
                isDetailed ? microsOf(pending.ranNanos) : 0,
                environment.reportsLogIndex() ? pending.logIndex : 0);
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
        NodeId leader = raft.likelyLeader(step);
        for (Collection<Pending> replies : List.of(writes, reads, readsOfWrites, witnessedReads, batchReads)) {
            replies.forEach(pending -> step.send(pending.callerNode(), new Declined(pending.attemptId, true, leader)));
            replies.clear();
        }
        early.clear();
        batchWrites.clear();
    }
}
