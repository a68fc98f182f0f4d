package io.murmur.consensus.audit;

import io.murmur.consensus.audit.ComparedReplicas.Replica;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.AskHeld;
import io.murmur.consensus.group.message.GroupMessage.Held;
import io.murmur.consensus.group.message.GroupMessage.Scope;
import io.murmur.consensus.group.message.GroupMessage.ToAuditor;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Asks each replica of a group what it stores for one key. If the replies differ, it asks once more, and waits until
/// every replica has applied the latest log entry that any of them reported.
public final class KeyInquiry implements Inquiry<ShownKey> {

    private final GroupId group;
    private final boolean hasLog;
    private final Key key;
    private final Correlations correlations;
    private final SortedMap<NodeId, Replica> replicas = new TreeMap<>();
    /// The replicas that still take part. A replica drops out when it gives no usable reply.
    private final Set<NodeId> remaining = new TreeSet<>();
    /// The replicas that can be asked. A reply counts only if it names one of them as the leader.
    private final Set<NodeId> responsive = new TreeSet<>();
    private final Observations observations = new Observations();
    private @Nullable AuditRequest request;
    private @Nullable NodeId leader;
    private boolean isSecondRound;
    private boolean isDone;

    /// Creates an inquiry that has not begun yet.
    ///
    /// @param hasLog true for Raft and false for Paxos. Paxos replicas may differ until they have repaired each
    ///     other
    /// @param skipped the nodes that are not asked
    public KeyInquiry(
            GroupId group,
            boolean hasLog,
            Key key,
            Collection<NodeId> members,
            Set<NodeId> skipped,
            Correlations correlations) {
        this.group = group;
        this.hasLog = hasLog;
        this.key = key;
        this.correlations = correlations;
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
        if (remaining.isEmpty()) {
            isDone = true;
        } else {
            requestRows(0, now, out);
        }
    }

    /// Requests the key's row from the remaining replicas. A reply counts only if its replica has applied the log
    /// up to index `applied`.
    private void requestRows(long applied, Now now, Outputs<?> out) {
        long number = correlations.next();
        AuditRequest nextRequest = new AuditRequest(
                number, new AskHeld(number, List.of(key), Scope.KEYS), applied, hasLog, remaining, responsive);
        request = nextRequest;
        nextRequest.send(now, out);
    }

    @Override
    public void onReply(NodeId from, ToAuditor answer, Now now, Outputs<?> out) {
        AuditRequest currentRequest = request;
        if (currentRequest != null) {
            currentRequest.onReply(from, answer, out);
            advance(currentRequest, now, out);
        }
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        AuditRequest currentRequest = request;
        if (currentRequest != null) {
            currentRequest.tick(now, out);
            advance(currentRequest, now, out);
        }
    }

    /// Evaluates the request once it is over, and then either ends the inquiry or starts the second round.
    private void advance(AuditRequest currentRequest, Now now, Outputs<?> out) {
        if (!currentRequest.isOver()) {
            return;
        }
        request = null;
        NodeId reportedLeader = currentRequest.leader();
        leader = reportedLeader == null ? leader : reportedLeader;
        remaining.forEach(node -> replicas.put(node, currentRequest.stateOf(node)));
        remaining.retainAll(currentRequest.answers().keySet());
        long applied = 0;
        for (var entry : currentRequest.answers().entrySet()) {
            if (entry.getValue() instanceof Held held) {
                observations.add(
                        entry.getKey(), held.status().applied(), held.rows().getFirst());
                applied = Math.max(applied, held.status().applied());
            }
        }
        if (isSecondRound || remaining.isEmpty() || observations.areLatestRowsEqual()) {
            isDone = true;
        } else {
            isSecondRound = true;
            requestRows(applied, now, out);
        }
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public ShownKey report() {
        // Only log positions can prove a contradiction, so Paxos replicas never report one.
        return new ShownKey(
                key, group, leader, replicas, observations.latestRows(), hasLog && observations.isContradictory());
    }
}
