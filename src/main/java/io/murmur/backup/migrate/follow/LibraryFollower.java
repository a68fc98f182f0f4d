package io.murmur.backup.migrate.follow;

import io.murmur.backup.fit.Findings;
import io.murmur.backup.load.LibraryLoader;
import io.murmur.backup.migrate.source.SourceServer;
import io.murmur.backup.migrate.source.SourceServers;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Keeps the cluster's libraries of functions equal to those of Redis, and compares them at the end. Not thread-safe.
///
/// A `FUNCTION` command is not replayed. It makes this class read all libraries from Redis again. A replayed
/// `FUNCTION FLUSH` would also delete the libraries that the cluster had before, and each primary of a Redis Cluster
/// has libraries of its own.
public final class LibraryFollower {

    /// The result of [#compare].
    ///
    /// @param equal the number of libraries that have the same code in Redis and in the cluster
    public record Result(long equal, List<Findings.Finding> differences) {}

    private final SourceServers servers;
    private final Destination destination;
    private final LibraryLoader loader;
    private final boolean replaces;
    /// The sources of the cluster's libraries that have come from Redis, by name.
    private final Map<String, Value> imported;
    /// The sources that were reported as left out.
    private final Set<Value> skipped = new HashSet<>();

    /// @param loaded the plan with which the libraries of the snapshot or scan were loaded
    /// @param replaces whether a library of Redis may overwrite one that the cluster had before
    public LibraryFollower(
            SourceServers servers, Destination destination, LibraryLoader.Plan loaded, boolean replaces) {
        this.servers = servers;
        this.destination = destination;
        this.loader = new LibraryLoader(destination.session());
        this.replaces = replaces;
        this.imported = loaded.fitting();
        loaded.unfit().forEach(library -> skipped.add(library.source()));
    }

    /// Copies the current libraries of Redis to the cluster.
    void copy() throws CommandFailed, InterruptedException {
        Map<String, Set<Value>> versions = new TreeMap<>();
        for (SourceServer server : servers.all()) {
            Reply list = server.listLibraries();
            if (list instanceof Reply.Failure failure) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        server + " has changed its functions, but does not list them; allow its user +function|list: "
                                + failure.text());
            }
            addVersions(LibraryLoader.sourcesIn(list), versions);
        }
        versions.values().forEach(sources -> sources.removeAll(skipped));
        for (String name : List.copyOf(imported.keySet())) {
            if (versions.getOrDefault(name, Set.of()).isEmpty()) {
                delete(name);
            }
        }
        // A new version reaches the primaries of a Redis Cluster one by one. The old one stays until they agree.
        List<Value> agreed = versions.values().stream()
                .filter(sources -> sources.size() == 1)
                .flatMap(Set::stream)
                .toList();
        LibraryLoader.Plan plan = loader.plan(agreed, name -> replaces || imported.containsKey(name));
        List<LibraryLoader.Omitted> omitted = new ArrayList<>(plan.unfit());
        omitted.addAll(plan.existing());
        for (LibraryLoader.Omitted library : omitted) {
            destination.skipOrFail(library.name(), library.reason());
            skipped.add(library.source());
            // As for a key, an outdated version must not stay.
            delete(library.name());
        }
        loader.load(plan);
        imported.putAll(plan.fitting());
    }

    private static void addVersions(Map<String, Value> sources, Map<String, Set<Value>> versions) {
        sources.forEach((name, source) ->
                versions.computeIfAbsent(name, _ -> new HashSet<>()).add(source));
    }

    /// Deletes a library, unless the cluster had it from elsewhere.
    private void delete(String name) throws CommandFailed, InterruptedException {
        if (imported.remove(name) != null) {
            loader.delete(name);
        }
    }

    /// Compares the libraries of Redis with those of the cluster. If Redis does not list its libraries, those of its
    /// snapshot are compared. They are still current, because [#copy] would have failed.
    public Result compare() throws CommandFailed, InterruptedException {
        Map<String, Set<Value>> versions = new TreeMap<>();
        for (SourceServer server : servers.all()) {
            Reply list = server.listLibraries();
            addVersions(list instanceof Reply.Failure ? imported : LibraryLoader.sourcesIn(list), versions);
        }
        versions.values().forEach(sources -> sources.removeAll(skipped));
        versions.values().removeIf(Set::isEmpty);
        imported.keySet().forEach(name -> versions.putIfAbsent(name, Set.of()));
        // A cluster of an earlier release cannot list libraries.
        Map<String, Value> stored = versions.isEmpty() ? Map.of() : loader.list();
        Findings differences = new Findings();
        versions.forEach((name, sources) -> {
            Value source = stored.get(name);
            if (sources.isEmpty()) {
                differences.add("a library of functions that is missing in Redis", name);
            } else if (source == null) {
                differences.add("a library of functions that is missing in the cluster", name);
            } else if (!sources.equals(Set.of(source))) {
                differences.add("a library of functions with other code", name);
            }
        });
        return new Result(versions.size() - differences.count(), differences.all());
    }
}
