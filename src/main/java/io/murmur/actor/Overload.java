package io.murmur.actor;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Message;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Builds the replies to requests that an overloaded actor has rejected.
public final class Overload {

    private Overload() {}

    /// Returns the reply to a rejected message, or null if the sender expects no reply. The reply tells the sender
    /// that the request was certainly not executed.
    public static @Nullable Message refusalOf(Message message) {
        return switch (message) {
            case ReplicaRequest request ->
                new ReplicaReply.Refused(request.routing().correlation(), Refusal.OVERLOADED);
            case RunRequest.CachedReads run -> refusalOfAll(run);
            case PeerMessage.Forward forward ->
                new PeerMessage.Forwarded(forward.correlation(), new Outcome.Failed(Failure.OVERLOADED));
            default -> null;
        };
    }

    /// Returns the reply to a rejected run of this node's coordinator.
    public static ReplicaReply refusalOfAll(RunRequest run) {
        return new ReplicaReply.OfRun(IntStream.range(0, run.size())
                .<ReplicaReply>mapToObj(
                        index -> new ReplicaReply.Refused(run.routingAt(index).correlation(), Refusal.OVERLOADED))
                .toList());
    }
}
