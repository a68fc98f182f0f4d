package io.murmur.leaderless.operation;

import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Counts the replicas of a partition that have durably applied the given events. This implements `WAIT`.
///
/// The machine replies when the requested number of replicas has applied the events, or when the timeout expires.
/// Until then, it keeps asking the replicas that are behind, are silent or have refused. The first retry comes soon,
/// because recent writes are probably still in flight.
final class WaitMachine implements RequestMachine {

    /// The key that the replicas are asked to read. Any key works, because only one fact in the reply matters:
    /// whether the replica is behind.
    private static final Key ANY_KEY = Key.of("");

    private final Ticket ticket;
    private final ClientOperation.Confirm operation;
    private final ReplicaRequest.ReadAfter request;
    private final Poll poll;

    /// The replicas in linked clusters that are asked, each with the epoch of the partition there.
    private final Map<NodeId, Long> linked;
    private final Supplier<LinkedClusters> links;
    private long deadlineNanos;

    WaitMachine(
            Target target,
            Ticket ticket,
            ClientOperation.Confirm operation,
            ReplicationLimits limits,
            Supplier<LinkedClusters> links) {
        this.links = links;
        // Linked clusters are asked only if the local replicas cannot be enough.
        this.linked = operation.replicas() > target.replicas().size()
                ? links.get().replicasOf(target.partition())
                : Collections.emptyMap();
        List<NodeId> replicas = Stream.concat(target.replicas().stream(), linked.keySet().stream())
                .toList();
        this.ticket = ticket;
        this.operation = operation;
        this.request = new ReplicaRequest.ReadAfter(target.routing(0), ANY_KEY, 0, operation.events());
        this.poll = new Poll(
                replicas,
                Math.min(operation.replicas(), replicas.size()),
                new RetryPolicy(limits.tickMillis(), limits.resendMillis(), Integer.MAX_VALUE));
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        deadlineNanos = now.nanosAfterMillis(Math.min(operation.waitMillis(), ticket.remainingMillis(now)));
        ask(now, out);
    }

    private void ask(Now now, Outputs<Outcome> out) {
        poll.send(request, ticket.remainingMillis(now), now, (to, local, timeoutMillis) -> {
            // A region without its first copy serves nothing if this one is lost, so it does not count yet.
            LinkedCluster region = links.get().clusterOf(to);
            if (region != null && region.isCopying()) {
                return;
            }
            Long epoch = linked.get(to);
            Routing routing = request.routing();
            out.send(
                    to,
                    epoch == null
                            ? local
                            : new ReplicaRequest.ReadAfter(
                                    new Routing(routing.correlation(), routing.partition(), epoch),
                                    ANY_KEY,
                                    0,
                                    operation.events()),
                    timeoutMillis);
        });
    }

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        // A replica that lacks some of the events replies with `HeldBehind` instead.
        boolean hasAllEvents = reply instanceof ReplicaReply.Held || reply instanceof ReplicaReply.HeldDigest;
        if (hasAllEvents && poll.agree(from) && poll.hasQuorum()) {
            end(now, out);
        }
    }

    @Override
    public void tick(Now now, Outputs<Outcome> out) {
        if (now.hasReached(deadlineNanos)) {
            end(now, out);
        } else if (poll.tick(now)) {
            ask(now, out);
        }
    }

    /// Replies with the number of replicas that have applied the events so far.
    @Override
    public void end(Now now, Outputs<Outcome> out) {
        ticket.answer(new Outcome.Counted(poll.agreed()), out);
    }

    @Override
    public Ticket ticket() {
        return ticket;
    }
}
