package io.murmur.membership.epochs;

import io.murmur.capacity.Capacities;
import io.murmur.capacity.Evictable;
import io.murmur.capacity.SizeLimit;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.SizeSummary;
import io.murmur.machine.Key;
import io.murmur.server.http.status.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Explains what a drafted change of the rules does to keys under size limits: which keys become evictable, and what
/// happens to data that exceeds a new limit.
final class LimitNotes {

    private LimitNotes() {}

    static List<String> of(Namespaces before, Namespaces after, Capacities capacities) {
        List<String> notes = new ArrayList<>();
        notes.addAll(newlyEvictable(before, after, Evictable.ALL, "all keys"));
        notes.addAll(newlyEvictable(before, after, Evictable.EXPIRING, "the keys with an expiry time"));
        SizeSummary sizes = SizeSummary.of(after, capacities);
        for (SizeSummary.Total total : sizes.namespaces()) {
            Namespace earlier = find(before, total.name());
            if (earlier != null && isNew(total.limit(), earlier.limit())) {
                notes.add(describeSize("the namespace " + total.name(), total));
            }
        }
        for (SizeSummary.Total total : sizes.databases()) {
            if (isNew(total.limit(), before.limitOfDatabase(Integer.parseInt(total.name())))) {
                notes.add(describeSize("database " + total.name(), total));
            }
        }
        return notes;
    }

    private static boolean isNew(SizeLimit limit, SizeLimit earlier) {
        return limit.isSet() && !limit.equals(earlier);
    }

    static @Nullable Namespace find(Namespaces namespaces, String name) {
        return namespaces.all().stream()
                .filter(namespace -> namespace.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /// Returns notes for the keys that are `evictable` after the change, and were better protected before it.
    private static List<String> newlyEvictable(Namespaces before, Namespaces after, Evictable evictable, String keys) {
        Map<List<String>, List<String>> namespacesByDatabases = new LinkedHashMap<>();
        for (Namespace namespace : after.all()) {
            Namespace earlier = find(before, namespace.name());
            List<String> databases = IntStream.range(0, Key.DATABASES)
                    .filter(database -> after.evictable(namespace, database) == evictable)
                    .filter(database -> earlier == null
                            || before.evictable(earlier, database).compareTo(evictable) < 0)
                    .mapToObj(Integer::toString)
                    .toList();
            if (!databases.isEmpty()) {
                namespacesByDatabases
                        .computeIfAbsent(databases, _ -> new ArrayList<>())
                        .add(namespace.name());
            }
        }
        return namespacesByDatabases.entrySet().stream()
                .map(entry -> keys + " of the " + list("namespace", entry.getValue())
                        + (entry.getKey().size() == Key.DATABASES ? "" : " in " + list("database", entry.getKey()))
                        + " become evictable: a full limit deletes the least recently used ones")
                .toList();
    }

    private static String list(String noun, List<String> names) {
        return noun + (names.size() == 1 ? " " : "s ") + String.join(", ", names);
    }

    private static String describeSize(String subject, SizeSummary.Total total) {
        long bytes = total.usage().bytes();
        long bytesMax = total.limit().bytesMax();
        String size =
                subject + " holds about " + Texts.bytes(bytes) + ", and its limit will be " + Texts.bytes(bytesMax);
        long evictedBytes = bytes - Math.max(bytesMax, total.unevictableBytes());
        String eviction = evictedBytes > 0 ? "; the commit evicts up to " + Texts.bytes(evictedBytes) + " at once" : "";
        return size + eviction + (total.unevictableBytes() >= bytesMax ? "; commands that add data will get OOM" : "");
    }
}
