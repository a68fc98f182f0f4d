package io.murmur.backup.changes;

import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.load.KeyNames;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The state that a restore loads, and where each namespace of it comes from.
///
/// @param backup has the name, the users and the functions of the backup that was newest at the moment. Its parts are
///     those of the [#sources], and it has the highest fencing tokens that the feeds know
/// @param sources the selected namespaces that existed then and that the target has
/// @param replay the keys that have changed since their backups, or null for a backup as it is
/// @param flushes with `--before-flush`, the flushes that were found. The last one is undone
/// @param warnings messages for the user
public record RestorePoint(
        Manifest backup,
        long millis,
        SortedMap<String, Source> sources,
        @Nullable ReplayedKeys replay,
        List<Flush> flushes,
        List<String> warnings) {

    /// Where the keys of one namespace come from.
    ///
    /// @param isReplayed whether changes are applied to the backup. If not, `millis` is the start of the backup
    public record Source(Manifest backup, long millis, boolean isReplayed, long changes) {

        static Source of(Manifest backup) {
            return new Source(backup, backup.state().startedAt().toEpochMilli(), false, 0);
        }

        /// Returns a phrase that begins with "as of".
        public String describe(ZoneId zone) {
            return "as of " + Moments.describe(millis, zone) + ", from the backup " + backup.name()
                    + (isReplayed ? " and " + KeyNames.count(changes, "change") : "");
        }
    }

    /// Returns the state of a backup as it is.
    public static RestorePoint of(Manifest backup, List<String> namespaces) {
        SortedMap<String, Source> sources = new TreeMap<>();
        namespaces.stream()
                .filter(namespace -> !backup.state().skippedNamespaces().contains(namespace))
                .forEach(namespace -> sources.put(namespace, Source.of(backup)));
        return new RestorePoint(backup, Source.of(backup).millis, sources, null, List.of(), List.of());
    }

    /// Returns one manifest that has each namespace from the backup of its source.
    static Manifest combine(Manifest main, SortedMap<String, Source> sources, Map<String, Long> feedTokens) {
        Map<String, ClusterState.Namespace> namespaces = new LinkedHashMap<>();
        main.state().namespaces().forEach(namespace -> namespaces.put(namespace.name(), namespace));
        Map<String, Long> tokens = new TreeMap<>(main.state().fencingTokens());
        feedTokens.forEach((namespace, token) -> tokens.merge(namespace, token, Math::max));
        List<Manifest.Part> parts = new ArrayList<>();
        sources.forEach((name, source) -> {
            ClusterState state = source.backup.state();
            state.namespaces().stream()
                    .filter(namespace -> namespace.name().equals(name))
                    .forEach(namespace -> namespaces.put(name, namespace));
            state.fencingTokens().forEach((namespace, token) -> tokens.merge(namespace, token, Math::max));
            source.backup.parts().stream()
                    .filter(part -> part.belongsTo(name) || part.namespace().equals(Manifest.repliesName(name)))
                    .forEach(parts::add);
        });
        ClusterState state = main.state();
        return new Manifest(
                main.name(),
                main.clusterId(),
                main.sequence(),
                new ClusterState(
                        state.startedAt(),
                        List.copyOf(namespaces.values()),
                        state.users(),
                        state.scripts(),
                        tokens,
                        state.libraries(),
                        state.feeds(),
                        state.origin()),
                main.uploadedBytes(),
                parts);
    }
}
