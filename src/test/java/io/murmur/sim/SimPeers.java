package io.murmur.sim;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Tracks what one simulated node knows about the other nodes from their heartbeats. It follows the rules of
/// [io.murmur.cluster.membership.MembershipMachine], but not its timing. The knowledge about other data directories
/// survives a restart.
final class SimPeers {

    private static final long UNREACHABLE_NANOS = 400 * World.MILLI;

    /// The heartbeat that every node regularly sends to every other.
    ///
    /// @param hears the boot number of the receiver's process, if known
    /// @param remembers what the sender knows of the receiver's data directory
    record Heartbeat(OwnProgress dataDirectory, long hears, PeerProgress remembers) implements Message {}

    /// The known state of another node.
    private static final class Known {
        private Peer peer;
        private @Nullable OwnProgress report;
        private long heardNanos;
        private boolean hasAnswered;
        private PeerProgress memory = PeerProgress.NOTHING;

        Known(NodeId node) {
            this.peer = new Peer(node, 0, 0);
        }
    }

    private final World world;
    private final TreeMap<NodeId, Known> nodes = new TreeMap<>();
    /// The number of other nodes that have replied to this process.
    private int answered;
    private long sinceNanos;
    private long changes;
    private final TreeMap<NodeId, ClusterState.Member> members = new TreeMap<>();
    private ClusterState state;

    /// @param state the cluster state before this node has received any heartbeat
    SimPeers(World world, ClusterState state) {
        this.world = world;
        this.state = state;
    }

    private Known of(NodeId node) {
        return nodes.computeIfAbsent(node, Known::new);
    }

    /// Switches to another epoch.
    void follow(FormedCluster formed) {
        changes++;
        nodes.keySet().retainAll(formed.nodes());
        members.keySet().retainAll(formed.nodes());
        state = state.withPartitionMap(formed.partitionMap(), formed.lostNodes())
                .withMembers(members);
        answered =
                (int) nodes.values().stream().filter(known -> known.hasAnswered).count();
    }

    void setLinked(LinkedClusters linked) {
        state = state.withLinked(linked);
    }

    void setLinkTimes(LinkTimes times) {
        state = state.withLinkTimes(times);
    }

    /// Starts a new process, which has not received any heartbeat yet.
    void begin() {
        nodes.forEach((node, known) -> {
            known.peer = new Peer(node, 0, 0);
            known.report = null;
            known.hasAnswered = false;
        });
        answered = 0;
        sinceNanos = world.nanos();
    }

    /// Returns the action that makes this node remember of the others only what it remembers now.
    Runnable snapshot() {
        Map<NodeId, PeerProgress> memories = new TreeMap<>();
        nodes.forEach((node, known) -> memories.put(node, known.memory));
        return () -> nodes.forEach((node, known) -> known.memory = memories.getOrDefault(node, PeerProgress.NOTHING));
    }

    Heartbeat heartbeatTo(NodeId node, OwnProgress own) {
        return new Heartbeat(own, of(node).peer.boot(), memoryOf(node));
    }

    /// Returns the address of a node's process. The address names no process if no heartbeat has arrived from that
    /// node.
    Peer peerOf(NodeId node) {
        Known known = nodes.get(node);
        return known == null ? new Peer(node, 0, 0) : known.peer;
    }

    PeerProgress memoryOf(NodeId node) {
        Known known = nodes.get(node);
        return known == null ? PeerProgress.NOTHING : known.memory;
    }

    static Introduction introductionOf(Peer peer) {
        return new Introduction("", peer.node(), peer.incarnation(), peer.boot());
    }

    boolean isOldCopy(Peer sender, Heartbeat heartbeat) {
        return memoryOf(sender.node()).contradicts(introductionOf(sender), heartbeat.dataDirectory());
    }

    void heartbeatReceived(Peer sender, Heartbeat heartbeat, Peer self) {
        heard(sender.node());
        Known known = of(sender.node());
        known.peer = sender;
        known.report = heartbeat.dataDirectory();
        known.memory = known.memory.updatedWith(introductionOf(sender), heartbeat.dataDirectory());
        if (!known.hasAnswered && heartbeat.hears() == self.boot()) {
            known.hasAnswered = true;
            answered++;
        }
    }

    void heard(NodeId node) {
        of(node).heardNanos = world.nanos();
    }

    /// Returns whether all `others` have sent this process a heartbeat.
    boolean haveAllAnswered(int others) {
        return answered == others;
    }

    /// Returns whether the other nodes have had enough time to reply.
    boolean haveHadTime() {
        return world.nanos() - sinceNanos > UNREACHABLE_NANOS;
    }

    /// Returns the cluster state that this node currently knows. The same object is returned until the state
    /// changes, because every step of a state machine requests it.
    ///
    /// @param answers whether this node itself serves requests
    ClusterState state(Peer self, boolean answers) {
        boolean isChanged = note(self, answers);
        for (Known known : nodes.values()) {
            isChanged |= note(known.peer, canCountOn(known));
        }
        if (isChanged) {
            changes++;
            state = state.withMembers(members);
        }
        return state;
    }

    /// Returns how often the epoch or the state of a node has changed.
    long changes() {
        return changes;
    }

    /// Records the state of a node, and returns whether that state has changed.
    private boolean note(Peer peer, boolean isReachable) {
        long start = isReachable ? 1 : ClusterState.SILENT;
        ClusterState.Member old = members.get(peer.node());
        // This runs for each node in each step. Creating and comparing a record here would take a fifth of a run's
        // time.
        if (old != null
                && old.incarnation() == peer.incarnation()
                && old.processId() == start
                && old.isReachable() == isReachable) {
            return false;
        }
        members.put(peer.node(), new ClusterState.Member(peer.incarnation(), start, isReachable));
        return true;
    }

    private boolean canCountOn(Known known) {
        return known.report != null && known.report.isServing() && world.nanos() - known.heardNanos < UNREACHABLE_NANOS;
    }
}
