package io.murmur.cluster.ring;

import java.util.ArrayDeque;
import java.util.Arrays;

/// The greatest flow through a network that costs least. Mutable, for one use.
///
/// It finds the cheapest way that is left, then fills all ways of that cost (the primal-dual method). Placements have
/// few different costs, so a few such rounds are enough.
final class CheapestFlow {

    private static final int NONE = -1;
    private static final int FAR = Integer.MAX_VALUE;

    /// The edges of a vertex are a linked list, the latest first. Edge `e ^ 1` takes back what flows through `e`.
    private final int[] firstEdge;
    private final int[] nextEdge;
    private final int[] target;
    private final int[] room;
    private final int[] cost;
    private int edges;

    /// Of the cheapest way to each vertex: its cost, and the number of its edges.
    private final int[] distance;
    private final int[] depth;

    CheapestFlow(int vertices, int edgesMax) {
        this.firstEdge = new int[vertices];
        this.distance = new int[vertices];
        this.depth = new int[vertices];
        this.nextEdge = new int[2 * edgesMax];
        this.target = new int[2 * edgesMax];
        this.room = new int[2 * edgesMax];
        this.cost = new int[2 * edgesMax];
        Arrays.fill(firstEdge, NONE);
    }

    /// Adds an edge, and returns its number. Among ways of one cost, those through later edges are taken first.
    int add(int from, int to, int capacity, int costOfUnit) {
        link(from, to, capacity, costOfUnit);
        link(to, from, 0, -costOfUnit);
        return edges - 2;
    }

    private void link(int from, int to, int capacity, int costOfUnit) {
        nextEdge[edges] = firstEdge[from];
        target[edges] = to;
        room[edges] = capacity;
        cost[edges] = costOfUnit;
        firstEdge[from] = edges++;
    }

    boolean carries(int edge) {
        return room[edge ^ 1] > 0;
    }

    /// Lets as much flow as can, and returns how much that is.
    int fill(int source, int sink) {
        int flow = 0;
        while (findWays(source, sink)) {
            int[] untried = firstEdge.clone();
            while (sendOne(source, sink, untried)) {
                flow++;
            }
        }
        return flow;
    }

    /// Bellman and Ford's search, since edges that take flow back have negative costs.
    private boolean findWays(int source, int sink) {
        Arrays.fill(distance, FAR);
        distance[source] = 0;
        boolean[] isQueued = new boolean[distance.length];
        ArrayDeque<Integer> queue = new ArrayDeque<>();
        for (Integer from = source; from != null; from = queue.poll()) {
            isQueued[from] = false;
            for (int edge = firstEdge[from]; edge != NONE; edge = nextEdge[edge]) {
                if (room[edge] > 0 && improves(from, edge) && !isQueued[target[edge]]) {
                    isQueued[target[edge]] = true;
                    queue.add(target[edge]);
                }
            }
        }
        return distance[sink] != FAR;
    }

    private boolean improves(int from, int edge) {
        int to = target[edge];
        int through = distance[from] + cost[edge];
        boolean isBetter = through < distance[to] || (through == distance[to] && depth[from] + 1 < depth[to]);
        if (isBetter) {
            distance[to] = through;
            depth[to] = depth[from] + 1;
        }
        return isBetter;
    }

    private boolean sendOne(int from, int sink, int[] untried) {
        if (from == sink) {
            return true;
        }
        for (; untried[from] != NONE; untried[from] = nextEdge[untried[from]]) {
            int edge = untried[from];
            int to = target[edge];
            boolean isOnWay =
                    room[edge] > 0 && distance[to] == distance[from] + cost[edge] && depth[to] == depth[from] + 1;
            if (isOnWay && sendOne(to, sink, untried)) {
                room[edge]--;
                room[edge ^ 1]++;
                return true;
            }
        }
        return false;
    }
}
