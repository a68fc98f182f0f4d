package io.murmur.load.transfers;

import io.murmur.load.bench.Scenario;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/// The accounts that a transfer changes. Those at even positions pay one unit, and the others receive one.
enum Shape {
    TWO("two accounts", 2, 200),
    EIGHT("eight accounts", 8, 200),
    /// Every transfer pays into account 0.
    HOT("one hot account", 2, 100);

    private final String title;
    private final int size;
    private final int connections;

    Shape(String title, int size, int connections) {
        this.title = title;
        this.size = size;
        this.connections = connections;
    }

    String title() {
        return title + ", " + connections + " connections";
    }

    Scenario scenario() {
        return new Scenario(0, false, connections, 0);
    }

    /// Draws the distinct accounts of one transfer.
    int[] draw(int accounts) {
        RandomGenerator random = ThreadLocalRandom.current();
        if (this == HOT) {
            return new int[] {random.nextInt(1, accounts), 0};
        }
        return random.ints(0, accounts).distinct().limit(size).toArray();
    }

    /// What the account at this position gains.
    static int gainAt(int position) {
        return position % 2 == 0 ? -1 : 1;
    }
}
