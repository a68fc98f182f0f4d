package io.murmur.sim;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What one simulated node knows of the others from their heartbeats. The rules are those of
/// [io.murmur.cluster.membership.MembershipMachine], without its timing. What it remembers of other data
/// directories outlives the process.
final class SimPeers {

    private static final long UNREACHABLE_NANOS = 400 * World.MILLI;

    /// The heartbeat that every node regularly sends to every other.
    ///
    /// @param hears the boot number of the receiver's process, if known
    /// @param remembers what the sender knows of the receiver's data directory
    record Heartbeat(OwnProgress dataDirectory, long hears, PeerProgress remembers) implements Message {}

    /// What is known of another node.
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
    /// How many of them have answered this process.
    private int answered;
    private long sinceNanos;
    private long changes;
    private final TreeMap<NodeId, ClusterState.Member> members = new TreeMap<>();
    private ClusterState state;

    /// @param state of the cluster, before this node has heard from any other
    SimPeers(World world, ClusterState state) {
        this.world = world;
        this.state = state;
    }

    private Known of(NodeId node) {
        return nodes.computeIfAbsent(node, Known::new);
    }

    /// Puts another epoch in force.
    void follow(FormedCluster formed) {
        changes++;
        nodes.keySet().retainAll(formed.nodes());
        members.keySet().retainAll(formed.nodes());
        state = state.under(formed.partitionMap(), formed.lostNodes()).with(members);
        answered =
                (int) nodes.values().stream().filter(known -> known.hasAnswered).count();
    }

    /// Starts a new process, which has heard no other yet.
    void begin() {
        nodes.forEach((node, known) -> {
            known.peer = new Peer(node, 0, 0);
            known.report = null;
            known.hasAnswered = false;
        });
        answered = 0;
        sinceNanos = world.nanos();
    }

    Heartbeat heartbeatTo(NodeId node, OwnProgress own) {
        return new Heartbeat(own, of(node).peer.boot(), memoryOf(node));
    }

    /// The address of a node's process; one without a process if none was ever heard.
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
        known.memory = known.memory.after(introductionOf(sender), heartbeat.dataDirectory());
        if (!known.hasAnswered && heartbeat.hears() == self.boot()) {
            known.hasAnswered = true;
            answered++;
        }
    }

    void heard(NodeId node) {
        of(node).heardNanos = world.nanos();
    }

    /// Whether all `others` have sent this process a heartbeat.
    boolean haveAllAnswered(int others) {
        return answered == others;
    }

    /// Whether the other nodes have had enough time to answer.
    boolean haveHadTime() {
        return world.nanos() - sinceNanos > UNREACHABLE_NANOS;
    }

    /// The cluster state that this node knows now. It stays the same object until it changes, since each step of a
    /// machine asks for it.
    ///
    /// @param answers whether this node itself serves
    ClusterState state(Peer self, boolean answers) {
        boolean isChanged = note(self, answers);
        for (Known known : nodes.values()) {
            isChanged |= note(known.peer, canCountOn(known));
        }
        if (isChanged) {
            changes++;
            state = state.with(members);
        }
        return state;
    }

    /// How often the epoch or the state of a node has changed.
    long changes() {
        return changes;
    }

    /// Whether this is news of the node.
    private boolean note(Peer peer, boolean isReachable) {
        long start = isReachable ? 1 : ClusterState.SILENT;
        ClusterState.Member old = members.get(peer.node());
        // This runs for each node in each step, where creating and comparing a record took a fifth of a run's time.
        if (old != null
                && old.incarnation() == peer.incarnation()
                && old.start() == start
                && old.isReachable() == isReachable) {
            return false;
        }
        members.put(peer.node(), new ClusterState.Member(peer.incarnation(), start, isReachable));
        return true;
    }

    private boolean canCountOn(Known known) {
        return known.report != null && known.report.answers() && world.nanos() - known.heardNanos < UNREACHABLE_NANOS;
    }
}
