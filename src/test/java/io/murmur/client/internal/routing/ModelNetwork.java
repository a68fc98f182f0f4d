package io.murmur.client.internal.routing;

import java.util.List;

/// The one-way delays between the sites of a simulation. The sites are points in a plane, so the links are unequal
/// and no detour is shorter than a direct link. In some runs, all sites are in one data centre.
final class ModelNetwork {

    static final int SITES = 5;

    private final int[] x = new int[SITES];
    private final int[] y = new int[SITES];

    ModelNetwork(Timeline time) {
        int extent = time.oneOf(List.of(1, 15, 50));
        for (int site = 0; site < SITES; site++) {
            x[site] = time.random.nextInt(extent);
            y[site] = time.random.nextInt(extent);
        }
    }

    int delayMillis(int from, int to) {
        return Math.abs(x[from] - x[to]) + Math.abs(y[from] - y[to]);
    }

    int roundTripMillis(int from, int to) {
        return 2 * delayMillis(from, to);
    }
}
