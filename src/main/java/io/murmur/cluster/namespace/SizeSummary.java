package io.murmur.cluster.namespace;

import io.murmur.capacity.Capacities;
import io.murmur.capacity.Evictable;
import io.murmur.capacity.Room;
import io.murmur.capacity.SizeFigures;
import io.murmur.capacity.SizeFigures.Counters;
import io.murmur.capacity.SizeLimit;
import io.murmur.capacity.Usage;
import io.murmur.capacity.WhenFull;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;

/// The sizes, limits and counters that operators see, added up for each namespace and for each database.
///
/// @param namespaces all namespaces, with the default namespace first
/// @param databases the databases that are in use or have a limit, in the order of their numbers
public record SizeSummary(List<Total> namespaces, List<Total> databases) {

    /// The figures of one namespace in all databases, or of one database in all namespaces.
    ///
    /// @param name the name of the namespace, or the number of the database
    /// @param usage the size in the whole cluster, counted once for all replicas
    /// @param unevictableBytes the bytes in namespaces whose keys the limit never evicts
    /// @param isRefusing whether the limit is reached, and commands that add data get the error `OOM`
    /// @param own the counters of this node
    /// @param cluster the sums of the counters of all reachable nodes
    public record Total(
            String name,
            SizeLimit limit,
            Usage usage,
            long unevictableBytes,
            boolean isRefusing,
            Counters own,
            Counters cluster) {

        /// Returns the setting `when-full`, with the default filled in if there is a limit.
        public WhenFull whenFull() {
            return limit.isSet() && limit.whenFull() == WhenFull.AUTO ? WhenFull.REFUSE : limit.whenFull();
        }
    }

    public SizeSummary {
        namespaces = List.copyOf(namespaces);
        databases = List.copyOf(databases);
    }

    public static SizeSummary of(Namespaces settings, Capacities capacities) {
        List<SizeFigures> figures = capacities.figures();
        List<Total> namespaces = new ArrayList<>();
        for (Namespace namespace : settings.all()) {
            Sum sum = new Sum(capacities);
            for (SizeFigures part : figures) {
                if (part.namespace().equals(namespace.name())) {
                    sum.add(part, namespace.limit().evictableIn(namespace.limit()));
                }
            }
            namespaces.add(sum.total(namespace.name(), namespace.limit()));
        }
        List<Total> databases = new ArrayList<>();
        for (int database = 0; database < Key.DATABASES; database++) {
            SizeLimit limit = settings.limitOfDatabase(database);
            Sum sum = new Sum(capacities);
            for (Namespace namespace : settings.all()) {
                partsOf(figures, namespace, database)
                        .forEach(part -> sum.add(part, limit.evictableIn(namespace.limit())));
            }
            if (sum.hasParts || limit.isSet()) {
                databases.add(sum.total(Integer.toString(database), limit));
            }
        }
        return new SizeSummary(namespaces, databases);
    }

    private static List<SizeFigures> partsOf(List<SizeFigures> figures, Namespace namespace, int database) {
        return figures.stream()
                .filter(part -> part.database() == database && part.namespace().equals(namespace.name()))
                .toList();
    }

    private static final class Sum {

        private final Capacities capacities;
        private Usage usage = Usage.NONE;
        private Counters own = Counters.NONE;
        private Counters cluster = Counters.NONE;
        private long unevictableBytes;
        private boolean hasParts;
        private boolean hasRefusingPart;

        Sum(Capacities capacities) {
            this.capacities = capacities;
        }

        void add(SizeFigures part, Evictable evictable) {
            hasParts = true;
            usage = usage.plus(part.usage());
            own = own.plus(part.own());
            cluster = cluster.plus(part.cluster());
            unevictableBytes += evictable == Evictable.NONE ? part.usage().bytes() : 0;
            Room room = capacities.of(part.namespace()).room(part.database());
            hasRefusingPart |= room == Room.HEADROOM || room == Room.NONE;
        }

        Total total(String name, SizeLimit limit) {
            boolean isReached = limit.isSet() && usage.bytes() >= limit.bytesMax();
            return new Total(name, limit, usage, unevictableBytes, isReached && hasRefusingPart, own, cluster);
        }
    }
}
