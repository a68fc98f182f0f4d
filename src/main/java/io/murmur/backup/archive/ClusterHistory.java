package io.murmur.backup.archive;

import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The part of an [Inventory] that belongs to one cluster. Not thread-safe.
public final class ClusterHistory {

    private final String id;
    private final TargetListing listing;
    private final Map<String, DamagedFile> damage;
    private final Safeguards safeguards;
    private final List<Manifest> backups;
    private final List<Manifest> intactBackups;
    private final Map<String, Timeline> timelines = new TreeMap<>();

    ClusterHistory(String id, TargetListing listing, Map<String, DamagedFile> damage, Safeguards safeguards) {
        this.id = id;
        this.listing = listing;
        this.damage = damage;
        this.safeguards = safeguards;
        this.backups = listing.backups().stream()
                .filter(backup -> backup.clusterId().equals(id))
                .toList();
        this.intactBackups =
                backups.stream().filter(backup -> damageOf(backup) == null).toList();
    }

    public String id() {
        return id;
    }

    /// Returns the backups whose manifests can be read, oldest first.
    public List<Manifest> backups() {
        return backups;
    }

    /// Returns the backups that have no known damage, oldest first.
    public List<Manifest> intactBackups() {
        return intactBackups;
    }

    /// Returns a damaged file that a backup needs, or null if none is known.
    public @Nullable DamagedFile damageOf(Manifest backup) {
        return damage.isEmpty()
                ? null
                : Stream.concat(Stream.of(Archive.manifestFile(backup.name())), backup.chunkFiles())
                        .map(damage::get)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
    }

    /// Returns whether a backup is damaged, or a later one that may be of this cluster.
    public boolean hasDamagedBackupFrom(Manifest backup) {
        return damageOf(backup) != null
                || !listing.unreadable().tailMap(backup.name()).isEmpty();
    }

    /// Returns whether `backup follow` has made a backup.
    public boolean isByFollower(Manifest backup) {
        return backup.state().origin().isByFollower()
                || chains().stream().anyMatch(chain -> chain.name().equals(backup.name()));
    }

    /// Returns the namespaces that had a change feed at some time.
    public SortedSet<String> namespacesWithFeeds() {
        SortedSet<String> names = new TreeSet<>(followed().keySet());
        backups.forEach(backup -> backup.state().feeds().forEach(feed -> names.add(feed.namespace())));
        return names;
    }

    public Timeline timeline(String namespace) {
        return timelines.computeIfAbsent(namespace, _ -> {
            List<FeedSegment> usable = segmentsOf(namespace).stream()
                    .filter(segment -> !damage.containsKey(segment.file()))
                    .toList();
            return new Timeline(namespace, intactBackups, usable, safeguards);
        });
    }

    /// Returns all files with changes, whether or not they lead anywhere.
    List<FeedSegment> segments() {
        return listing.segments().getOrDefault(id, List.of());
    }

    /// Returns the files with changes of one namespace, including damaged ones.
    List<FeedSegment> segmentsOf(String namespace) {
        String series = listing.feeds().seriesOf(namespace);
        List<FeedSegment> own = new ArrayList<>();
        segments().stream().filter(segment -> segment.series().equals(series)).forEach(own::add);
        chains().forEach(chain -> own.addAll(chain.segmentsOf(namespace, backups)));
        return own;
    }

    private List<Chains.Chain> chains() {
        return listing.chains().getOrDefault(id, List.of());
    }

    private SortedMap<String, List<Period>> followed() {
        return listing.followed().getOrDefault(id, Collections.emptySortedMap());
    }

    /// Returns the periods of a namespace that were restorable once, and have been lost by damage since. These do not
    /// include what was pruned or given up, or the gaps in which no follower could copy the changes.
    ///
    /// @param restorable the periods that can be restored now
    public List<Period> lostPeriods(String namespace, List<Period> restorable) {
        List<Period> expected = new ArrayList<>(followed().getOrDefault(namespace, List.of()));
        expected.addAll(timeline(namespace).periods());
        if (!damage.isEmpty()) {
            expected.addAll(new Timeline(namespace, backups, segmentsOf(namespace), safeguards).periods());
        }
        chains().forEach(chain -> expected.add(periodOf(chain, namespace)));
        if (segments().isEmpty() && followed().isEmpty()) {
            // A follower writes changes before and after its backup, so this target was copied or deleted in part.
            backups.stream()
                    .map(Manifest::state)
                    .filter(state -> state.origin().isByFollower()
                            && !state.cutOf(namespace).isEmpty())
                    .forEach(state -> expected.add(new Period(state.endMillis(), state.endMillis() + 1)));
        }
        String series = listing.feeds().seriesOf(namespace);
        List<Period> excused = new ArrayList<>(restorable);
        listing.released().stream()
                .filter(released -> released.clusterId().equals(id) && released.concerns(series))
                .forEach(released -> excused.add(released.period()));
        return Period.subtract(expected, excused);
    }

    /// A chain had no gaps when it was written, so it should lead from the oldest backup within it to its end.
    private Period periodOf(Chains.Chain chain, String namespace) {
        long fromMillis = backups.stream()
                .filter(backup -> backup.name().compareTo(chain.name()) >= 0)
                .map(backup -> backup.state().cutOf(namespace))
                .filter(cut -> !cut.isEmpty())
                .mapToLong(cut -> FeedEnd.ofCut(cut).readMillis())
                .findFirst()
                .orElse(Long.MAX_VALUE);
        return new Period(
                fromMillis,
                chain.segmentsOf(namespace, backups).stream()
                        .mapToLong(FeedSegment::completeMillis)
                        .max()
                        .orElse(0));
    }

    /// Returns the last moment of which the target has any data, or 0 if it has no intact backup of the cluster.
    public long lastMillis() {
        return Stream.concat(
                        intactBackups.stream().map(backup -> backup.state().endMillis()),
                        namespacesWithFeeds().stream()
                                .flatMap(namespace -> timeline(namespace).periods().stream())
                                .map(Period::untilMillis))
                .reduce(0L, Math::max);
    }
}
