package io.murmur.load.transfers;

import io.murmur.load.bench.Scenario;
import io.murmur.load.codec.KeySpace;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/// The keys that one operation changes. In a transfer, the accounts at even positions pay one unit, and the others
/// receive one. A write of a single key is a plain SET or put.
enum Shape {
    TWO("two accounts", 2, 200),
    EIGHT("eight accounts", 8, 200),
    /// Every transfer pays into account 0.
    HOT("one hot account", 2, 100),
    WRITES("writes to existing keys", 1, 200),
    /// The first write of a `paxos` key takes two rounds.
    NEW_KEYS("writes to new keys", 1, 200),
    ONE_KEY("writes to one key", 1, 100);

    private static final int VALUE_BYTES = 100;

    /// The size of the key space for new keys. It is so large that random draws practically never repeat.
    private static final long ALL_KEYS = 1_000_000_000_000L;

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

    boolean isTransfer() {
        return size > 1;
    }

    /// Returns the keys and values for plain writes.
    KeySpace space(int existing) {
        return new KeySpace(this == NEW_KEYS ? ALL_KEYS : this == ONE_KEY ? 1 : existing, VALUE_BYTES);
    }

    /// Returns whether the rate of this load must reach a multiple of etcd's rate.
    boolean isJudged() {
        return this == TWO || this == WRITES;
    }

    /// Returns the name on the command line.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Draws the distinct accounts of one transfer.
    int[] draw(int accounts) {
        RandomGenerator random = ThreadLocalRandom.current();
        if (this == HOT) {
            return new int[] {random.nextInt(1, accounts), 0};
        }
        return random.ints(0, accounts).distinct().limit(size).toArray();
    }

    /// Returns the amount that the account at this position gains.
    static int gainAt(int position) {
        return position % 2 == 0 ? -1 : 1;
    }
}
