package io.murmur.cluster.ring;

import java.util.ArrayDeque;
import java.util.Arrays;

/// Computes a minimum-cost maximum flow through a network, for [Placement]. Mutable, and used only once.
///
/// It finds the cheapest remaining augmenting path, and then saturates all paths of that cost (the primal-dual
/// method). Placements have few different costs, so a few such rounds are enough.
final class MinCostFlow {

    private static final int NONE = -1;
    private static final int UNREACHED = Integer.MAX_VALUE;

    /// The first edge of each vertex. The edges of a vertex form a linked list, newest first. Edge `e ^ 1` is the
    /// reverse (residual) edge of `e`.
    private final int[] firstEdge;
    private final int[] nextEdge;
    private final int[] target;
    private final int[] residual;
    private final int[] cost;
    private int edgeCount;

    /// The cost of the cheapest path to each vertex. `depth` has the number of edges on that path.
    private final int[] distance;
    private final int[] depth;

    MinCostFlow(int vertices, int edgesMax) {
        this.firstEdge = new int[vertices];
        this.distance = new int[vertices];
        this.depth = new int[vertices];
        this.nextEdge = new int[2 * edgesMax];
        this.target = new int[2 * edgesMax];
        this.residual = new int[2 * edgesMax];
        this.cost = new int[2 * edgesMax];
        Arrays.fill(firstEdge, NONE);
    }

    /// Adds an edge, and returns its number. Among paths of equal cost, those through later edges are used first.
    int addEdge(int from, int to, int capacity, int unitCost) {
        addArc(from, to, capacity, unitCost);
        addArc(to, from, 0, -unitCost);
        return edgeCount - 2;
    }

    private void addArc(int from, int to, int capacity, int unitCost) {
        nextEdge[edgeCount] = firstEdge[from];
        target[edgeCount] = to;
        residual[edgeCount] = capacity;
        cost[edgeCount] = unitCost;
        firstEdge[from] = edgeCount++;
    }

    boolean hasFlow(int edge) {
        // Flow on an edge shows as capacity of its reverse edge.
        return residual[edge ^ 1] > 0;
    }

    /// Sends the maximum flow from `source` to `sink`, and returns its amount.
    int computeMaxFlow(int source, int sink) {
        int flow = 0;
        while (findPaths(source, sink)) {
            int[] nextUntriedEdge = firstEdge.clone();
            while (augment(source, sink, nextUntriedEdge)) {
                flow++;
            }
        }
        return flow;
    }

    /// Finds the cheapest paths from `source`, and returns whether one reaches `sink`. Uses Bellman-Ford, because
    /// reverse edges have negative costs.
    private boolean findPaths(int source, int sink) {
        Arrays.fill(distance, UNREACHED);
        distance[source] = 0;
        boolean[] isQueued = new boolean[distance.length];
        ArrayDeque<Integer> queue = new ArrayDeque<>();
        for (Integer from = source; from != null; from = queue.poll()) {
            isQueued[from] = false;
            for (int edge = firstEdge[from]; edge != NONE; edge = nextEdge[edge]) {
                if (residual[edge] > 0 && relax(from, edge) && !isQueued[target[edge]]) {
                    isQueued[target[edge]] = true;
                    queue.add(target[edge]);
                }
            }
        }
        return distance[sink] != UNREACHED;
    }

    private boolean relax(int from, int edge) {
        int to = target[edge];
        int newDistance = distance[from] + cost[edge];
        boolean isBetter = newDistance < distance[to] || (newDistance == distance[to] && depth[from] + 1 < depth[to]);
        if (isBetter) {
            distance[to] = newDistance;
            depth[to] = depth[from] + 1;
        }
        return isBetter;
    }

    /// Sends one unit from `from` to `sink` along a cheapest path, and returns whether there was one.
    ///
    /// @param nextUntriedEdge for each vertex, the first edge that has not proved useless in this round
    private boolean augment(int from, int sink, int[] nextUntriedEdge) {
        if (from == sink) {
            return true;
        }
        for (; nextUntriedEdge[from] != NONE; nextUntriedEdge[from] = nextEdge[nextUntriedEdge[from]]) {
            int edge = nextUntriedEdge[from];
            int to = target[edge];
            // Requiring a greater depth keeps the search out of cycles whose cost is zero.
            boolean isOnPath =
                    residual[edge] > 0 && distance[to] == distance[from] + cost[edge] && depth[to] == depth[from] + 1;
            if (isOnPath && augment(to, sink, nextUntriedEdge)) {
                residual[edge]--;
                residual[edge ^ 1]++;
                return true;
            }
        }
        return false;
    }
}
