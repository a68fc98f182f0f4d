package io.murmur.leaderless.antientropy.pull;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.ExchangePhase;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs [Fetch] tasks, oldest first, so that no partition is fetched twice at a time. The owner calls [#advance] after
/// each input. Mutable.
public final class FetchQueue {

    /// Receives the progress of the tasks.
    @FunctionalInterface
    public interface Listener {

        /// Called while a task has nothing to pull. Returns whether it is finished, so that the queue drops it.
        boolean onIdle(Fetch fetch);

        default void onPulled(Fetch fetch, Fetch.Ended ended) {}

        /// Returns whether a comparison may compare the keys of a partition. It may be called in a later step.
        default boolean mayCompare(int partition) {
            return true;
        }
    }

    private final int pullsMax;
    private final Function<NodeId, ExchangePhase.Context> contexts;
    private final List<Fetch> fetches = new ArrayList<>();
    /// Whether a waiting task may be able to start. Most inputs cannot change that.
    private boolean isStartDue;

    /// @param pullsMax the maximum number of concurrent pulls
    /// @param contexts creates the context of a pull from a peer
    public FetchQueue(int pullsMax, Function<NodeId, ExchangePhase.Context> contexts) {
        this.pullsMax = pullsMax;
        this.contexts = contexts;
    }

    public void add(Fetch fetch) {
        fetches.add(fetch);
        isStartDue = true;
    }

    /// Returns the task of an announcement, or null if it has none.
    public @Nullable Fetch find(NodeId peer, long announcement) {
        for (Fetch fetch : fetches) {
            if (fetch.announcement() == announcement && fetch.peer().equals(peer)) {
                return fetch;
            }
        }
        return null;
    }

    /// See [Fetch#repeat].
    void repeat(Fetch fetch, List<Integer> partitions) {
        fetch.repeat(partitions);
        isStartDue = true;
    }

    public Stream<Fetch> stream() {
        return fetches.stream();
    }

    public int size() {
        return fetches.size();
    }

    public void removeIf(Predicate<Fetch> isObsolete) {
        fetches.removeIf(isObsolete);
    }

    public void onReply(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        fetches.forEach(fetch -> fetch.onReply(from, reply, now, out));
    }

    public void onStored(ReplicaReply reply, Now now, Outputs<?> out) {
        fetches.forEach(fetch -> fetch.onStored(reply, now, out));
    }

    public void tick(Now now, Outputs<?> out) {
        fetches.forEach(fetch -> fetch.tick(now, out));
        isStartDue = true;
    }

    /// Ends the pulls that are done, drops the finished tasks, and starts the pulls that can start.
    public void advance(Listener listener, ClusterState cluster, Now now, Outputs<?> out) {
        for (Fetch fetch : fetches) {
            Fetch.Ended ended = fetch.endPull();
            if (ended != null) {
                isStartDue = true;
                listener.onPulled(fetch, ended);
            }
        }
        fetches.removeIf(fetch -> fetch.isIdle() && listener.onIdle(fetch));
        for (int index = 0; isStartDue && index < fetches.size(); index++) {
            Fetch fetch = fetches.get(index);
            if (!fetch.isRunning()
                    && !fetch.isIdle()
                    && stream().filter(Fetch::isRunning).count() < pullsMax) {
                BitSet held = new BitSet();
                fetches.forEach(other -> other.addHeld(held, fetch.peer(), now));
                fetch.start(held, () -> contexts.apply(fetch.peer()), listener::mayCompare, cluster, now, out);
            }
        }
        isStartDue = false;
    }
}
