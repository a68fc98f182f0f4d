package io.murmur.consensus.audit;

import io.murmur.consensus.audit.ComparedReplicas.Replica;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.AskHeld;
import io.murmur.consensus.group.message.GroupMessage.Held;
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
    private final Set<NodeId> asked = new TreeSet<>();
    /// The replicas that can be asked. A reply counts only if it names one of them as the leader.
    private final Set<NodeId> responsive = new TreeSet<>();
    private final Observations seen = new Observations();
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
                asked.add(member);
                responsive.add(member);
            }
        }
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        if (asked.isEmpty()) {
            isDone = true;
        } else {
            ask(0, now, out);
        }
    }

    /// Requests the key's row from the remaining replicas. A reply counts only if its replica has applied the log
    /// up to index `applied`.
    private void ask(long applied, Now now, Outputs<?> out) {
        long number = correlations.next();
        AuditRequest next =
                new AuditRequest(number, new AskHeld(number, List.of(key)), applied, hasLog, asked, responsive);
        request = next;
        next.ask(now, out);
    }

    @Override
    public void answered(NodeId from, ToAuditor answer, Now now, Outputs<?> out) {
        AuditRequest current = request;
        if (current != null) {
            current.answered(from, answer, out);
            advance(current, now, out);
        }
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        AuditRequest current = request;
        if (current != null) {
            current.tick(now, out);
            advance(current, now, out);
        }
    }

    /// Evaluates the request once it is over, and then either ends the inquiry or starts the second round.
    private void advance(AuditRequest current, Now now, Outputs<?> out) {
        if (!current.isOver()) {
            return;
        }
        request = null;
        NodeId reportedLeader = current.leader();
        leader = reportedLeader == null ? leader : reportedLeader;
        asked.forEach(node -> replicas.put(node, current.stateOf(node)));
        asked.retainAll(current.answers().keySet());
        long applied = 0;
        for (var one : current.answers().entrySet()) {
            if (one.getValue() instanceof Held held) {
                seen.add(one.getKey(), held.status().applied(), held.rows().getFirst());
                applied = Math.max(applied, held.status().applied());
            }
        }
        if (isSecondRound || asked.isEmpty() || seen.isSame()) {
            isDone = true;
        } else {
            isSecondRound = true;
            ask(applied, now, out);
        }
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public ShownKey report() {
        // Only log positions can prove a contradiction, so Paxos replicas never report one.
        return new ShownKey(key, group, leader, replicas, seen.last(), hasLog && seen.isContradictory());
    }
}
