package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Fetches the writes that a peer has in some partitions. A pull is an exchange that begins with [ClockCatchUp]. It may
/// end with a [KeyCatchUp], for the differences that the clocks do not show.
public final class Pull {

    private final ExchangePhase.Context context;
    private final ClockCatchUp catchUp;
    private final IntPredicate comparesKeys;
    private @Nullable KeyCatchUp keys;
    private boolean failed;
    private boolean isStopped;

    /// @param comparesKeys selects the partitions for the [KeyCatchUp], once their events are fetched
    public Pull(ExchangePhase.Context context, List<Integer> partitions, IntPredicate comparesKeys) {
        this.context = context;
        this.catchUp = new ClockCatchUp(context, partitions);
        this.comparesKeys = comparesKeys;
    }

    public void begin(Now now, Outputs<ExchangeNotice> out) {
        catchUp.begin(now, out);
        advance(now, out);
    }

    private ExchangePhase phase() {
        return keys == null ? catchUp : keys;
    }

    public void onReply(NodeId from, SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (context.requests().acceptReply(from, reply)) {
            phase().onReply(reply, now, out);
            advance(now, out);
        }
    }

    public void onStored(ReplicaReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (context.onStored(reply, now, out)) {
            advance(now, out);
        }
    }

    public void tick(Now now, Outputs<ExchangeNotice> out) {
        context.tick(now, out);
        advance(now, out);
    }

    /// Checks for failures first: an object that could not be stored must not count as stored.
    private void advance(Now now, Outputs<ExchangeNotice> out) {
        failed |= context.failure(now) != null;
        if (!failed) {
            phase().advance(now, out);
            // Advancing may itself have failed.
            failed = context.failure(now) != null;
        }
        if (!hasFailed() && keys == null && catchUp.isDone()) {
            compareKeys(now, out);
        }
    }

    private void compareKeys(Now now, Outputs<ExchangeNotice> out) {
        NavigableMap<Integer, FetchedObjects.ReplicaEpochs> suspects = new TreeMap<>(catchUp.replicaEpochs());
        suspects.keySet().retainAll(catchUp.caughtUp());
        suspects.keySet().removeIf(partition -> !comparesKeys.test(partition));
        catchUp.inSync().forEach(suspects::remove);
        if (!suspects.isEmpty()) {
            keys = new KeyCatchUp(context, suspects);
            keys.begin(now, out);
        }
    }

    /// Requests nothing more, but stores what has arrived. Without its adoptions, the replica would keep gaps at the
    /// peer's superseded events, and no other cluster could complete a [Spooler]'s collection from it.
    /// Allowed only while the pull [#fetchesEvents].
    public void stopFetching() {
        isStopped = true;
        catchUp.stopFetching();
    }

    public boolean isDone() {
        return failed || phase().isDone();
    }

    /// Returns whether a request has timed out, the pull was stopped, or this node has refused the data.
    public boolean hasFailed() {
        return failed || isStopped;
    }

    /// Returns whether the first phase is still running.
    public boolean fetchesEvents() {
        return !failed && !catchUp.isDone();
    }

    /// Returns the partitions in which this node has stored all writes that the peer held when the pull began.
    public List<Integer> fetchedPartitions() {
        return !hasFailed() && catchUp.isDone() ? catchUp.caughtUp() : List.of();
    }
}
