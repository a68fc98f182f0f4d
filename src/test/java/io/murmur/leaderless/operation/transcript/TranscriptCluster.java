package io.murmur.leaderless.operation.transcript;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// A few nodes, and the messages between them, which arrive when the transcript says so. All nodes but those named
/// `d` to `f` own the one partition there is.
final class TranscriptCluster {

    private record QueuedMessage(NodeId from, NodeId to, Message message) {}

    private final TreeMap<NodeId, TranscriptNode> nodes = new TreeMap<>();
    private final List<NodeId> replicas = new ArrayList<>();
    /// What the clocks of all nodes say when a transcript begins.
    static final long WALL = 1_700_000_000_000L;

    private final List<QueuedMessage> underWay = new ArrayList<>();
    private final List<String> said = new ArrayList<>();
    private final Namespaces namespaces;
    private final boolean inTurn;
    private long millis;

    /// @param inTurn whether writes whose answers depend on their order meet at the first replica; if not, each node
    ///     takes itself for the first, as if it could not see the others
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

    /// Whether it is there, and up.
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

    /// What was said since the last call.
    List<String> said() {
        List<String> lines = List.copyOf(said);
        said.clear();
        return lines;
    }

    /// The oldest message from one node to another arrives.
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

    /// It is lost.
    void drop(NodeId from, NodeId to) {
        take(from, to);
    }

    /// It is kept, and arrives once more later.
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

    /// Everything arrives and is synced, in the order it was sent, until nothing happens any more.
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

    /// Time passes; every node looks at its deadlines once.
    void waitMillis(long passed) {
        millis += passed;
        nodes.values().forEach(TranscriptNode::tick);
    }
}
