package io.murmur.shard;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.dialogue.Quorums;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/// What is wrong with the disks of this node and the others. For the thread of the shard.
///
/// A node whose disk is not fine says so again and again, in a frame of one byte; frames with messages are longer.
/// So the others elect at once, and tell their clients why they refuse. No guarantee depends on these frames.
final class DiskStates {

    /// What a disk is good for.
    enum State {
        FINE('f'),
        /// It is down to its reserve. Its replicas take part, but only in writes that remove something.
        NEARLY_FULL('n'),
        /// Its replicas pause until there is room.
        FULL('u'),
        /// Its replicas have stopped.
        DAMAGED('d');

        private final byte code;

        State(char code) {
            this.code = (byte) code;
        }

        boolean takesPart() {
            return this == FINE || this == NEARLY_FULL;
        }
    }

    /// A node that says nothing for so long counts as fine: it may have been restarted.
    private static final int VALID_MILLIS = 1_000;

    private record Heard(State state, long untilNanos) {}

    private final NodeId self;
    private final ShardLinks links;
    private final Supplier<Set<NodeId>> nodes;
    private final Map<NodeId, Heard> heard = new TreeMap<>();
    private State own = State.FINE;

    DiskStates(NodeId self, Supplier<Set<NodeId>> nodes, ShardLinks links) {
        this.self = self;
        this.links = links;
        this.nodes = nodes;
    }

    /// Notes the state of this node's disk and tells the others. Call it several times a second.
    void announce(State state, Now now) {
        if (state != State.FINE || own != State.FINE) {
            nodes.get().stream()
                    .filter(node -> !node.equals(self) && links.isReachable(node))
                    .forEach(node -> links.send(node, new byte[] {state.code}));
        }
        own = state;
        heard.values().removeIf(one -> now.hasReached(one.untilNanos()));
    }

    /// Takes the byte that another node has announced.
    void receive(NodeId from, byte code, Now now) {
        for (State state : State.values()) {
            if (state.code == code) {
                heard.put(from, new Heard(state, now.nanosAfterMillis(VALID_MILLIS)));
            }
        }
    }

    State of(NodeId node) {
        if (node.equals(self)) {
            return own;
        }
        Heard last = heard.get(node);
        return last == null ? State.FINE : last.state();
    }

    /// Whether enough replicas for a write can be reached, but too few of them have room.
    ///
    /// @param usesReserve whether the write may use the reserve
    boolean lacksRoom(List<NodeId> members, boolean usesReserve) {
        if (own == State.FINE && heard.isEmpty()) {
            return false;
        }
        List<State> reached = members.stream()
                .filter(links::isReachable)
                .map(this::of)
                .filter(state -> state != State.DAMAGED)
                .toList();
        int majority = Quorums.majorityOf(members.size());
        long withRoom = reached.stream()
                .filter(state -> usesReserve ? state.takesPart() : state == State.FINE)
                .count();
        return reached.size() >= majority && withRoom < majority;
    }
}
