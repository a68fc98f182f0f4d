package io.murmur.leaderless.antientropy.link;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.ExchangePhase;
import io.murmur.leaderless.antientropy.Pull;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The task of fetching some partitions from one node of a linked cluster. It takes several [Pull]s if other tasks
/// are already fetching some of its partitions, or if a delta cannot be expanded. Mutable, owned by one
/// [LinkMachine].
final class Fetch {

    /// The value of `announcement` if this node has begun the task by itself.
    static final long UNANNOUNCED = -1;

    private final NodeId peer;
    private final long peerProcess;
    private final long announcement;
    private final boolean comparesKeys;
    private final NavigableSet<Integer> waiting;
    private final NavigableSet<Integer> failed = new TreeSet<>();
    private final List<Integer> fetched = new ArrayList<>();
    private List<Integer> pulled = List.of();
    private @Nullable Pull pull;

    /// Whether the pull asks for deltas. A comparison does not, because it needs the Merkle roots.
    private boolean takesDeltas;

    Fetch(NodeId peer, ClusterState cluster, List<Integer> partitions, long announcement, boolean comparesKeys) {
        this.peer = peer;
        this.peerProcess = cluster.processIdOf(peer);
        this.announcement = announcement;
        this.comparesKeys = comparesKeys;
        this.takesDeltas = !comparesKeys;
        this.waiting = new TreeSet<>(partitions);
    }

    NodeId peer() {
        return peer;
    }

    boolean isFor(NodeId from, long id) {
        return peer.equals(from) && announcement == id;
    }

    List<Integer> fetched() {
        return fetched;
    }

    boolean comparesKeys() {
        return comparesKeys;
    }

    /// Returns the partitions whose events are being fetched. A second pull would fetch them twice.
    List<Integer> heldPartitions() {
        return pull != null && pull.fetchesEvents() ? pulled : List.of();
    }

    boolean mayStart() {
        return pull == null && !waiting.isEmpty();
    }

    /// Starts a pull of the waiting partitions that are not in `held`, if there are any, and adds them to `held`.
    /// That set contains the partitions whose events some task is fetching.
    void start(
            BitSet held,
            Function<NodeId, ExchangePhase.Context> contexts,
            ClusterState cluster,
            Now now,
            Outputs<LinkNotice> out) {
        waiting.stream().filter(partition -> !cluster.isReplica(partition)).forEach(failed::add);
        waiting.removeAll(failed);
        pulled = waiting.stream().filter(partition -> !held.get(partition)).toList();
        if (!pulled.isEmpty()) {
            pulled.forEach(waiting::remove);
            pulled.forEach(held::set);
            pull = new Pull(contexts.apply(peer), pulled, comparesKeys);
            step((begun, translated) -> begun.begin(now, translated), cluster, out);
        }
    }

    /// Passes an input to the running pull.
    void step(BiConsumer<Pull, Outputs<ExchangeNotice>> action, ClusterState cluster, Outputs<LinkNotice> out) {
        Pull running = pull;
        if (running == null) {
            return;
        }
        action.accept(running, new Outputs<>() {
            @Override
            public void send(NodeId to, Message message, int timeoutMillis) {
                out.send(to, translate(message, cluster), timeoutMillis);
            }

            @Override
            public void publish(Message progress) {
                // The link counts its own bytes.
            }
        });
        if (running.isDone()) {
            pull = null;
            out.publish(new LinkNotice.Arrived(pulled));
            List<Integer> lacking = new ArrayList<>(pulled);
            fetched.addAll(running.fetchedPartitions());
            lacking.removeAll(running.fetchedPartitions());
            boolean retries = takesDeltas && !running.hasFailed() && !lacking.isEmpty();
            takesDeltas &= !retries;
            (retries ? waiting : failed).addAll(lacking);
        }
    }

    /// Adapts a `SendMissing` request to the linked cluster, and turns it into `SendDeltas` if the pull takes
    /// deltas. Each cluster has its own partition epochs, so the request must name those of the peer.
    private Message translate(Message message, ClusterState cluster) {
        ClusterState other = cluster.linked().stateOf(peer);
        if (other == null || !(message instanceof SyncRequest.SendMissing(var correlation, var known, var bytesMax))) {
            return message;
        }
        var request = new SyncRequest.SendMissing(
                correlation,
                known.stream()
                        .map(own ->
                                new ReplicaClock(own.partition(), other.epochOf(own.partition()), 0, 0, own.clock()))
                        .toList(),
                bytesMax);
        return takesDeltas ? new SyncRequest.SendDeltas(request) : request;
    }

    /// Returns whether the peer's process is still there to reply.
    boolean hasPeer(ClusterState cluster) {
        return cluster.isReachable(peer) && cluster.processIdOf(peer) == peerProcess;
    }

    void abandon() {
        failed.addAll(waiting);
        failed.addAll(pull == null ? List.of() : pulled);
        waiting.clear();
        pull = null;
    }

    boolean isDone() {
        return pull == null && waiting.isEmpty();
    }

    /// Reports the result to the node that has announced the partitions.
    ///
    /// @return the partitions that this node must try again by itself
    List<Integer> finish(Outputs<?> out) {
        if (announcement == UNANNOUNCED) {
            return comparesKeys ? List.of() : List.copyOf(failed);
        }
        out.send(peer, new SyncMessage.PullEnded(announcement, List.copyOf(failed)));
        return List.of();
    }
}
