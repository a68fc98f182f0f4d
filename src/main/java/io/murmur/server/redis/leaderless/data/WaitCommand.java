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

    private final WrittenEvents written;
    private final ShownClusterCache cluster;

    /// @param written the events that were written through this server
    WaitCommand(WrittenEvents written, ShownClusterCache cluster) {
        this.written = written;
        this.cluster = cluster;
    }

    /// Registers both commands. They start only after all earlier commands have their replies, because they report on
    /// the writes of those commands.
    void registerIn(CommandRegistry registry) {
        registry.serveAfterEarlier("WAIT", call -> begin(call, 1, WaitCommand::replyWithoutPrimary))
                .serveAfterEarlier("WAITAOF", this::waitAof);
    }

    private static Reply replyWithoutPrimary(int holding) {
        return Reply.number(Math.max(0, holding - 1));
    }

    private void waitAof(Call call) {
        // `numlocal` is only validated.
        var _ = call.request().number(1, 0, 1);
        begin(call, 2, holding -> {
            // With `durability = os`, replicas do not report when a write has reached their disks.
            int synced = call.session().writes().areSynced() ? holding : 0;
            return Reply.array(Reply.number(Math.min(1, synced)), replyWithoutPrimary(synced));
        });
    }

    /// Starts waiting for the replicas.
    ///
    /// @param at the index of the argument `numreplicas`, which the timeout follows
    /// @param reply creates the reply from the number of replicas that hold all writes
    private void begin(Call call, int at, IntFunction<Reply> reply) {
        // Add one for the replica that takes the place of Redis's primary.
        int replicas = 1 + call.request().number(at, 0, Integer.MAX_VALUE - 1);
        long given = call.request().number(at + 1, "timeout is not an integer or out of range");
        if (given < 0 || given > Integer.MAX_VALUE) {
            throw new CommandError(given < 0 ? "timeout is negative" : "timeout is out of range");
        }
        int timeout = (int) given;
        // As in Redis, a timeout of 0 means to wait forever.
        int waitMillis = timeout == 0 ? Integer.MAX_VALUE : timeout;
        int all = cluster.current().snapshot().replicas().getFirst().size();
        List<Integer> partitions = call.session().writes().unconfirmed(replicas);
        // A `raft` or `paxos` write is acknowledged once a majority holds it. The other replicas are not queried, so
        // only a majority is known to hold such a write.
        int known = call.session().order().hasWritten() ? Quorums.majorityOf(all) : all;
        CountCollector collector = new CountCollector(call, reply, replicas, known, partitions.size());
        if (partitions.isEmpty()) {
            collector.finish();
        } else {
            call.session().block();
        }
        for (int partition : partitions) {
            call.submit(
                    new ClientOperation.Confirm(partition, written.of(partition), replicas, waitMillis),
                    collector::add);
        }
    }

    /// Collects the replica counts of all partitions, and replies with the smallest.
    private static final class CountCollector {

        private final Call call;
        private final IntFunction<Reply> reply;
        private final int wanted;
        private int reached;
        private int pending;
        private @Nullable Outcome failed;

        CountCollector(Call call, IntFunction<Reply> reply, int wanted, int all, int pending) {
            this.call = call;
            this.reply = reply;
            this.wanted = wanted;
            this.reached = all;
            this.pending = pending;
        }

        void add(Outcome outcome) {
            if (outcome instanceof Outcome.Counted counted) {
                reached = (int) Math.min(reached, counted.number());
            } else {
                failed = outcome;
            }
            pending--;
            if (pending == 0) {
                finish();
            }
        }

        void finish() {
            if (failed == null) {
                int holding = call.session().writes().confirm(wanted, reached);
                call.answer(reply.apply(holding));
            } else {
                call.answer(FailureReplies.of(failed));
            }
        }
    }
}
