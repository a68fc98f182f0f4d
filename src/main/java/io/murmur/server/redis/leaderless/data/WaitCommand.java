package io.murmur.server.redis.leaderless.data;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.server.redis.causal.WrittenEvents;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.link.LinkService;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Implements `WAIT` and `WAITAOF`, for the writes of a connection to keys of every protocol.
///
/// `WAIT numreplicas timeout` returns the number of replicas that durably hold all writes of this connection, minus
/// one. Redis does not count its primary, and here one replica takes the place of the primary. The command queries
/// each partition whose leaderless keys were written since the last `WAIT`, and returns the smallest count.
///
/// `WAITAOF numlocal numreplicas timeout` does the same, and reports the first replica as the local one.
final class WaitCommand {

    /// The partition whose replicas are queried if no write needs a confirmation.
    private static final int ANY_PARTITION = 0;

    private final WrittenEvents writtenEvents;
    private final ShownClusterCache cluster;
    private final LinkService links;

    /// @param writtenEvents the events that were written through this server
    WaitCommand(WrittenEvents writtenEvents, ShownClusterCache cluster, LinkService links) {
        this.links = links;
        this.writtenEvents = writtenEvents;
        this.cluster = cluster;
    }

    /// Registers both commands. They start only after all earlier commands have their replies, because they report on
    /// the writes of those commands.
    void registerIn(CommandRegistry registry) {
        registry.serveExclusively("WAIT", call -> begin(call, 1, WaitCommand::replyWithoutPrimary))
                .serveExclusively("WAITAOF", this::waitAof);
    }

    private static Reply replyWithoutPrimary(int replicasWithWrites) {
        return Reply.number(Math.max(0, replicasWithWrites - 1));
    }

    private void waitAof(Call call) {
        // `numlocal` is only validated.
        long local = call.request().number(1);
        if (local < 0 || local > 1) {
            throw new CommandError("value is out of range, value must between 0 and 1");
        }
        begin(call, 2, replicasWithWrites -> {
            // With `durability = os`, replicas do not report when a write has reached their disks.
            int synced = call.session().writes().areSynced() ? replicasWithWrites : 0;
            return Reply.array(Reply.number(Math.min(1, synced)), replyWithoutPrimary(synced));
        });
    }

    /// Starts waiting for the replicas.
    ///
    /// @param replicasIndex the index of the argument `numreplicas`, which the timeout follows
    /// @param toReply creates the reply from the number of replicas that hold all writes
    private void begin(Call call, int replicasIndex, IntFunction<Reply> toReply) {
        // Add one for the replica that takes the place of Redis's primary.
        int replicas = 1 + call.request().number(replicasIndex, 0, Integer.MAX_VALUE - 1);
        long timeoutArgument = call.request().number(replicasIndex + 1, "timeout is not an integer or out of range");
        if (timeoutArgument < 0 || timeoutArgument > Integer.MAX_VALUE) {
            throw new CommandError(timeoutArgument < 0 ? "timeout is negative" : "timeout is out of range");
        }
        int timeout = (int) timeoutArgument;
        // As in Redis, a timeout of 0 means to wait forever.
        int waitMillis = timeout == 0 ? Integer.MAX_VALUE : timeout;
        int replicaCount = cluster.current().snapshot().replicas().getFirst().size();
        // The replicas of linked clusters count only if the local ones cannot be enough.
        int linkedCount = replicas > replicaCount ? links.linkedReplicas() : 0;
        List<Integer> partitions = call.session().writes().unconfirmedPartitions(replicas);
        // A `raft` or `paxos` write is acknowledged once a majority holds it. The other replicas are not queried, so
        // only a majority is known to hold such a write.
        int replicasMax = call.session().groupOrder().hasWritten()
                ? Quorums.majorityOf(replicaCount)
                : replicaCount + linkedCount;
        // A link can be cut at any time, so a linked replica counts only if it has answered this command.
        if (partitions.isEmpty() && replicasMax > replicaCount) {
            partitions = List.of(ANY_PARTITION);
        }
        CountCollector collector = new CountCollector(call, toReply, replicas, replicasMax, partitions.size());
        if (partitions.isEmpty()) {
            collector.finish();
        } else {
            call.session().block();
        }
        for (int partition : partitions) {
            call.submit(
                    new ClientOperation.Confirm(partition, writtenEvents.eventsIn(partition), replicas, waitMillis),
                    collector::add);
        }
    }

    /// Collects the replica counts of all partitions, and replies with the smallest.
    private static final class CountCollector {

        private final Call call;
        private final IntFunction<Reply> toReply;
        private final int requestedReplicas;
        private int reachedReplicas;
        private int pending;
        private @Nullable Outcome lastFailure;

        CountCollector(Call call, IntFunction<Reply> toReply, int requestedReplicas, int replicaCount, int pending) {
            this.call = call;
            this.toReply = toReply;
            this.requestedReplicas = requestedReplicas;
            this.reachedReplicas = replicaCount;
            this.pending = pending;
        }

        void add(Outcome outcome) {
            if (outcome instanceof Outcome.Counted counted) {
                reachedReplicas = (int) Math.min(reachedReplicas, counted.number());
            } else {
                lastFailure = outcome;
            }
            pending--;
            if (pending == 0) {
                finish();
            }
        }

        void finish() {
            if (lastFailure == null) {
                int replicasWithWrites = call.session().writes().confirm(requestedReplicas, reachedReplicas);
                call.answer(toReply.apply(replicasWithWrites));
            } else {
                call.answer(FailureReplies.of(lastFailure));
            }
        }
    }
}
