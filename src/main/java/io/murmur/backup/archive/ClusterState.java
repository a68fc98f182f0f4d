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
/// @param origin stored only with feeds
public record ClusterState(
        Instant startedAt,
        List<Namespace> namespaces,
        List<String> users,
        List<String> scripts,
        Map<String, Long> fencingTokens,
        List<Value> libraries,
        List<FeedPosition> feeds,
        Origin origin) {

    /// How a backup was made.
    ///
    /// @param finishedMillis the time at which its last key had been read, or 0 if that is not known
    /// @param isByFollower whether `backup follow` has made it, and not an operator or a schedule
    public record Origin(long finishedMillis, boolean isByFollower) {
        static final Origin UNKNOWN = new Origin(0, false);
    }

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
        this(startedAt, namespaces, users, scripts, fencingTokens, List.of(), List.of(), Origin.UNKNOWN);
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
        return new ClusterState(startedAt, namespaces, users, scripts, fencingTokens, sources, feeds, origin);
    }

    public ClusterState withFeeds(List<FeedPosition> positions, Origin newOrigin) {
        return new ClusterState(startedAt, namespaces, users, scripts, fencingTokens, libraries, positions, newOrigin);
    }

    /// Returns where the feed of a namespace was cut. The list is empty if it had no feed.
    public List<FeedPosition> cutOf(String namespace) {
        return feeds.stream().filter(feed -> feed.namespace().equals(namespace)).toList();
    }

    /// Returns the time after which no write can be in the backup, as far as that is known.
    public long endMillis() {
        return feeds.stream()
                .mapToLong(FeedPosition::millis)
                .reduce(Math.max(startedAt.toEpochMilli(), origin.finishedMillis()), Math::max);
    }

    public List<String> namespaceNames() {
        return namespaces.stream().map(Namespace::name).toList();
    }

    /// Returns the names of the namespaces that were left out of the backup.
    public List<String> skippedNamespaces() {
        return namespaces.stream()
                .filter(Namespace::isSkipped)
                .map(Namespace::name)
                .toList();
    }
}
