package io.murmur.cluster.namespace;

import io.murmur.capacity.Capacities;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Room;
import io.murmur.capacity.SizeFigures;
import io.murmur.capacity.SizeFigures.Counters;
import io.murmur.capacity.SizeLimit;
import io.murmur.capacity.Usage;
import io.murmur.capacity.WhenFull;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Capacities whose sizes a test sets. They count lookups. Thread-safe.
public final class FakeCapacities implements Capacities {

    private static final long MIB = 1 << 20;

    /// The settings of [#example].
    public static final Namespaces EXAMPLE_SETTINGS = withDatabaseLimit(
            new Namespaces(
                    TestNamespace.active("default", 2, 2),
                    List.of(
                            TestNamespace.passive("cache", 1).withLimit(new SizeLimit(100 * MIB, WhenFull.EVICT)),
                            Namespace.raft("jobs", 2, true).withLimit(new SizeLimit(10 * MIB, WhenFull.AUTO)),
                            Namespace.raft("uploads", 2, true).withLimit(new SizeLimit(200 * MIB, WhenFull.REFUSE)))),
            3,
            new SizeLimit(50 * MIB, WhenFull.EVICT));

    private record Part(String namespace, int database) {}

    private final Map<Part, SizeFigures> figures = new ConcurrentHashMap<>();
    private final Map<Part, Room> rooms = new ConcurrentHashMap<>();

    /// Returns the sizes of a cluster in which `cache` evicts, `jobs` refuses, and `uploads` is nearly full.
    public static FakeCapacities example() {
        FakeCapacities capacities = new FakeCapacities();
        capacities.set("default", 0, new Usage(1_200, 3 * MIB), Counters.NONE, Room.FREE);
        capacities.set("default", 3, new Usage(800, 49 * MIB), new Counters(7, 0, 1, 3), Room.FREE);
        capacities.set(
                "cache", 0, new Usage(70_000, 101 * MIB), new Counters(5_000, 0, 900, 100), Room.EVICTION_BEHIND);
        capacities.set("jobs", 0, new Usage(40, 10 * MIB), new Counters(0, 4, 0, 0), Room.HEADROOM);
        capacities.set("uploads", 0, new Usage(170, 170 * MIB), Counters.NONE, Room.FREE);
        return capacities;
    }

    public static SizeSummary exampleSummary() {
        return SizeSummary.of(EXAMPLE_SETTINGS, example());
    }

    /// Returns the settings with a limit for one database only.
    public static Namespaces withDatabaseLimit(Namespaces settings, int database, SizeLimit limit) {
        List<SizeLimit> limits = new ArrayList<>(Collections.nCopies(Key.DATABASES, SizeLimit.NONE));
        limits.set(database, limit);
        return settings.withDatabaseLimits(limits);
    }

    /// Sets the figures of a namespace in a database. One other node has counted as much as this one.
    public void set(String namespace, int database, Usage usage, Counters own, Room room) {
        Part part = new Part(namespace, database);
        figures.put(part, new SizeFigures(namespace, database, usage, own, own.plus(own)));
        rooms.put(part, room);
    }

    @Override
    public NamespaceCapacity of(String namespace) {
        return new NamespaceCapacity() {
            @Override
            public Room room(int database) {
                return rooms.getOrDefault(new Part(namespace, database), Room.FREE);
            }

            @Override
            public void recordLookups(int database, int hits, int misses) {
                Counters added = new Counters(0, 0, hits, misses);
                figures.merge(
                        new Part(namespace, database),
                        new SizeFigures(namespace, database, Usage.NONE, added, added),
                        (old, _) -> new SizeFigures(
                                namespace,
                                database,
                                old.usage(),
                                old.own().plus(added),
                                old.cluster().plus(added)));
            }
        };
    }

    @Override
    public List<SizeFigures> figures() {
        return List.copyOf(figures.values());
    }
}
