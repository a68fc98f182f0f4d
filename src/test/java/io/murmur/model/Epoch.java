package io.murmur.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// What one epoch of the partition map says of a partition with three replicas among four nodes. Sets of nodes are
/// bits.
///
/// @param from the replicas before a move
/// @param to those after it; the same while nothing moves
record Epoch(Stage stage, int from, int to) {

    static final int NODES = 4;
    static final int REPLICAS = 3;
    /// Nodes 0, 1 and 2.
    static final List<Epoch> FIRST = List.of(settled(0b0111));

    enum Stage {
        SETTLED,
        /// The new replica is being filled. A quorum is one of both lists.
        MOVING,
        /// The old replica lets others fetch. A quorum is one of the new list.
        LEAVING
    }

    private static Epoch settled(int replicas) {
        return new Epoch(Stage.SETTLED, replicas, replicas);
    }

    /// Adds the epochs in which the node without a replica takes the place of `leaving`.
    static List<Epoch> move(List<Epoch> before, int leaving) {
        Epoch moving = before.getLast().without(leaving);
        return with(before, moving, new Epoch(Stage.LEAVING, moving.from, moving.to), settled(moving.to));
    }

    /// Adds those of a move that is given up.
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

    /// The nodes that are asked.
    int members() {
        return stage == Stage.MOVING ? from | to : to;
    }

    int joining() {
        return Integer.numberOfTrailingZeros(to & ~from);
    }

    /// Whether `nodes` are enough for what needs `count` replicas.
    ///
    /// @param needsBoth if false, the old list alone counts during a move
    boolean isQuorum(int nodes, int count, boolean needsBoth) {
        boolean ofOld = Integer.bitCount(nodes & from) >= count;
        boolean ofNew = Integer.bitCount(nodes & to) >= count;
        return stage == Stage.MOVING ? ofOld && (ofNew || !needsBoth) : ofNew;
    }
}
