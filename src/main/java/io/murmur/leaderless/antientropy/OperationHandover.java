package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The last step of a [Fill] before a partition drops a replica without getting another. This node knows the bounds
/// of all operation ids by then, and passes them to a second replica that stays. Otherwise an id that only this node
/// and the leaving one have seen would depend on one disk.
final class OperationHandover {

    private final ExchangePhase.Context context;
    private final Fill.Task task;
    private final NodeId receiver;
    private final int sources;
    private final Poll poll;
    /// The request to the receiver, or null until the local replica has shown its ids.
    private ReplicaRequest.@Nullable Inherit request;

    /// @param sources the number of replicas whose ids this node has
    OperationHandover(ExchangePhase.Context context, Fill.Task task, NodeId receiver, int sources) {
        this.context = context;
        this.task = task;
        this.receiver = receiver;
        this.sources = sources;
        long retryMillis = context.settings().retryMillis();
        var retries =
                new RetryPolicy(retryMillis, 8 * retryMillis, context.settings().attemptsMax());
        this.poll = new Poll(List.of(receiver), 1, retries);
    }

    void begin(Now now, Outputs<?> out) {
        var show = new SyncRequest.ShowOperations(context.requests().nextCorrelation(), List.of(task.partition()));
        context.requests().send(context.self(), show, now, out);
    }

    void onReply(SyncReply reply, Now now, Outputs<?> out) {
        if (!(reply instanceof SyncReply.OperationsShown(_, var bounds)) || bounds.size() != 1) {
            context.requests().failOnUnexpectedReply(reply);
            return;
        }
        var routing = new Routing(context.requests().nextCorrelation(), task.partition(), task.epoch());
        request = new ReplicaRequest.Inherit(routing, bounds.getFirst(), sources, /* isRefill= */ false);
        poll.sendWithTimeout(request, now, out);
    }

    /// Handles the reply of a replica. After a refusal, the request is sent again when the next attempt is due.
    void onStored(ReplicaReply reply) {
        if (request != null
                && reply.correlation() == request.routing().correlation()
                && reply instanceof ReplicaReply.Stored) {
            poll.agree(receiver);
        }
    }

    void tick(Now now, Outputs<?> out) {
        if (request == null || isDone()) {
            return;
        }
        if (poll.tick(now)) {
            poll.sendWithTimeout(request, now, out);
        } else if (poll.isOver()) {
            context.requests().fail("a second replica did not store the ids of earlier operations");
        }
    }

    boolean isDone() {
        return poll.hasQuorum();
    }
}
