package io.murmur.leaderless.operation.quorum;

import io.murmur.bytes.SlotHash;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The recent writes of this node's clients in `passive` namespaces. Such a write is acknowledged when one replica has
/// it, but the client's next command may be executed at another one: `SET` and reads stay on this node, and `DEL` goes
/// to the first replica. The `DEL` would then be concurrent with the `SET`, and never remove the value.
///
/// So the next command on the key runs in a session that has seen the write. That costs a round trip only if the
/// executing replica still lacks the write. Unlike a client's session, this session puts availability first: it
/// does not wait for the writes of unreachable nodes.
///
/// The keys of a slot share an entry, which bounds the memory. This class is mutable and belongs to one coordinator.
public final class OwnWrites {

    /// How long a write is remembered while all replicas can fetch it. If commands may take longer, because the cluster
    /// is expected to be slow, it is remembered until its own deadline.
    private static final long KEEP_NANOS = 5_000_000_000L;

    private record Entry(VersionVector events, long endNanos) {}

    /// The events that this node has created, by slot. The arrays are empty until the first write.
    private @Nullable Entry[] local = {};
    /// The events that other nodes have created for this node, by slot.
    private @Nullable Entry[] forwarded = {};

    private @Nullable ClusterState observed;
    private boolean isNodeMissing;
    /// When the last unreachable node was seen to be back, or null if none has been missing.
    private @Nullable Long completeSinceNanos;

    /// Notes whether all nodes are reachable. Writes are kept while one is not, because it cannot fetch them.
    public void observe(ClusterState cluster, Now now) {
        // An identity check is enough: the cluster state is replaced, never changed.
        if (cluster == observed) {
            return;
        }
        observed = cluster;
        if (isNodeMissing) {
            completeSinceNanos = now.nanos();
        }
        // The peers are not enough, because this node also forwards to replicas with which it shares no partition.
        isNodeMissing = cluster.partitionMap().nodes().stream()
                .anyMatch(node -> !node.equals(cluster.self()) && !cluster.isReachable(node));
    }

    /// Records a write that this node has executed.
    public void recordLocal(Key key, Dot event, Targets targets, Now now, long deadlineNanos) {
        if (isPassive(key, targets) && isReplica(targets.cluster().self(), key, targets.cluster())) {
            add(true, key, VersionVector.of(event), now, deadlineNanos);
        }
    }

    /// Records a write that another node has executed.
    ///
    /// @param context the context of the key at that node after the write
    public void recordForwarded(
            Key key, NodeId executor, VersionVector context, Targets targets, Now now, long deadlineNanos) {
        if (isPassive(key, targets) && isReplica(executor, key, targets.cluster())) {
            // The executor has all events of its current incarnation, but may lack some of any other.
            var writer = new ActorId(executor, targets.cluster().incarnationOf(executor));
            add(false, key, ofWriters(context, writer::hasSameIncarnationAs), now, deadlineNanos);
        }
    }

    /// Returns false for a fallback node, whose writes cannot be fetched.
    private static boolean isReplica(NodeId node, Key key, ClusterState cluster) {
        return cluster.replicasOf(cluster.partitionOf(key)).nodes().contains(node);
    }

    private static boolean isPassive(Key key, Targets targets) {
        return !targets.namespaces().of(key).replicatesBeforeReply(1)
                && targets.safeguards().has(Safeguard.FOLLOW_OWN_WRITES);
    }

    private void add(boolean isLocal, Key key, VersionVector events, Now now, long deadlineNanos) {
        if (local.length == 0) {
            local = new Entry[SlotHash.SLOTS];
            forwarded = new Entry[SlotHash.SLOTS];
        }
        @Nullable Entry[] entries = isLocal ? local : forwarded;
        long endNanos = now.nanos() + Math.max(KEEP_NANOS, deadlineNanos - now.nanos());
        entries[key.slot()] = new Entry(recent(entries, key, now).merge(events), endNanos);
    }

    private VersionVector recent(@Nullable Entry[] entries, Key key, Now now) {
        Entry entry = entries.length == 0 ? null : entries[key.slot()];
        if (entry == null) {
            return VersionVector.EMPTY;
        }
        boolean mayBeLacking = isNodeMissing
                || !now.hasReached(entry.endNanos)
                || (completeSinceNanos != null && now.nanos() - completeSinceNanos < KEEP_NANOS);
        return mayBeLacking ? entry.events : VersionVector.EMPTY;
    }

    /// Returns the events that this node's replica should have before it executes an operation on the key.
    public VersionVector awaitedHere(Key key, Targets targets, Now now) {
        VersionVector events = recent(forwarded, key, now);
        return events.isEmpty() || !isPassive(key, targets)
                ? VersionVector.EMPTY
                : ofWriters(events, writer -> targets.cluster().isReachable(writer.node()));
    }

    /// Stops waiting for the forwarded writes of the key, because they did not arrive in time.
    public void giveUp(Key key) {
        forwarded[key.slot()] = null;
    }

    /// Returns the operation to forward, in a session that has seen the recent writes of this node's clients.
    ///
    /// The executor cannot give up waiting for the events of a session. So the session includes the events of a
    /// third node only while all nodes are reachable, and only until an operation has waited too long for them.
    public ClientOperation.OfKey bind(ClientOperation.OfKey operation, NodeId executor, Targets targets, Now now) {
        if (local.length == 0
                || operation instanceof ClientOperation.InSession
                || !isPassive(operation.key(), targets)) {
            return operation;
        }
        VersionVector events = recent(local, operation.key(), now);
        if (!isNodeMissing) {
            VersionVector ofOthers = recent(forwarded, operation.key(), now);
            events = events.merge(ofWriters(ofOthers, writer -> !writer.node().equals(executor)));
        }
        return events.isEmpty() ? operation : new ClientOperation.InSession(operation, events);
    }

    private static VersionVector ofWriters(VersionVector events, Predicate<ActorId> isKept) {
        VersionVector kept = VersionVector.EMPTY;
        for (int i = 0; i < events.size(); i++) {
            if (isKept.test(events.actorAt(i))) {
                kept = kept.with(new Dot(events.actorAt(i), events.counterAt(i)));
            }
        }
        return kept;
    }
}
