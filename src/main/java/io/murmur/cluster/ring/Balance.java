package io.murmur.cluster.ring;

import java.util.ArrayDeque;
import java.util.Arrays;

/// Balances load between nodes, so that no load exceeds its quota. Uses the cheapest chains of moves (augmenting
/// paths).
final class Balance {

    /// The cost of a move that cannot be made.
    static final int IMPOSSIBLE = -1;

    private Balance() {}

    /// Moves one unit of load from one node to another.
    @FunctionalInterface
    interface Move {
        /// Makes the move, or only determines its cost.
        ///
        /// @param shouldApply whether to make the move
        /// @return the cost, which is 0 or 1, or [#IMPOSSIBLE]
        int attempt(int from, int to, boolean shouldApply);
    }

    /// Moves units until no load is above its quota, or until no chain of moves can reduce such a load.
    static void rebalance(int[] load, int[] quota, Move move) {
        boolean moved = true;
        while (moved) {
            moved = false;
            for (int node = 0; node < load.length && !moved; node++) {
                moved = load[node] > quota[node] && shiftOneUnit(node, load, quota, move);
            }
        }
    }

    /// Moves one unit away from the node `overloaded`, along the cheapest chain to a node below its quota. Uses a
    /// breadth-first search that follows free moves first.
    private static boolean shiftOneUnit(int overloaded, int[] load, int[] quota, Move move) {
        int[] predecessor = new int[load.length];
        Arrays.fill(predecessor, -1);
        int[] cost = new int[load.length];
        Arrays.fill(cost, Integer.MAX_VALUE);
        boolean[] settled = new boolean[load.length];
        ArrayDeque<Integer> frontier = new ArrayDeque<>();
        frontier.add(overloaded);
        cost[overloaded] = 0;
        while (!frontier.isEmpty()) {
            int node = frontier.removeFirst();
            if (load[node] < quota[node]) {
                applyChain(node, overloaded, predecessor, move);
                load[overloaded]--;
                load[node]++;
                return true;
            }
            if (!settled[node]) {
                settled[node] = true;
                relaxEdges(node, predecessor, cost, frontier, move);
            }
        }
        return false;
    }

    private static void relaxEdges(int node, int[] predecessor, int[] cost, ArrayDeque<Integer> frontier, Move move) {
        for (int next = 0; next < predecessor.length; next++) {
            int stepCost = next == node ? IMPOSSIBLE : move.attempt(node, next, false);
            if (stepCost != IMPOSSIBLE && cost[node] + stepCost < cost[next]) {
                cost[next] = cost[node] + stepCost;
                predecessor[next] = node;
                // Free moves go to the front, so that the queue stays sorted by cost (0-1 breadth-first search).
                if (stepCost == 0) {
                    frontier.addFirst(next);
                } else {
                    frontier.addLast(next);
                }
            }
        }
    }

    private static void applyChain(int end, int start, int[] predecessor, Move move) {
        for (int node = end; node != start; node = predecessor[node]) {
            move.attempt(predecessor[node], node, true);
        }
    }
}
