package io.murmur.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The state of one partition in one epoch of the partition map. The partition has three replicas among four nodes.
/// Sets of nodes are bit masks.
///
/// @param from the replicas before a move
/// @param to the replicas after the move; the same as `from` while nothing moves
record Epoch(Stage stage, int from, int to) {

    static final int NODES = 4;
    static final int REPLICAS = 3;
    /// The initial plan, with replicas on nodes 0, 1 and 2.
    static final List<Epoch> FIRST = List.of(settled(0b0111));

    enum Stage {
        SETTLED,
        /// The new replica is being filled. An operation needs a quorum of both lists.
        MOVING,
        /// The old replica still lets other nodes fetch its rows. An operation needs a quorum of the new list.
        LEAVING
    }

    private static Epoch settled(int replicas) {
        return new Epoch(Stage.SETTLED, replicas, replicas);
    }

    /// Adds the epochs in which the node without a replica replaces `leaving`.
    static List<Epoch> move(List<Epoch> before, int leaving) {
        Epoch moving = before.getLast().without(leaving);
        return with(before, moving, new Epoch(Stage.LEAVING, moving.from, moving.to), settled(moving.to));
    }

    /// Adds the epochs of a move that is aborted.
    static List<Epoch> abort(List<Epoch> before, int leaving) {
        return with(before, before.getLast().without(leaving), before.getLast());
    }

    private Epoch without(int leaving) {
        return new Epoch(Stage.MOVING, to, ((1 << NODES) - 1) & ~(1 << leaving));
    }

    private static List<Epoch> with(List<Epoch> before, Epoch... more) {
        List<Epoch> all = new ArrayList<>(before);
        all.addAll(List.of(more));
        return List.copyOf(all);
    }

    static boolean has(int nodes, int node) {
        return (nodes >> node & 1) != 0;
    }

    static int[] each(int nodes) {
        return IntStream.range(0, NODES).filter(node -> has(nodes, node)).toArray();
    }

    /// Returns the nodes that receive requests.
    int members() {
        return stage == Stage.MOVING ? from | to : to;
    }

    int joining() {
        return Integer.numberOfTrailingZeros(to & ~from);
    }

    /// Returns whether `nodes` form a quorum for an operation that needs `count` replicas.
    ///
    /// @param needsBoth if false, only the old list counts during a move
    boolean isQuorum(int nodes, int count, boolean needsBoth) {
        boolean ofOld = Integer.bitCount(nodes & from) >= count;
        boolean ofNew = Integer.bitCount(nodes & to) >= count;
        return stage == Stage.MOVING ? ofOld && (ofNew || !needsBoth) : ofNew;
    }
}
