package io.murmur.consensus.audit;

import io.murmur.consensus.group.message.GroupMessage.AskLogEnd;
import io.murmur.consensus.group.message.GroupMessage.LogEnd;
import io.murmur.consensus.group.message.GroupMessage.ToAuditor;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Makes nodes replace their replicas of one Raft group with blank ones. The report is true once each blank replica
/// has replied, which it does only when it is on disk.
public final class ReplicaDiscard implements Inquiry<Boolean> {

    private final SortedMap<NodeId, Long> generations;
    private final SortedMap<NodeId, AuditRequest> requests = new TreeMap<>();

    /// @param generations the [LogEnd#generation] of each replica to discard
    public ReplicaDiscard(SortedMap<NodeId, Long> generations, Correlations correlations) {
        this.generations = new TreeMap<>(generations);
        generations.forEach((node, generation) -> {
            long requestId = correlations.next();
            var request = new AskLogEnd(requestId, generation);
            requests.put(node, new AuditRequest(requestId, request, 0, false, List.of(node), new TreeSet<>()));
        });
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        requests.values().forEach(request -> request.send(now, out));
    }

    @Override
    public void onReply(NodeId from, ToAuditor answer, Now now, Outputs<?> out) {
        requests.values().forEach(request -> request.onReply(from, answer, out));
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        requests.values().stream()
                .filter(request -> !request.isOver())
                .toList()
                .forEach(request -> request.tick(now, out));
    }

    @Override
    public boolean isDone() {
        return requests.values().stream().allMatch(AuditRequest::isOver);
    }

    @Override
    public Boolean report() {
        // Any other generation means that the node has restarted, and may still have its replica.
        return generations.entrySet().stream()
                .allMatch(replica ->
                        answerOf(replica.getKey()) instanceof LogEnd end && end.generation() == replica.getValue() + 1);
    }

    private @Nullable ToAuditor answerOf(NodeId node) {
        return Objects.requireNonNull(requests.get(node)).answers().get(node);
    }
}
