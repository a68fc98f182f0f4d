package io.murmur.backup.archive;

import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// What a target can restore. `backup list`, `verify`, `follow`, `prune` and `restore` all ask this one model, and
/// none of them interprets the files by itself. Not thread-safe, because it computes its answers on demand.
///
/// - A [ClusterHistory] has the backups of one cluster, so a replacement never mixes with the cluster that was lost.
/// - A [Timeline] has the periods that can be restored for one namespace of that cluster.
/// - A [Route] has the backup and the files that restore one of those periods.
///
/// An inventory comes from a listing, and does not read the data. A command that then finds a damaged file asks again,
/// [#without] that file.
public final class Inventory {

    private final TargetListing listing;
    private final Safeguards safeguards;
    private final Map<String, DamagedFile> damage;
    private final List<ClusterHistory> clusters = new ArrayList<>();

    Inventory(TargetListing listing, Safeguards safeguards) {
        this(
                listing,
                safeguards,
                merged(listing.notedDamage(), listing.visibleDamage().values()));
    }

    private Inventory(TargetListing listing, Safeguards safeguards, Map<String, DamagedFile> damage) {
        this.listing = listing;
        this.safeguards = safeguards;
        this.damage = damage;
        SortedSet<String> ids = new TreeSet<>(listing.segments().keySet());
        ids.addAll(listing.followed().keySet());
        listing.backups().forEach(backup -> ids.add(backup.clusterId()));
        ids.forEach(id -> clusters.add(cluster(id)));
        clusters.sort(Comparator.comparing(cluster ->
                cluster.backups().isEmpty() ? "" : cluster.backups().getFirst().name()));
    }

    private static Map<String, DamagedFile> merged(Map<String, DamagedFile> known, Collection<DamagedFile> more) {
        Map<String, DamagedFile> all = new TreeMap<>(known);
        more.forEach(file -> all.put(file.name(), file));
        return all;
    }

    /// Returns what can be restored if these files are damaged too.
    public Inventory without(Collection<DamagedFile> files) {
        return new Inventory(listing, safeguards, merged(damage, files));
    }

    /// Returns an inventory that disregards what earlier commands have noted, for a check that reads all files itself.
    public Inventory withoutNotedDamage() {
        return new Inventory(listing, safeguards, listing.visibleDamage());
    }

    /// Returns the backups whose manifests can be read, oldest first.
    public List<Manifest> backups() {
        return listing.backups();
    }

    /// Returns the problems of the other manifests, by the name of their backup.
    public SortedMap<String, DamagedFile> unreadableBackups() {
        return listing.unreadable();
    }

    /// Returns the names of all backups, oldest first.
    public List<String> backupNames() {
        SortedSet<String> names = new TreeSet<>(listing.unreadable().keySet());
        backups().forEach(backup -> names.add(backup.name()));
        return List.copyOf(names);
    }

    /// Returns the clusters of which the target has any file, in the order of their first backups.
    public List<ClusterHistory> clusters() {
        return clusters;
    }

    /// Returns the history of a cluster. It is empty if the target has no file of that cluster.
    public ClusterHistory cluster(String id) {
        return clusters.stream()
                .filter(cluster -> cluster.id().equals(id))
                .findAny()
                .orElseGet(() -> new ClusterHistory(id, listing, damage, safeguards));
    }

    /// Returns the files that are known to be damaged, except for manifests that cannot be read.
    public Collection<DamagedFile> damage() {
        return damage.values();
    }
}
