package io.murmur.backup.migrate;

import io.murmur.backup.fit.Findings;
import io.murmur.backup.fit.Fit;
import io.murmur.backup.fit.FitReport;
import io.murmur.backup.load.LibraryLoader;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetSession;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.RdbEntry;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The first pass of an import. Without writing, it checks whether each key of the source *fits*, which means that
/// the cluster can store it, and counts what the import would do. Not thread-safe.
final class Survey {

    private static final int LOOKUP_BATCH_KEYS = 1_000;

    /// The result of the survey.
    ///
    /// @param fitting the number of keys that fit, by namespace
    /// @param expired the number of keys whose expiry time has passed
    /// @param unfit the data that the cluster cannot store
    /// @param different the data that can be imported, but will not work as it did in Redis
    /// @param existing the fitting keys that the cluster already has, and the libraries that it has with other code
    /// @param libraries the names of the libraries of functions that fit
    record Report(
            SortedMap<String, Long> fitting,
            long expired,
            List<Findings.Finding> unfit,
            List<Findings.Finding> different,
            List<Findings.Finding> existing,
            List<String> libraries) {

        long fittingKeys() {
            return fitting.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private final TargetCluster cluster;
    private final TargetSession session;
    private final FitReport fitReport;
    private final BitSet nonEmptyDatabases = new BitSet();
    private final Map<String, Long> fitting = new TreeMap<>();
    private final Findings existing = new Findings();
    private final List<Key> pendingLookups = new ArrayList<>();
    private final Set<Value> librarySources = new LinkedHashSet<>();
    private long entryCount;

    Survey(TargetCluster cluster, TargetSession session, FitReport fitReport)
            throws CommandFailed, InterruptedException {
        this.cluster = cluster;
        this.session = session;
        this.fitReport = fitReport;
        for (int database = 0; database < cluster.databases(); database++) {
            // RANDOMKEY replies with nil only if the database is empty.
            nonEmptyDatabases.set(database, !(session.send(database, "RANDOMKEY") instanceof Reply.Null));
        }
    }

    /// Returns whether the cluster had no keys when this survey was created.
    boolean isTargetEmpty() {
        return nonEmptyDatabases.isEmpty();
    }

    void add(RdbEntry entry) throws CommandFailed, InterruptedException {
        entryCount++;
        switch (entry) {
            case RdbEntry.Foreign(var name, var reason) -> fitReport.addUnfit(reason, name);
            case RdbEntry.ModuleRecord(var module) ->
                fitReport.addDifferent(
                        "a module whose settings and search indexes, if it has any, are left out", module);
            case RdbEntry.Library(var source) -> librarySources.add(source);
            case RdbEntry.Stored(var key) -> add(key);
        }
    }

    private void add(DumpedKey key) throws CommandFailed, InterruptedException {
        if (!fitReport.check(key, Fit.SOURCE_REDIS)) {
            return;
        }
        fitting.merge(cluster.namespaceOf(key.key()).name(), 1L, Long::sum);
        // A key can already exist only in a database that is not empty.
        if (nonEmptyDatabases.get(key.key().database())) {
            pendingLookups.add(key.key());
        }
        if (pendingLookups.size() >= LOOKUP_BATCH_KEYS) {
            lookUpPendingKeys();
        }
    }

    private void lookUpPendingKeys() throws CommandFailed, InterruptedException {
        session.findExisting(pendingLookups)
                .forEach(key -> existing.add("a key that the cluster has already", key.toString()));
        pendingLookups.clear();
    }

    /// Returns the number of entries added so far.
    long entryCount() {
        return entryCount;
    }

    /// Returns the sources of the libraries of functions that were added.
    Set<Value> librarySources() {
        return librarySources;
    }

    Report report(LibraryLoader.Plan libraries) throws CommandFailed, InterruptedException {
        libraries.unfit().forEach(library -> fitReport.addUnfit(library.reason(), library.name()));
        libraries.existing().forEach(library -> existing.add(library.reason(), library.name()));
        lookUpPendingKeys();
        return new Report(
                new TreeMap<>(fitting),
                fitReport.expiredCount(),
                fitReport.unfit().all(),
                fitReport.different().all(),
                existing.all(),
                List.copyOf(libraries.fitting().keySet()));
    }
}
