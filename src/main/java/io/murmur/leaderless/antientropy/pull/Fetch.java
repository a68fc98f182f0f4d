package io.murmur.leaderless.antientropy.pull;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.ExchangePhase;
import io.murmur.leaderless.antientropy.Pull;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The task of fetching some partitions from one peer. It takes several [Pull]s if other tasks are already fetching
/// some of its partitions, if a delta cannot be expanded, or if it is repeated. Mutable, owned by one [FetchQueue].
public final class Fetch {

    /// The value of `announcement` if this node has begun the task by itself.
    public static final long UNANNOUNCED = -1;

    /// After this time without a reply, the partitions of a pull may also be fetched from other peers.
    private static final long STALLED_MILLIS = 30_000;

    /// What the pulls of a task ask for.
    public enum Kind {
        OBJECTS,
        /// Objects without the siblings that this node has.
        DELTAS,
        /// Objects, followed by a comparison of the keys.
        COMPARISON
    }

    private final NodeId peer;
    private final long peerProcess;
    private final long announcement;
    private Kind kind;
    private final @Nullable Offer offer;
    private final List<Integer> partitions;
    private final NavigableSet<Integer> unfetched;
    private final NavigableSet<Integer> waiting;
    private final BitSet pulled = new BitSet();
    private @Nullable Pull pull;
    /// The request to the peer that was sent last.
    private long request;

    private long stalledNanos;
    private boolean hasBrokenDelta;

    /// Creates a task that has not started.
    ///
    /// @param offer the page that has arrived with the announcement, if any
    public Fetch(NodeId peer, SyncMessage.Unpushed announced, Kind kind, @Nullable Offer offer, ClusterState cluster) {
        this.peer = peer;
        this.peerProcess = cluster.processIdOf(peer);
        this.announcement = announced.correlation();
        this.kind = kind;
        this.offer = offer;
        this.partitions = announced.partitions();
        this.unfetched = new TreeSet<>(announced.partitions());
        this.waiting = new TreeSet<>(unfetched);
    }

    public NodeId peer() {
        return peer;
    }

    public long announcement() {
        return announcement;
    }

    public Kind kind() {
        return kind;
    }

    /// Returns the partitions with which the task was created.
    public List<Integer> partitions() {
        return partitions;
    }

    /// Returns the partitions that no pull of this task has fetched so far.
    public List<Integer> unfetched() {
        return List.copyOf(unfetched);
    }

    /// Pulls again, because the peer has resent its announcement. That names all partitions for which the peer still
    /// awaits a confirmation, and perhaps others. While replicas move, most pulls miss a partition whose epoch has
    /// changed, so the results of all pulls are combined.
    void repeat(List<Integer> partitions) {
        unfetched.retainAll(new TreeSet<>(partitions));
        waiting.clear();
        waiting.addAll(partitions);
    }

    boolean isRunning() {
        return pull != null;
    }

    boolean isIdle() {
        return pull == null && waiting.isEmpty();
    }

    /// Adds the partitions to `held` that a pull from `source` would fetch a second time.
    void addHeld(BitSet held, NodeId source, Now now) {
        if (pull != null && pull.fetchesEvents() && (peer.equals(source) || !now.hasReached(stalledNanos))) {
            held.or(pulled);
        }
    }

    /// Starts a pull of the waiting partitions that are not in `held`, if there are any.
    void start(
            BitSet held,
            Supplier<ExchangePhase.Context> context,
            IntPredicate mayCompare,
            ClusterState cluster,
            Now now,
            Outputs<?> out) {
        waiting.removeIf(partition -> !cluster.isReplica(partition));
        List<Integer> free =
                waiting.stream().filter(partition -> !held.get(partition)).toList();
        if (!free.isEmpty()) {
            free.forEach(waiting::remove);
            free.forEach(pulled::set);
            stalledNanos = now.nanosAfterMillis(STALLED_MILLIS);
            pull = new Pull(context.get(), free, kind == Kind.COMPARISON ? mayCompare : _ -> false);
            pull.begin(now, new Requests(out));
        }
    }

    void onReply(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        if (pull == null) {
            return;
        }
        if (reply instanceof SyncReply.MissingSent page && page.correlation() == request) {
            stalledNanos = now.nanosAfterMillis(STALLED_MILLIS);
            hasBrokenDelta |= page.replicas().stream()
                    .anyMatch(looked -> !looked.complete() && looked.dots().isEmpty());
        }
        SyncReply adapted = offer == null ? reply : offer.adapt(reply);
        step(running -> running.onReply(from, adapted, now, new Requests(out)), now, out);
    }

    void onStored(ReplicaReply reply, Now now, Outputs<?> out) {
        step(running -> running.onStored(reply, now, new Requests(out)), now, out);
    }

    void tick(Now now, Outputs<?> out) {
        step(running -> running.tick(now, new Requests(out)), now, out);
    }

    private void step(Consumer<Pull> action, Now now, Outputs<?> out) {
        if (pull != null) {
            action.accept(pull);
        }
        SyncReply.MissingSent page = offer == null ? null : offer.takeReply();
        if (page != null) {
            onReply(peer, page, now, out);
        }
    }

    /// Passes on the outputs of the pull, except for a request that the offer can answer.
    private final class Requests implements Outputs<ExchangeNotice> {

        private final Outputs<?> out;

        Requests(Outputs<?> out) {
            this.out = out;
        }

        @Override
        public void send(NodeId to, Message message, int timeoutMillis) {
            if (!(message instanceof SyncRequest.SendMissing missing)) {
                out.send(to, message, timeoutMillis);
                return;
            }
            request = missing.correlation();
            if (offer == null || !offer.answer(missing)) {
                out.send(to, kind == Kind.DELTAS ? new SyncRequest.SendDeltas(missing) : missing, timeoutMillis);
            }
        }

        @Override
        public void publish(Message progress) {
            out.publish(progress);
        }
    }

    /// The partitions of a pull that has ended, and those of them that it has fetched completely.
    public record Ended(List<Integer> pulled, List<Integer> fetched) {}

    /// Ends the pull if it is done or abandoned. Otherwise returns null.
    @Nullable
    Ended endPull() {
        if (pull == null ? pulled.isEmpty() : !pull.isDone()) {
            return null;
        }
        var ended = new Ended(pulled.stream().boxed().toList(), pull == null ? List.of() : pull.fetchedPartitions());
        ended.fetched().forEach(unfetched::remove);
        if (unfetched.isEmpty()) {
            waiting.clear();
        } else if (kind == Kind.DELTAS && hasBrokenDelta && pull != null && !pull.hasFailed()) {
            kind = Kind.OBJECTS;
            ended.pulled().stream().filter(unfetched::contains).forEach(waiting::add);
        }
        pull = null;
        pulled.clear();
        return ended;
    }

    /// Gives up if the peer's process is no longer there to reply.
    ///
    /// @param mayStore whether the pages that have arrived may still be stored
    public void checkPeer(ClusterState cluster, boolean mayStore) {
        if (cluster.isReachable(peer) && cluster.processIdOf(peer) == peerProcess) {
            return;
        }
        if (mayStore) {
            stopFetching();
        } else {
            abandon();
        }
    }

    /// Gives up, but lets the pull store what has arrived.
    public void stopFetching() {
        if (pull != null && pull.fetchesEvents()) {
            waiting.clear();
            pull.stopFetching();
        } else {
            abandon();
        }
    }

    public void abandon() {
        waiting.clear();
        pull = null;
    }
}
