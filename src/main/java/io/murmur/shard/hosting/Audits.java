package io.murmur.shard.hosting;

import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.ComparedSurvivors;
import io.murmur.consensus.audit.Inquiry;
import io.murmur.consensus.audit.KeyInquiry;
import io.murmur.consensus.audit.ReplicaComparison;
import io.murmur.consensus.audit.ReplicaDiscard;
import io.murmur.consensus.audit.ShownKey;
import io.murmur.consensus.audit.SurvivorComparison;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.Scope;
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
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Runs audits, which ask the replicas of groups what they store. `murmur verify` and `DamageRepair` use audits to
/// compare replicas, and `murmur explain` uses them to show one key. Used only on the shard's thread.
public final class Audits implements Ticking {

    private static final int AUDITS_MAX = 4;
    /// The number of groups that one audit examines at the same time.
    private static final int CONCURRENT_GROUPS_MAX = 4;
    /// The time after which an audit reports, even if it is unfinished. Idle HTTP connections are closed after 30 s.
    private static final int REPORT_TIMEOUT_MILLIS = 25_000;

    /// The time after which an unfinished comparison of survivors reports.
    private static final int SURVIVORS_REPORT_MILLIS = 5_000;

    /// How long a comparison keeps running after a partial report, while it waits for another call with its ticket.
    private static final int UNCLAIMED_MILLIS = 15_000;

    private final Peers peers;
    private final Batch batch;
    private final Predicate<GroupId> hasLog;
    private final BooleanSupplier hasScopes;
    private final DialogueTable dialogues;
    private final List<Audit<?>> audits = new ArrayList<>();
    /// The running comparisons that a later call can resume, by their ticket.
    private final Map<Ticket, Audit<ComparedReplicas>> tickets = new LinkedHashMap<>();

    /// The same for the comparisons of survivors.
    private final Map<Ticket, Audit<ComparedSurvivors>> survivorTickets = new LinkedHashMap<>();

    private record Ticket(long number, List<GroupId> groups, boolean comparesRows) {}

    /// Creates the audits of one process.
    ///
    /// @param hasScopes whether all nodes know the scopes of audits
    /// @param nanos a clock reading, which distinguishes the request ids of this process from those of earlier
    ///     processes
    Audits(Peers peers, Batch batch, Predicate<GroupId> hasLog, BooleanSupplier hasScopes, long nanos) {
        this.hasScopes = hasScopes;
        this.hasLog = hasLog;
        this.peers = peers;
        this.batch = batch;
        this.dialogues = new DialogueTable(DialogueTable.requesterOf(nanos, 0));
    }

    /// Creates the inquiry for each group of an audit.
    ///
    /// @param <R> the type of the report for one group
    @FunctionalInterface
    private interface InquiryFactory<R> {
        /// Returns a new inquiry for `group`.
        ///
        /// @param earlierReports the reports of the inquiries that have already finished
        Inquiry<R> create(GroupId group, List<R> earlierReports);
    }

    /// One audit. It runs an inquiry for each of its groups, a few groups at a time.
    private final class Audit<R> {

        private final ArrayDeque<GroupId> pendingGroups;
        private final InquiryFactory<R> inquiries;
        private final SortedMap<GroupId, Inquiry<R>> running = new TreeMap<>();
        private final List<R> reports = new ArrayList<>();
        private long deadlineNanos;
        /// The future for the next report. It is null from one report until the next report is requested.
        private @Nullable CompletableFuture<List<R>> future;
        private boolean hasTicket;

        private Audit(Collection<GroupId> groups, InquiryFactory<R> inquiries) {
            this.pendingGroups = new ArrayDeque<>(groups);
            this.inquiries = inquiries;
        }

        private void reportTo(CompletableFuture<List<R>> next, int timeoutMillis) {
            report();
            future = next;
            deadlineNanos = peers.now().nanosAfterMillis(timeoutMillis);
        }

        private Outputs<Void> outputsFor(GroupId group) {
            return (node, message, _) -> batch.send(group, node, (GroupMessage) message);
        }

        private void receive(GroupId group, NodeId from, ToAuditor answer) {
            Inquiry<R> inquiry = running.get(group);
            if (inquiry != null) {
                inquiry.onReply(from, answer, peers.now(), outputsFor(group));
            }
        }

        private void tick() {
            running.forEach((group, inquiry) -> inquiry.tick(peers.now(), outputsFor(group)));
        }

        /// Starts inquiries for the waiting groups, and reports when all have finished or the deadline has passed.
        ///
        /// @return whether the audit is over and can be removed
        private boolean advance() {
            collectFinished();
            while (running.size() < CONCURRENT_GROUPS_MAX && !pendingGroups.isEmpty()) {
                GroupId group = pendingGroups.remove();
                Inquiry<R> next = inquiries.create(group, reports);
                running.put(group, next);
                next.begin(peers.now(), outputsFor(group));
                collectFinished();
            }
            boolean isLate = peers.now().hasReached(deadlineNanos);
            if (future == null) {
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
            if (future != null) {
                List<R> results = new ArrayList<>(reports);
                running.values().forEach(inquiry -> results.add(inquiry.report()));
                pendingGroups.forEach(
                        group -> results.add(inquiries.create(group, reports).report()));
                // Completes on another thread, because the receiver turns the results into a long document.
                future.completeAsync(() -> results);
                future = null;
            }
        }

        private void collectFinished() {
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
            List<GroupId> groups, boolean comparesRows, long ticket, CompletableFuture<List<ComparedReplicas>> future) {
        compare(groups, comparesRows, ticket, REPORT_TIMEOUT_MILLIS, future);
    }

    /// Compares the replicas of each of the given groups, with a custom time limit.
    ///
    /// @param timeoutMillis the time after which the comparison reports, even if it is unfinished
    public void compare(
            List<GroupId> groups,
            boolean comparesRows,
            long ticket,
            int timeoutMillis,
            CompletableFuture<List<ComparedReplicas>> future) {
        // Forget the tickets of audits that have ended.
        tickets.values().retainAll(audits);
        Ticket ticketKey = new Ticket(ticket, List.copyOf(groups), comparesRows);
        Audit<ComparedReplicas> audit = tickets.get(ticketKey);
        if (audit == null) {
            audit = new Audit<>(groups, (group, earlierReports) -> newComparison(group, comparesRows, earlierReports));
        }
        if (ticket != 0) {
            audit.hasTicket = true;
            tickets.put(ticketKey, audit);
        }
        // A resumed audit is added again by `begin`, and must not count twice against the limit.
        audits.remove(audit);
        begin(audit, timeoutMillis, future);
    }

    private ReplicaComparison newComparison(
            GroupId group, boolean comparesRows, List<ComparedReplicas> earlierReports) {
        List<NodeId> replicas = replicasOf(group);
        Set<NodeId> skipped = unreachableAmong(replicas);
        // Skip the nodes that did not reply for an earlier group, so that the audit waits for each of them only once.
        earlierReports.forEach(report -> skipped.addAll(report.silentReplicas()));
        Scope scope = !hasLog.test(group) && hasScopes.getAsBoolean() ? Scope.REGISTERS : Scope.KEYS;
        return new ReplicaComparison(
                group, hasLog.test(group), replicas, comparesRows, scope, skipped, dialogues.open());
    }

    /// Compares the rows that the survivors of a loss have of the given Raft groups. It reports after a few
    /// seconds, and continues when it is called again with the same ticket.
    public void compareSurvivors(
            List<GroupId> groups,
            Set<NodeId> survivors,
            long ticket,
            CompletableFuture<List<ComparedSurvivors>> future) {
        survivorTickets.values().retainAll(audits);
        Audit<ComparedSurvivors> audit = survivorTickets.computeIfAbsent(
                new Ticket(ticket, List.copyOf(groups), true),
                _ -> new Audit<>(groups, (group, earlierReports) -> {
                    List<NodeId> replicas = replicasOf(group).stream()
                            .filter(survivors::contains)
                            .toList();
                    Set<NodeId> skipped = new TreeSet<>();
                    earlierReports.forEach(
                            report -> skipped.addAll(report.rows().silentReplicas()));
                    return new SurvivorComparison(group, replicas, skipped, dialogues.open());
                }));
        audit.hasTicket = true;
        audits.remove(audit);
        begin(audit, SURVIVORS_REPORT_MILLIS, future);
    }

    /// Replaces Raft replicas with blank ones, and reports for each group whether its nodes have confirmed that.
    ///
    /// @param generations the replicas of each group that are to be discarded
    public void discard(
            SortedMap<GroupId, SortedMap<NodeId, Long>> generations, CompletableFuture<List<Boolean>> future) {
        InquiryFactory<Boolean> inquiry =
                (group, _) -> new ReplicaDiscard(Objects.requireNonNull(generations.get(group)), dialogues.open());
        begin(new Audit<>(generations.keySet(), inquiry), REPORT_TIMEOUT_MILLIS, future);
    }

    /// Asks each replica of a group what it stores for `key`.
    ///
    /// @param isLocal whether to ask only this node's replica, which then replies even if the group has no leader
    public void explain(GroupId group, Key key, boolean isLocal, CompletableFuture<List<ShownKey>> future) {
        List<NodeId> replicas = replicasOf(group);
        Set<NodeId> skipped = isLocal ? new TreeSet<>(replicas) : unreachableAmong(replicas);
        skipped.remove(peers.self());
        boolean needsLeader = hasLog.test(group) && !isLocal;
        InquiryFactory<ShownKey> inquiry =
                (_, _) -> new KeyInquiry(group, needsLeader, key, replicas, skipped, dialogues.open());
        begin(new Audit<>(List.of(group), inquiry), REPORT_TIMEOUT_MILLIS, future);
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

    private <R> void begin(Audit<R> audit, int timeoutMillis, CompletableFuture<List<R>> future) {
        audit.reportTo(future, timeoutMillis);
        if (audits.size() >= AUDITS_MAX) {
            future.completeExceptionally(new RejectedExecutionException(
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
