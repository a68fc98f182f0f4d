package io.murmur.shard.peers;

import io.murmur.capacity.Room;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.shard.context.ShardLinks;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Tracks the state of this node's disk and of the other nodes' disks. Used only on the shard's thread.
///
/// A node whose disk is not fine announces its state repeatedly in a one-byte frame. Frames with messages are always
/// longer. The other nodes can then elect a new leader at once, and can tell their clients why a write is rejected.
/// No guarantee depends on these frames.
public final class DiskStates {

    /// The state of a node's disk, from the best to the worst.
    public enum State {
        FINE('f'),
        /// Only the reserve is left. The node's replicas take part, but accept only writes that remove data or
        /// drain a queue.
        NEARLY_FULL('n'),

        /// Like [#NEARLY_FULL], but no write may add data. Nodes without size limits do not know this state.
        RESERVE_LOW('l'),
        /// The node's replicas are paused until there is free space.
        FULL('u'),
        /// The node's replicas have stopped because of corrupt rows.
        DAMAGED('d');

        private final byte code;

        State(char code) {
            this.code = (byte) code;
        }

        /// Returns whether the node's replicas handle messages in this state.
        public boolean takesPart() {
            return this == FINE || this == NEARLY_FULL || this == RESERVE_LOW;
        }
    }

    /// How long an announcement is valid. A node that stops announcing counts as fine, because it may have been
    /// restarted.
    private static final int VALID_MILLIS = 1_000;

    private record Announcement(State state, long validUntilNanos) {}

    private final NodeId self;
    private final ShardLinks links;
    private final Supplier<Set<NodeId>> nodes;
    private final Map<NodeId, Announcement> announcements = new TreeMap<>();
    private State localState = State.FINE;

    public DiskStates(NodeId self, Supplier<Set<NodeId>> nodes, ShardLinks links) {
        this.self = self;
        this.links = links;
        this.nodes = nodes;
    }

    /// Records the state of this node's disk, and announces it to the other nodes if it is not fine or has just
    /// become fine. Must be called several times a second.
    public void announce(State state, Now now) {
        if (state != State.FINE || localState != State.FINE) {
            nodes.get().stream()
                    .filter(node -> !node.equals(self) && links.isReachable(node))
                    .forEach(node -> links.send(node, new byte[] {state.code}));
        }
        localState = state;
        announcements.values().removeIf(announcement -> now.hasReached(announcement.validUntilNanos()));
    }

    /// Handles the one-byte frame that another node has sent.
    public void receive(NodeId from, byte code, Now now) {
        for (State state : State.values()) {
            if (state.code == code) {
                announcements.put(from, new Announcement(state, now.nanosAfterMillis(VALID_MILLIS)));
            }
        }
    }

    /// Returns whether no disk of any node is known to have a problem.
    public boolean areAllFine() {
        return localState == State.FINE && announcements.isEmpty();
    }

    public State stateOf(NodeId node) {
        if (node.equals(self)) {
            return localState;
        }
        Announcement announcement = announcements.get(node);
        return announcement == null ? State.FINE : announcement.state();
    }

    /// Returns whether a majority of the replicas is reachable, but too few of them have disk space for a write.
    ///
    /// @param usesReserve whether the write may use the reserve
    public boolean lacksDiskSpace(List<NodeId> members, boolean usesReserve) {
        return lacksMajority(members, usesReserve ? State.RESERVE_LOW : State.FINE);
    }

    /// Returns which writes a majority of the replicas has disk space for.
    public Room roomOf(List<NodeId> members) {
        if (!lacksMajority(members, State.FINE)) {
            return Room.FREE;
        }
        return lacksMajority(members, State.NEARLY_FULL) ? Room.NONE : Room.HEADROOM;
    }

    /// Returns whether a majority is reachable, but fewer replicas than that are in the state `worst` or a better one.
    private boolean lacksMajority(List<NodeId> members, State worst) {
        if (areAllFine()) {
            return false;
        }
        List<State> reachableStates = members.stream()
                .filter(links::isReachable)
                .map(this::stateOf)
                .filter(state -> state != State.DAMAGED)
                .toList();
        int majority = Quorums.majorityOf(members.size());
        long replicasWithSpace = reachableStates.stream()
                .filter(state -> state.compareTo(worst) <= 0)
                .count();
        return reachableStates.size() >= majority && replicasWithSpace < majority;
    }
}
