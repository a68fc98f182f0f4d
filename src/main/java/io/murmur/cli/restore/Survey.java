package io.murmur.cli.restore;

import io.murmur.cli.archive.ClusterState;
import io.murmur.cli.command.TextTable;
import io.murmur.cli.load.KeyNames;
import io.murmur.cli.load.TargetCluster;
import io.murmur.cli.load.TargetNamespace;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// What a restore would do with the selected keys.
final class Survey {

    private static final int EXAMPLES = 3;

    private record Route(ClusterState.Namespace from, TargetNamespace to) {}

    /// Counts keys, and remembers the first few.
    private static final class Group {

        private final List<Key> examples = new ArrayList<>();
        private long count;

        void add(Key key) {
            if (count++ < EXAMPLES) {
                examples.add(key);
            }
        }

        String sentence(String rest) {
            String names = examples.stream()
                    .map(key -> KeyNames.printable(key.toString()))
                    .collect(Collectors.joining(", "));
            return count + " keys " + rest + " (" + names + (count > EXAMPLES ? ", ...)" : ")");
        }
    }

    private final TargetCluster cluster;
    private final Map<Route, Long> routes = new LinkedHashMap<>();
    private final Map<String, Group> misfits = new LinkedHashMap<>();
    private final Group withoutSiblings = new Group();
    private long keys;
    private long expired;

    Survey(TargetCluster cluster) {
        this.cluster = cluster;
    }

    /// Returns whether the key would be loaded.
    boolean add(ClusterState.Namespace source, DumpedKey key) {
        keys++;
        TargetNamespace target = cluster.namespaceOf(key.key());
        routes.merge(new Route(source, target), 1L, Long::sum);
        if (key.expiresAt() <= System.currentTimeMillis()) {
            expired++;
            return false;
        }
        String misfit = Misfit.of(key, source.protocol(), target, cluster);
        if (misfit != null) {
            misfits.computeIfAbsent(misfit, _ -> new Group()).add(key.key());
        } else if (!key.siblings().isEmpty() && !target.isLeaderless()) {
            withoutSiblings.add(key.key());
        }
        return misfit == null;
    }

    long keys() {
        return keys;
    }

    long misfits() {
        return misfits.values().stream().mapToLong(group -> group.count).sum();
    }

    /// Whether any selected key comes from this namespace.
    boolean hasKeysOf(ClusterState.Namespace source) {
        return routes.keySet().stream().anyMatch(route -> route.from().equals(source));
    }

    void print(PrintWriter out) {
        TextTable table = new TextTable();
        table.row(List.of("FROM NAMESPACE", "TO NAMESPACE", "KEYS"));
        routes.forEach((route, count) -> table.row(List.of(
                route.from().name() + " (" + route.from().protocol() + ")",
                route.to().name() + " (" + route.to().protocol() + ")",
                count.toString())));
        out.print(table.text());
        if (expired > 0) {
            out.println(expired + " keys have expired since the backup, and are left out.");
        }
        if (withoutSiblings.count > 0) {
            out.println(withoutSiblings.sentence("have siblings, and keep only the value that GET returned") + ".");
        }
        misfits.forEach((reason, group) -> out.println("Does not fit: " + group.sentence(reason) + "."));
    }
}
