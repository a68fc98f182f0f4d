package io.murmur.server.redis.statistics;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.machine.Key;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/// Counts the commands that this node has refused because their namespace has no leader. Many programs hide such
/// errors, so the log, the metrics, `murmur status` and the dashboard show them. Thread-safe.
///
/// A command is forgotten an hour after its last refusal, or as soon as its last key would no longer be refused.
public final class RefusedCommands {

    /// The number of commands that are counted by name. Further ones share one count for each namespace and remedy.
    static final int COMMANDS_MAX = 200;

    private static final String OTHERS = "other commands";
    private static final long KEPT_NANOS = Duration.ofHours(1).toNanos();

    /// Only the prefix of a key selects its namespace, so the rest of a long key need not stay in memory.
    private static final int KEY_BYTES_MAX = 256;

    private record Subject(String namespace, String command, Remedy remedy) {}

    private record Count(long times, long lastNanos, Key lastKey) {}

    private final NamespaceSource namespaces;
    private final LongSupplier nanos;
    private final Map<Subject, Count> counts = new LinkedHashMap<>();

    /// @param nanos returns the monotonic time
    public RefusedCommands(NamespaceSource namespaces, LongSupplier nanos) {
        this.namespaces = namespaces;
        this.nanos = nanos;
    }

    /// Counts a refusal. It is ignored unless the remedy applies to the namespace of `key`.
    ///
    /// @param command a name from the command table or a fixed text, but never the text of a client
    public synchronized void record(Key key, String command, Remedy remedy) {
        Namespace namespace = namespaces.of(key);
        if (!remedy.isNeededBy(namespace)) {
            return;
        }
        var subject = new Subject(namespace.name(), command, remedy);
        boolean hasRoom = counts.size() < COMMANDS_MAX || counts.containsKey(subject);
        Key shortKey = key.length() <= KEY_BYTES_MAX
                ? key
                : Key.inDatabase(key.database(), Arrays.copyOf(key.name(), KEY_BYTES_MAX));
        counts.merge(
                hasRoom ? subject : new Subject(namespace.name(), OTHERS, remedy),
                new Count(1, nanos.getAsLong(), shortKey),
                (earlier, latest) -> new Count(earlier.times() + 1, latest.lastNanos(), latest.lastKey()));
    }

    /// Returns the refusals that still matter, and forgets the others.
    public synchronized List<RefusedCommand> recent() {
        long nowNanos = nanos.getAsLong();
        counts.entrySet().removeIf(entry -> isOutdated(entry.getKey(), entry.getValue(), nowNanos));
        return counts.entrySet().stream()
                .map(entry -> new RefusedCommand(
                        entry.getKey().namespace(),
                        entry.getKey().command(),
                        entry.getKey().remedy(),
                        entry.getValue().times(),
                        Duration.ofNanos(nowNanos - entry.getValue().lastNanos())
                                .toMillis()))
                .toList();
    }

    private boolean isOutdated(Subject subject, Count count, long nowNanos) {
        Namespace namespace = namespaces.of(count.lastKey());
        return nowNanos - count.lastNanos() >= KEPT_NANOS
                || !namespace.name().equals(subject.namespace())
                || !subject.remedy().isNeededBy(namespace);
    }
}
