package io.murmur.leaderless.antientropy.pull;

import io.murmur.leaderless.antientropy.ClockCatchUp;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.ExchangePhase;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.List;

/// Fetches the asynchronous writes that a peer has announced in one message. A pull is an exchange with the single
/// phase [io.murmur.leaderless.antientropy.ClockCatchUp].
final class Pull {

    private final ExchangePhase.Context context;
    private final ClockCatchUp catchUp;
    private boolean failed;

    Pull(ExchangePhase.Context context, List<Integer> partitions) {
        this.context = context;
        this.catchUp = new ClockCatchUp(context, partitions);
    }

    void begin(Now now, Outputs<ExchangeNotice> out) {
        catchUp.begin(now, out);
        advance(now, out);
    }

    void onReply(NodeId from, SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (context.requests().acceptReply(from, reply)) {
            catchUp.onReply(reply, now, out);
            advance(now, out);
        }
    }

    void onStored(ReplicaReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (context.onStored(reply, now, out)) {
            advance(now, out);
        }
    }

    void tick(Now now, Outputs<ExchangeNotice> out) {
        context.tick(now, out);
        advance(now, out);
    }

    /// Checks for failures first: an object that could not be stored must not count as stored.
    private void advance(Now now, Outputs<ExchangeNotice> out) {
        failed |= context.failure(now) != null;
        if (!failed) {
            catchUp.advance(now, out);
            // Advancing may itself have failed.
            failed = context.failure(now) != null;
        }
    }

    boolean isDone() {
        return failed || catchUp.isDone();
    }

    /// Returns the partitions in which this node has stored all writes that the peer held when it sent the message.
    List<Integer> fetchedPartitions() {
        return !failed && catchUp.isDone() ? catchUp.caughtUp() : List.of();
    }
}
