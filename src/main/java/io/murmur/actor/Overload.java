package io.murmur.actor;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Message;
import java.util.List;
import java.util.stream.IntStream;

/// Builds the replies to requests that an overloaded actor has rejected.
public final class Overload {

    private Overload() {}

    /// Returns one reply for each request in a rejected message. It tells the sender that the request was certainly
    /// not executed.
    public static List<Message> refusalsOf(Message message) {
        return switch (message) {
            case ReplicaRequest request -> List.of(refusalOf(request.routing()));
            case RunRequest run ->
                IntStream.range(0, run.size())
                        .mapToObj(index -> refusalOf(run.routingAt(index)))
                        .toList();
            case PeerMessage.Forward forward ->
                List.of(new PeerMessage.Forwarded(forward.correlation(), new Outcome.Failed(Failure.OVERLOADED)));
            default -> List.of();
        };
    }

    private static Message refusalOf(Routing routing) {
        return new ReplicaReply.Refused(routing.correlation(), Refusal.OVERLOADED);
    }
}
