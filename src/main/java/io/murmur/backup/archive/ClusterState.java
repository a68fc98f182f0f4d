package io.murmur.backup.archive;

import io.murmur.machine.Value;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The data that a backup holds besides keys and fences. It is stored in the [Manifest].
///
/// @param startedAt the time at which the backup started
/// @param users one line for each user, in the format of `ACL LIST`
/// @param scripts the sources of Lua scripts, with one character for each byte (ISO 8859-1)
/// @param fencingTokens the highest token that each namespace has issued, by namespace name
/// @param libraries the sources of the libraries of functions
/// @param feeds a position for each stream of the namespaces that have a change feed
public record ClusterState(
        Instant startedAt,
        List<Namespace> namespaces,
        List<String> users,
        List<String> scripts,
        Map<String, Long> fencingTokens,
        List<Value> libraries,
        List<FeedPosition> feeds) {

    /// A namespace of the cluster that was backed up.
    ///
    /// @param planArguments the arguments of `bin/murmur plan namespace` that create the namespace
    /// @param isSkipped whether the user has left the keys and fences of the namespace out of the backup
    public record Namespace(String name, String protocol, List<String> planArguments, boolean isSkipped) {

        public Namespace(String name, String protocol, List<String> planArguments) {
            this(name, protocol, planArguments, false);
        }

        public Namespace {
            planArguments = List.copyOf(planArguments);
        }
    }

    /// Creates a state without libraries.
    public ClusterState(
            Instant startedAt,
            List<Namespace> namespaces,
            List<String> users,
            List<String> scripts,
            Map<String, Long> fencingTokens) {
        this(startedAt, namespaces, users, scripts, fencingTokens, List.of(), List.of());
    }

    public ClusterState {
        libraries = List.copyOf(libraries);
        feeds = List.copyOf(feeds);
        namespaces = List.copyOf(namespaces);
        users = List.copyOf(users);
        scripts = List.copyOf(scripts);
        fencingTokens = Collections.unmodifiableMap(new TreeMap<>(fencingTokens));
    }

    public ClusterState withLibraries(List<Value> sources) {
        return new ClusterState(startedAt, namespaces, users, scripts, fencingTokens, sources, feeds);
    }

    public ClusterState withFeeds(List<FeedPosition> positions) {
        return new ClusterState(startedAt, namespaces, users, scripts, fencingTokens, libraries, positions);
    }

    public ClusterState withTokens(Map<String, Long> tokens) {
        return new ClusterState(startedAt, namespaces, users, scripts, tokens, libraries, feeds);
    }

    /// Returns the time at which the first stream of a feed was cut, or [Long#MAX_VALUE] if there is no feed.
    public long firstCutMillis() {
        return feeds.stream().mapToLong(FeedPosition::millis).min().orElse(Long.MAX_VALUE);
    }

    /// Returns the earliest moment that this backup and its feeds can restore, or [Long#MAX_VALUE] if there is no feed.
    public long lastCutMillis() {
        return feeds.stream().mapToLong(FeedPosition::millis).max().orElse(Long.MAX_VALUE);
    }

    /// Returns the names of the namespaces that were left out of the backup.
    public List<String> skippedNamespaces() {
        return namespaces.stream()
                .filter(Namespace::isSkipped)
                .map(Namespace::name)
                .toList();
    }
}
