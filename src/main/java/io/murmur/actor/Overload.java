package io.murmur.actor;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Message;
import org.jspecify.annotations.Nullable;

/// Replies to requests that an overloaded actor did not accept.
public final class Overload {

    private Overload() {}

    /// The reply to a message that was not accepted. It means "surely not executed". Null if nobody waits for a reply.
    public static @Nullable Message refusalOf(Message message) {
        return switch (message) {
            case ReplicaRequest request ->
                new ReplicaReply.Refused(request.routing().correlation(), Refusal.OVERLOADED);
            case PeerMessage.Forward forward ->
                new PeerMessage.Forwarded(forward.correlation(), new Outcome.Failed(Failure.OVERLOADED));
            default -> null;
        };
    }
}
