package io.murmur.load.cost;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// A workload whose cost is measured at two sizes. Each run starts with an empty store.
enum Item {
    HASH(1_000_000),
    SET(1_000_000),
    ZSET(1_000_000),
    RANGE(500_000),
    STRING(8 << 20),
    BITMAP(64 << 20),
    ARGUMENTS(250_000),
    INFO(200_000),
    EXPIRY(200_000),
    DATABASES(500_000);

    static final String NAMES = "hash, set, zset, range, string, bitmap, arguments, info, expiry, databases";

    private final int size;

    /// @param size the larger size: the bytes of a string or bitmap, or the number of elements, keys or arguments
    Item(int size) {
        this.size = size;
    }

    /// Returns the items with these names, or all items if the list is empty.
    ///
    /// @throws IllegalArgumentException if a name is unknown
    static List<Item> named(List<String> names) {
        List<String> known = Arrays.stream(values()).map(Item::shownName).toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("no item '" + name + "': there are " + NAMES);
            }
        }
        return Arrays.stream(values())
                .filter(item -> names.isEmpty() || names.contains(item.shownName()))
                .toList();
    }

    String shownName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the smaller size, which is a tenth of the larger one.
    int smallSize(double scale) {
        return (int) (size * scale / 10);
    }

    void run(Trial trial) throws IOException, InterruptedException {
        switch (this) {
            case HASH -> CollectionItems.hash(trial);
            case SET -> CollectionItems.set(trial);
            case ZSET -> CollectionItems.sortedSet(trial);
            case RANGE -> CollectionItems.range(trial);
            case STRING -> StringItems.string(trial);
            case BITMAP -> StringItems.bitmap(trial);
            case ARGUMENTS -> CollectionItems.arguments(trial);
            case INFO -> KeyItems.info(trial);
            case EXPIRY -> KeyItems.expiry(trial);
            case DATABASES -> KeyItems.databases(trial);
        }
    }
}
