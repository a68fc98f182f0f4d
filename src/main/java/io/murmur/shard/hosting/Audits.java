package io.murmur.shard.hosting;

import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.Inquiry;
import io.murmur.consensus.audit.KeyInquiry;
import io.murmur.consensus.audit.ReplicaComparison;
import io.murmur.consensus.audit.ShownKey;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.ToAuditor;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Runs audits, which ask the replicas of groups what they store. `murmur verify` and `DamageRepair` use audits to
/// compare replicas, and `murmur explain` uses them to show one key. Used only on the shard's thread.
public final class Audits implements Ticking {

    private static final int AUDITS_MAX = 4;
    /// The number of groups that one audit examines at the same time.
    private static final int CONCURRENT_GROUPS_MAX = 4;
    /// The time after which an audit reports, even if it is unfinished. Idle HTTP connections are closed after 30 s.
    private static final int MILLIS_MAX = 25_000;

    /// How long a comparison keeps running after a partial report, while it waits for another call with its ticket.
    private static final int UNCLAIMED_MILLIS = 15_000;

    private final Peers peers;
    private final Batch batch;
    private final Predicate<GroupId> hasLog;
    private final DialogueTable dialogues;
    private final List<Audit<?>> audits = new ArrayList<>();
    /// The running comparisons that a later call can resume, by their ticket.
    private final Map<Ticket, Audit<ComparedReplicas>> tickets = new LinkedHashMap<>();

    private record Ticket(long number, List<GroupId> groups, boolean comparesRows) {}

    /// Creates the audits of one process.
    ///
    /// @param nanos a clock reading, which distinguishes the request ids of this process from those of earlier
    ///     processes
    Audits(Peers peers, Batch batch, Predicate<GroupId> hasLog, long nanos) {
        this.hasLog = hasLog;
        this.peers = peers;
        this.batch = batch;
        this.dialogues = new DialogueTable(DialogueTable.askerOf(nanos, 0));
    }

    /// Creates the inquiry for each group of an audit.
    ///
    /// @param <R> the type of the report for one group
    @FunctionalInterface
    private interface InquiryFactory<R> {
        /// Returns a new inquiry for `group`.
        ///
        /// @param earlier the reports of the inquiries that have already finished
        Inquiry<R> at(GroupId group, List<R> earlier);
    }

    /// One audit. It runs an inquiry for each of its groups, a few groups at a time.
    private final class Audit<R> {

        private final ArrayDeque<GroupId> waiting;
        private final InquiryFactory<R> inquiries;
        private final SortedMap<GroupId, Inquiry<R>> running = new TreeMap<>();
        private final List<R> reports = new ArrayList<>();
        private long deadlineNanos;
        /// The future for the next report. It is null from one report until the next report is requested.
        private @Nullable CompletableFuture<List<R>> done;
        private boolean hasTicket;

        private Audit(Collection<GroupId> groups, InquiryFactory<R> inquiries) {
            this.waiting = new ArrayDeque<>(groups);
            this.inquiries = inquiries;
        }

        private void reportTo(CompletableFuture<List<R>> next, int millis) {
            report();
            done = next;
            deadlineNanos = peers.now().nanosAfterMillis(millis);
        }

        private Outputs<Void> to(GroupId group) {
            return (node, message, _) -> batch.send(group, node, (GroupMessage) message);
        }

        private void receive(GroupId group, NodeId from, ToAuditor answer) {
            Inquiry<R> asked = running.get(group);
            if (asked != null) {
                asked.answered(from, answer, peers.now(), to(group));
            }
        }

        private void tick() {
            running.forEach((group, inquiry) -> inquiry.tick(peers.now(), to(group)));
        }

        /// Starts inquiries for the waiting groups, and reports when all have finished or the deadline has passed.
        ///
        /// @return whether the audit is over and can be removed
        private boolean advance() {
            collect();
            while (running.size() < CONCURRENT_GROUPS_MAX && !waiting.isEmpty()) {
                GroupId group = waiting.remove();
                Inquiry<R> next = inquiries.at(group, reports);
                running.put(group, next);
                next.begin(peers.now(), to(group));
                collect();
            }
            boolean isLate = peers.now().hasReached(deadlineNanos);
            if (done == null) {
                // No report is requested at the moment. Drop the audit if it stays unclaimed until the deadline.
                return isLate;
            }
            if (!isLate && !running.isEmpty()) {
                return false;
            }
            report();
            deadlineNanos = peers.now().nanosAfterMillis(UNCLAIMED_MILLIS);
            return running.isEmpty() || !hasTicket;
        }

        /// Completes the pending future, if there is one, with the results so far.
        private void report() {
            if (done != null) {
                List<R> found = new ArrayList<>(reports);
                running.values().forEach(inquiry -> found.add(inquiry.report()));
                waiting.forEach(group -> found.add(inquiries.at(group, reports).report()));
                // Completes on another thread, because the receiver turns the results into a long document.
                done.completeAsync(() -> found);
                done = null;
            }
        }

        private void collect() {
            running.values().stream().filter(Inquiry::isDone).forEach(inquiry -> reports.add(inquiry.report()));
            running.values().removeIf(Inquiry::isDone);
        }
    }

    /// Compares the replicas of each of the given groups.
    ///
    /// @param comparesRows true to compare the rows, false to compare only the positions in the log
    /// @param ticket 0, or a random number that makes the comparison resumable. A comparison with a ticket keeps
    ///     running after its time limit. Another call with the same arguments then reports everything found since
    ///     the first call
    public void compare(
            List<GroupId> groups, boolean comparesRows, long ticket, CompletableFuture<List<ComparedReplicas>> done) {
        compare(groups, comparesRows, ticket, MILLIS_MAX, done);
    }

    /// Compares the replicas of each of the given groups, with a custom time limit.
    ///
    /// @param millis the time after which the comparison reports, even if it is unfinished
    public void compare(
            List<GroupId> groups,
            boolean comparesRows,
            long ticket,
            int millis,
            CompletableFuture<List<ComparedReplicas>> done) {
        // Forget the tickets of audits that have ended.
        tickets.values().retainAll(audits);
        Ticket name = new Ticket(ticket, List.copyOf(groups), comparesRows);
        Audit<ComparedReplicas> audit = tickets.get(name);
        if (audit == null) {
            audit = new Audit<>(groups, (group, earlier) -> comparison(group, comparesRows, earlier));
        }
        if (ticket != 0) {
            audit.hasTicket = true;
            tickets.put(name, audit);
        }
        // A resumed audit is added again by `begin`, and must not count twice against the limit.
        audits.remove(audit);
        begin(audit, millis, done);
    }

    private ReplicaComparison comparison(GroupId group, boolean comparesRows, List<ComparedReplicas> earlier) {
        List<NodeId> replicas = replicasOf(group);
        Set<NodeId> skipped = unreachableAmong(replicas);
        // Skip the nodes that did not reply for an earlier group, so that the audit waits for each of them only once.
        earlier.forEach(report -> skipped.addAll(report.silent()));
        return new ReplicaComparison(group, hasLog.test(group), replicas, comparesRows, skipped, dialogues.open());
    }

    /// Asks each replica of a group what it stores for `key`.
    ///
    /// @param isLocal whether to ask only this node's replica, which then replies even if the group has no leader
    public void explain(GroupId group, Key key, boolean isLocal, CompletableFuture<List<ShownKey>> done) {
        List<NodeId> replicas = replicasOf(group);
        Set<NodeId> skipped = isLocal ? new TreeSet<>(replicas) : unreachableAmong(replicas);
        skipped.remove(peers.self());
        boolean needsLeader = hasLog.test(group) && !isLocal;
        InquiryFactory<ShownKey> inquiry =
                (_, _) -> new KeyInquiry(group, needsLeader, key, replicas, skipped, dialogues.open());
        begin(new Audit<>(List.of(group), inquiry), MILLIS_MAX, done);
    }

    /// Returns the nodes to ask about a group. The group may have been dropped while it was queued. In that case this
    /// method returns all nodes, and none of them replies.
    private List<NodeId> replicasOf(GroupId group) {
        List<NodeId> voters = peers.votersOf(group);
        return voters.isEmpty() ? List.copyOf(peers.nodes()) : voters;
    }

    private Set<NodeId> unreachableAmong(List<NodeId> replicas) {
        Set<NodeId> skipped = new TreeSet<>(replicas);
        skipped.removeIf(peers::isReachable);
        return skipped;
    }

    private <R> void begin(Audit<R> audit, int millis, CompletableFuture<List<R>> done) {
        audit.reportTo(done, millis);
        if (audits.size() >= AUDITS_MAX) {
            done.completeExceptionally(new RejectedExecutionException(
                    "this node is already serving " + AUDITS_MAX + " requests of this kind; try again later"));
        } else if (!audit.advance()) {
            audits.add(audit);
        }
    }

    void receive(GroupId group, NodeId from, ToAuditor answer) {
        audits.forEach(audit -> audit.receive(group, from, answer));
        audits.removeIf(Audit::advance);
    }

    @Override
    public boolean needsTicks() {
        return !audits.isEmpty();
    }

    @Override
    public void tick() {
        audits.forEach(Audit::tick);
        audits.removeIf(Audit::advance);
    }
}
