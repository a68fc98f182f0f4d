package io.murmur.consensus.group;

import io.murmur.consensus.group.GroupMessage.Answered;
import io.murmur.consensus.group.GroupMessage.Declined;
import io.murmur.consensus.group.GroupMessage.Name;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.Surroundings;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The replies that a leader gives when all that their commands have seen is committed. It also measures where their
/// time goes. Belongs to a leader for one term. Mutable.
final class PendingReplies {

    private static final long NANOS_PER_MICRO = 1_000;

    /// The reply to a command that has run.
    static final class Pending {
        private final Name name;
        private final Reply reply;
        private final long arrivedNanos;
        private final long ranNanos;
        /// The last entry that the command has seen, or its own.
        private long index;
        /// The round that has to confirm that this replica still led when the command ran; 0 if none has to.
        private long round;
        /// When its batch was sent to the followers.
        private long sentNanos;

        /// @param beganNanos when the command began to run. It has ended now
        Pending(HeldCommands.Arrived command, Reply reply, long beganNanos, GroupStep step) {
            this.name = command.submit().name();
            this.reply = reply;
            this.arrivedNanos = command.nanos();
            this.sentNanos = step.runningNanos();
            this.ranNanos = sentNanos - beganNanos;
        }
    }

    private final RaftReplica raft;
    private final Safeguards safeguards;
    private final Surroundings surroundings;
    private final ArrayDeque<Pending> writes = new ArrayDeque<>();
    private final ArrayDeque<Pending> reads = new ArrayDeque<>();

    // Of the open batch. The writes are in `writes`, too.
    private final List<Pending> newWrites = new ArrayList<>();
    private final List<Pending> newReads = new ArrayList<>();

    PendingReplies(RaftReplica raft, GroupSettings settings) {
        this.raft = raft;
        this.safeguards = settings.safeguards();
        this.surroundings = settings.surroundings();
    }

    /// Adds a reply that stands in the entry `index`.
    void addLogged(Pending one, long index) {
        one.index = index;
        writes.add(one);
        newWrites.add(one);
    }

    /// Adds the reply of a command that has changed nothing, and has seen the entries up to `index`.
    void addRead(Pending one, long index) {
        one.index = index;
        newReads.add(one);
    }

    /// Begins the confirmation that the reads of this batch need.
    void endBatch(GroupStep step) {
        if (newWrites.isEmpty() && newReads.isEmpty()) {
            return;
        }
        long nanos = step.runningNanos();
        long round = !newReads.isEmpty() && safeguards.has(Safeguard.CONFIRM_READS) ? raft.confirm() : 0;
        for (Pending one : newWrites) {
            one.sentNanos = nanos;
        }
        for (Pending one : newReads) {
            one.sentNanos = nanos;
            one.round = round;
            reads.add(one);
        }
        newWrites.clear();
        newReads.clear();
    }

    /// Gives the replies that are due.
    void answer(GroupStep step) {
        // The leader's own sync is part of the majority for a write. A read only waits behind it.
        answer(writes, true, step.lastSyncNanos(), step);
        answer(reads, safeguards.has(Safeguard.ANSWER_WHAT_IS_COMMITTED), 0, step);
    }

    private void answer(ArrayDeque<Pending> queue, boolean waits, long syncNanos, GroupStep step) {
        if (!isDue(queue.peek(), waits)) {
            return;
        }
        // What this step handles has made them due. It may have waited for this thread.
        long dueNanos = step.arrivedNanos();
        long nanos = step.runningNanos();
        boolean isDetailed = surroundings.reportsQueueTime();
        while (isDue(queue.peek(), waits)) {
            Pending one = queue.remove();
            long total = nanos - one.arrivedNanos;
            long majority = Math.min(Math.max(syncNanos, dueNanos - one.sentNanos), nanos - one.sentNanos);
            long queued = total - one.ranNanos - majority;
            step.send(
                    one.name.caller().node(),
                    isDetailed
                            ? new Answered(
                                    one.name, one.reply, microsOf(total), microsOf(queued), microsOf(one.ranNanos))
                            : new Answered(one.name, one.reply, microsOf(total)));
        }
    }

    private boolean isDue(@Nullable Pending one, boolean waits) {
        return one != null
                && (!waits || one.index <= raft.commitIndex())
                && (one.round == 0 || one.round <= raft.confirmedRound());
    }

    private static long microsOf(long nanos) {
        return Math.max(0, nanos) / NANOS_PER_MICRO;
    }

    /// Tells the callers that their commands may have run, and that another replica leads.
    void decline(GroupStep step) {
        for (Collection<Pending> some : List.of(writes, reads, newReads)) {
            some.forEach(one -> step.send(one.name.caller().node(), new Declined(one.name, true, raft.leader())));
            some.clear();
        }
        newWrites.clear();
    }
}
