package io.murmur.consensus.audit;

import io.murmur.consensus.audit.ComparedReplicas.DifferingKey;
import io.murmur.consensus.audit.ComparedReplicas.Replica;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.AskDigests;
import io.murmur.consensus.group.message.GroupMessage.AskHeld;
import io.murmur.consensus.group.message.GroupMessage.Digests;
import io.murmur.consensus.group.message.GroupMessage.Held;
import io.murmur.consensus.group.message.GroupMessage.LogEnd;
import io.murmur.consensus.group.message.GroupMessage.RowDigest;
import io.murmur.consensus.group.message.GroupMessage.Scope;
import io.murmur.consensus.group.message.GroupMessage.ToAuditor;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Compares the rows of the replicas of one group, page by page, while clients keep writing. An instance runs one
/// comparison.
///
/// 1. It asks all replicas for the digests of the next page. Each replica reports its current rows.
/// 2. A digest may differ only because a client has just written the key. So it requests the differing keys again,
///    once all replicas have applied the same log entry. It repeats this once if the result is still unclear.
/// 3. It reports a key as differing if no order of events explains the replies.
///
/// Paxos has no log index that says how current a replica is. There, a key is reported if it still differs after
/// several seconds, unless it has changed at every replica in that time.
///
/// If rows are not to be compared, it only checks that all replicas apply the same log entries.
public final class ReplicaComparison implements Inquiry<ComparedReplicas> {

    /// The maximum number of keys in one request.
    private static final int KEYS_PER_REQUEST_MAX = 100;
    /// The comparison ends after this number of differing keys, because further keys would add no information.
    private static final int DIFFERING_MAX = 32;

    /// The number of pages that are compared from the first outvoted row on, see [#endSoonAfterVerdict]. In a small
    /// group, they show whether the other replicas have wrong rows too.
    private static final int PAGES_WITH_VERDICT_MAX = 20;

    /// The maximum number of times that a Paxos register is checked. The pause doubles with each check, up to two
    /// seconds.
    private static final int CHECKS_MAX = 12;

    /// The kind of the last request.
    private enum Phase {
        PAGE,
        FIRST_CHECK,
        SECOND_CHECK
    }

    private final GroupId group;
    private final boolean hasLog;
    private final boolean comparesRows;
    private final Scope scope;
    private final Correlations correlations;
    private final SortedMap<NodeId, Replica> replicas = new TreeMap<>();
    /// The replicas that still take part in the comparison.
    private final SortedSet<NodeId> remaining = new TreeSet<>();
    /// The comparison ends when fewer replicas than this take part.
    private final int remainingMin;
    /// The replicas that have not been silent. A reply counts only if it names one of them as the leader.
    private final Set<NodeId> responsive = new TreeSet<>();
    private final SortedMap<Key, DifferingKey> differing = new TreeMap<>();
    private final NavigableMap<NodeId, Long> outvoted = new TreeMap<>();
    private Phase phase = Phase.PAGE;
    private @Nullable AuditRequest request;
    private int checkCount;

    /// The time of the next check of Paxos registers, or null if the comparison is not pausing.
    private @Nullable Long pausedUntilNanos;

    /// The pause between two pages, see [#limitRate].
    private long pagePauseMillis;

    /// The time at which the next page is due, or null if the comparison does not wait for that.
    private @Nullable Long nextPageNanos;

    private boolean endsAfterVerdict;
    private int pagesWithVerdict;
    private long rows;
    private boolean isDone;

    /// The key after which the current page begins, or null for the first page.
    private @Nullable Key pageStartExclusive;
    /// The last key of the current page, or null if it is the last page.
    private @Nullable Key pageEndInclusive;
    /// For each key of the current page, the digests from the replicas that have the key.
    private NavigableMap<Key, List<RowDigest>> page = new TreeMap<>();
    /// The keys of the current page whose digests have differed, and that are not yet explained.
    private NavigableMap<Key, Observations> suspects = new TreeMap<>();

    /// Creates a comparison that has not begun yet.
    ///
    /// @param hasLog true for Raft and false for Paxos
    /// @param comparesRows true to compare the rows, false to compare only the positions in the log
    /// @param skipped the nodes that are not asked
    public ReplicaComparison(
            GroupId group,
            boolean hasLog,
            Collection<NodeId> members,
            boolean comparesRows,
            Set<NodeId> skipped,
            Correlations correlations) {
        this(group, hasLog, members, comparesRows, Scope.KEYS, skipped, correlations);
    }

    /// Creates a comparison with another scope than [Scope#KEYS].
    public ReplicaComparison(
            GroupId group,
            boolean hasLog,
            Collection<NodeId> members,
            boolean comparesRows,
            Scope scope,
            Set<NodeId> skipped,
            Correlations correlations) {
        this.scope = scope;
        this.group = group;
        this.hasLog = hasLog;
        this.comparesRows = comparesRows;
        this.correlations = correlations;
        this.remainingMin = Math.min(2, members.size());
        for (NodeId member : members) {
            replicas.put(member, new Replica(State.SILENT, 0));
            if (!skipped.contains(member)) {
                remaining.add(member);
                responsive.add(member);
            }
        }
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        if (remaining.size() < remainingMin) {
            isDone = true;
        } else if (comparesRows) {
            requestPage(now, out);
        } else {
            checkSuspects(Phase.FIRST_CHECK, 0, now, out);
        }
    }

    private void requestPage(Now now, Outputs<?> out) {
        long requestId = correlations.next();
        sendRequest(
                Phase.PAGE, newRequest(requestId, new AskDigests(requestId, pageStartExclusive, scope), 0), now, out);
    }

    /// Requests the rows of the keys whose digests have differed.
    private void checkSuspects(Phase nextPhase, long applied, Now now, Outputs<?> out) {
        long requestId = correlations.next();
        List<Key> keys = List.copyOf(suspects.keySet());
        sendRequest(nextPhase, newRequest(requestId, new AskHeld(requestId, keys, scope), applied), now, out);
    }

    private AuditRequest newRequest(long requestId, GroupMessage.AuditMessage message, long applied) {
        // Survivors may have no leader, and then never reach the same log entry.
        boolean hasLeader = hasLog && scope != Scope.SURVIVORS;
        return new AuditRequest(requestId, message, hasLeader ? applied : 0, hasLeader, remaining, responsive);
    }

    private void sendRequest(Phase nextPhase, AuditRequest auditRequest, Now now, Outputs<?> out) {
        phase = nextPhase;
        request = auditRequest;
        auditRequest.send(now, out);
    }

    @Override
    public void onReply(NodeId from, ToAuditor answer, Now now, Outputs<?> out) {
        AuditRequest auditRequest = request;
        if (auditRequest != null) {
            auditRequest.onReply(from, answer, out);
            advance(auditRequest, now, out);
        }
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        AuditRequest auditRequest = request;
        if (auditRequest != null) {
            auditRequest.tick(now, out);
            advance(auditRequest, now, out);
        } else if (nextPageNanos != null && now.hasReached(nextPageNanos)) {
            nextPageNanos = null;
            requestPage(now, out);
        } else if (pausedUntilNanos != null && now.hasReached(pausedUntilNanos)) {
            pausedUntilNanos = null;
            checkSuspects(Phase.SECOND_CHECK, 0, now, out);
        }
    }

    /// Evaluates the request once it is over. Then it ends the page, or checks the suspect keys again.
    private void advance(AuditRequest auditRequest, Now now, Outputs<?> out) {
        if (!auditRequest.isOver()) {
            return;
        }
        request = null;
        remaining.forEach(node -> replicas.put(node, auditRequest.stateOf(node)));
        responsive.removeIf(node -> stateOf(node) == State.SILENT);
        remaining.retainAll(auditRequest.answers().keySet());
        if (remaining.size() < remainingMin) {
            isDone = true;
            return;
        }
        List<Digests> pages = new ArrayList<>();
        SortedMap<NodeId, Held> held = new TreeMap<>();
        long applied = 0;
        for (var one : auditRequest.answers().entrySet()) {
            applied = Math.max(applied, one.getValue().status().applied());
            switch (one.getValue()) {
                case Digests digests -> pages.add(digests);
                case Held shown -> held.put(one.getKey(), shown);
                case LogEnd _ -> {}
            }
        }
        boolean isPageDone;
        if (phase == Phase.PAGE) {
            findSuspects(pages);
            checkCount = 0;
            isPageDone = suspects.isEmpty();
        } else {
            checkCount++;
            classify(held);
            // Raft stops after the second check. Paxos continues until every suspect key has been classified.
            isPageDone =
                    hasLog ? phase == Phase.SECOND_CHECK || (comparesRows && suspects.isEmpty()) : suspects.isEmpty();
        }
        if (isPageDone) {
            endPage(now, out);
        } else if (!hasLog && phase != Phase.PAGE) {
            // Give the Paxos replicas time to repair each other: 2 ms, 4 ms, 8 ms and so on.
            pausedUntilNanos = now.nanosAfterMillis(1L << checkCount);
        } else {
            checkSuspects(phase == Phase.PAGE ? Phase.FIRST_CHECK : Phase.SECOND_CHECK, applied, now, out);
        }
    }

    private State stateOf(NodeId node) {
        return Objects.requireNonNull(replicas.get(node)).state();
    }

    /// Finds the keys whose digests differ, up to the last key that the pages of all replicas cover.
    private void findSuspects(List<Digests> pages) {
        page = new TreeMap<>();
        suspects = new TreeMap<>();
        pageEndInclusive = null;
        for (Digests one : pages) {
            one.rows()
                    .forEach(row -> page.computeIfAbsent(row.key(), _ -> new ArrayList<>())
                            .add(row));
        }
        for (Digests one : pages) {
            Key last = one.upTo();
            if (last != null) {
                endPageAt(last);
            }
        }
        page.forEach((key, shown) -> {
            // A key is suspect if a replica lacks it, or if its digests differ.
            if (shown.size() < pages.size() || !shown.stream().allMatch(shown.getFirst()::equals)) {
                suspects.put(key, new Observations());
            }
        });
        if (suspects.size() > KEYS_PER_REQUEST_MAX) {
            // Shorten the page so that its suspect keys fit into one request.
            endPageAt(suspects.keySet().stream()
                    .skip(KEYS_PER_REQUEST_MAX - 1)
                    .findFirst()
                    .orElseThrow());
        }
    }

    /// Ends the current page at `last`, and leaves the later keys to the next page.
    private void endPageAt(Key last) {
        if (pageEndInclusive == null || last.compareTo(pageEndInclusive) < 0) {
            pageEndInclusive = last;
            page = page.headMap(last, true);
            suspects = new TreeMap<>(suspects.headMap(last, true));
        }
    }

    /// Classifies each suspect key as equal or differing. Keys that are still unclear remain for the next check.
    private void classify(SortedMap<NodeId, Held> held) {
        int shown = suspects.size();
        for (Held one : held.values()) {
            shown = Math.min(shown, one.rows().size());
        }
        // A reply may cover only the first keys. The page then ends at the last key that all replies cover.
        if (shown < suspects.size()) {
            endPageAt(List.copyOf(suspects.keySet()).get(Math.max(0, shown - 1)));
        }
        int rowIndex = 0;
        for (Iterator<Map.Entry<Key, Observations>> keys = suspects.entrySet().iterator(); keys.hasNext(); rowIndex++) {
            Map.Entry<Key, Observations> one = keys.next();
            Observations observations = one.getValue();
            for (var answer : held.entrySet()) {
                Held reply = answer.getValue();
                observations.add(
                        answer.getKey(), reply.status().applied(), reply.rows().get(rowIndex));
            }
            if (hasLog ? observations.isContradictory() : checkCount >= CHECKS_MAX && !observations.isKeepingUp()) {
                differing.put(
                        one.getKey(), new DifferingKey(one.getKey(), observations.latestRows(), observations.rivals()));
                Map<NodeId, Long> odd = observations.outvoted(Quorums.majorityOf(replicas.size()));
                odd.forEach(outvoted::putIfAbsent);
                // The second check may show which replica is the odd one.
                if (!hasLog || !odd.isEmpty()) {
                    keys.remove();
                }
            } else if (hasLog ? observations.areLatestRowsEqual() : observations.isKeepingUp()) {
                keys.remove();
            }
        }
    }

    private void endPage(Now now, Outputs<?> out) {
        rows += page.size();
        pageStartExclusive = pageEndInclusive;
        pagesWithVerdict += outvoted.isEmpty() ? 0 : 1;
        isDone = !comparesRows
                || pageStartExclusive == null
                || differing.size() >= DIFFERING_MAX
                || (endsAfterVerdict && pagesWithVerdict >= PAGES_WITH_VERDICT_MAX);
        if (!isDone && pagePauseMillis > 0) {
            nextPageNanos = now.nanosAfterMillis(pagePauseMillis);
        } else if (!isDone) {
            requestPage(now, out);
        }
    }

    /// Returns the Raft replicas that have a row for which a majority has one other version. The value is the log index
    /// at which the replica first reported such a row.
    public SortedMap<NodeId, Long> outvoted() {
        return Collections.unmodifiableSortedMap(outvoted);
    }

    /// Returns the [#outvoted] replicas if the others can elect a leader and refill them, and otherwise none.
    /// The others must be a majority of `voters`, and must have had all their rows at the last request. If most
    /// replicas have some wrong row, a repair would only copy one of them.
    public SortedMap<NodeId, Long> repairable(Collection<NodeId> voters) {
        long intactCount = voters.stream()
                .filter(node -> remaining.contains(node) && !outvoted.containsKey(node))
                .count();
        return intactCount >= Quorums.majorityOf(voters.size()) ? outvoted() : Collections.emptySortedMap();
    }

    /// Makes the comparison end a few pages after a replica is outvoted, so that its repair need not wait.
    public void endSoonAfterVerdict() {
        endsAfterVerdict = true;
    }

    /// Makes the comparison pause after each page.
    public void limitRate(long millisPerPage) {
        pagePauseMillis = millisPerPage;
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public ComparedReplicas report() {
        return new ComparedReplicas(group, replicas, rows, List.copyOf(differing.values()), isDone);
    }
}
