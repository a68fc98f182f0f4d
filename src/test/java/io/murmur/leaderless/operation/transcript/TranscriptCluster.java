package io.murmur.leaderless.operation.transcript;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// A few nodes and the messages between them, which are delivered when the transcript says so. There is one
/// partition, owned by all nodes except `d` to `f`.
final class TranscriptCluster {

    private record QueuedMessage(NodeId from, NodeId to, Message message) {}

    private final TreeMap<NodeId, TranscriptNode> nodes = new TreeMap<>();
    private final List<NodeId> replicas = new ArrayList<>();
    /// The wall time on all nodes when a transcript begins.
    static final long WALL = 1_700_000_000_000L;

    private final List<QueuedMessage> underWay = new ArrayList<>();
    private final List<String> said = new ArrayList<>();
    private final Namespaces namespaces;
    private final boolean inTurn;
    private long millis;

    /// @param inTurn whether writes whose replies depend on their order go to the first replica. If false, each
    ///     node acts as the first replica, as if the others were unreachable.
    TranscriptCluster(List<NodeId> ids, int writeQuorum, int readQuorum, boolean inTurn) {
        this.inTurn = inTurn;
        this.namespaces = new Namespaces(TestNamespace.active("default", writeQuorum, readQuorum), List.of());
        ids.stream().filter(id -> id.bits() < 0xD).forEach(replicas::add);
        ids.forEach(id -> nodes.put(id, new TranscriptNode(this, id)));
        nodes.values().forEach(node -> node.start(true));
    }

    Namespaces namespaces() {
        return namespaces;
    }

    List<NodeId> replicas() {
        return replicas;
    }

    boolean isInTurn() {
        return inTurn;
    }

    TranscriptNode node(NodeId id) {
        TranscriptNode node = nodes.get(id);
        if (node == null) {
            throw new IllegalArgumentException("there is no node " + TranscriptText.node(id));
        }
        return node;
    }

    /// Returns whether the node exists and is running.
    boolean isAlive(NodeId id) {
        TranscriptNode node = nodes.get(id);
        return node != null && node.isAlive();
    }

    TranscriptNode living(NodeId id) {
        if (!node(id).isAlive()) {
            throw new IllegalArgumentException("node " + TranscriptText.node(id) + " is down");
        }
        return node(id);
    }

    long millis() {
        return millis;
    }

    void send(NodeId from, NodeId to, Message message) {
        underWay.add(new QueuedMessage(from, to, message));
        say(TranscriptText.node(from) + ">" + TranscriptText.node(to) + " " + TranscriptText.message(message));
    }

    void say(String what) {
        said.add(what);
    }

    /// Returns the lines that were printed since the last call.
    List<String> said() {
        List<String> lines = List.copyOf(said);
        said.clear();
        return lines;
    }

    /// Delivers the oldest message from one node to another.
    void deliver(NodeId from, NodeId to) {
        deliver(take(from, to));
    }

    private void deliver(QueuedMessage letter) {
        if (node(letter.to()).isAlive()) {
            node(letter.to()).receive(letter.from(), letter.message());
        } else {
            say(TranscriptText.node(letter.to()) + " is down");
        }
    }

    /// Drops the oldest message from one node to another.
    void drop(NodeId from, NodeId to) {
        take(from, to);
    }

    /// Delivers the oldest message, and keeps a duplicate for later delivery.
    void repeat(NodeId from, NodeId to) {
        QueuedMessage letter = take(from, to);
        underWay.addFirst(letter);
        deliver(letter);
    }

    private QueuedMessage take(NodeId from, NodeId to) {
        for (QueuedMessage letter : underWay) {
            if (letter.from().equals(from) && letter.to().equals(to)) {
                underWay.remove(letter);
                return letter;
            }
        }
        throw new IllegalArgumentException(
                "nothing is under way from " + TranscriptText.node(from) + " to " + TranscriptText.node(to));
    }

    /// Delivers all messages in the order of sending and syncs all disks, until the cluster is idle.
    void settle() {
        boolean moved = true;
        while (moved) {
            moved = false;
            while (!underWay.isEmpty()) {
                deliver(underWay.removeFirst());
                moved = true;
            }
            for (TranscriptNode node : nodes.values()) {
                moved |= node.sync();
            }
        }
    }

    /// Advances time, and lets every node check its deadlines once.
    void waitMillis(long passed) {
        millis += passed;
        nodes.values().forEach(TranscriptNode::tick);
    }
}
