package io.murmur.backup.changes;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.FeedEnd;
import io.murmur.backup.archive.Inventory;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.Period;
import io.murmur.backup.archive.Route;
import io.murmur.machine.Safeguard;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the state of one cluster at a [Moment]. Not thread-safe.
///
/// The *main backup* is the newest one that had ended at the moment. It tells which namespaces existed then:
///
/// | the namespace | is restored |
/// |---|---|
/// | has a period that contains the moment | from the newest backup of that period, and the changes after it |
/// | has none, although it has a feed in the main backup | not at all, and the restore is refused |
/// | has no feed in the main backup | as of that backup |
///
/// If a file turns out to be damaged, the search begins again without it. Another follower or an older backup may
/// still lead to the moment.
public final class MomentSearch {

    /// Chooses among the namespaces that a cluster had.
    public interface Selector {
        List<String> select(List<String> namespaces) throws CommandFailed;
    }

    /// What to restore.
    ///
    /// @param backupName the only backup to start from, or null
    /// @param databaseMask the databases whose flushes count
    /// @param acceptsLoss whether the latest moment may be restored although later ones were lost by damage
    /// @param zone the zone of the times in messages
    public record Wanted(
            String clusterId,
            @Nullable String backupName,
            Moment moment,
            Selector selector,
            int databaseMask,
            boolean acceptsLoss,
            ZoneId zone) {}

    private final Archive archive;
    private final Wanted wanted;
    private final @Nullable FeedSource live;
    private final Scratch scratch;
    private final Timelines timelines;
    private final FlushSearch flushSearch;
    private final List<DamagedFile> foundDamage = new ArrayList<>();

    /// The namespaces and backups whose routes have proved shorter than their names, although no file is damaged.
    private final Set<String> failedRoutes = new HashSet<>();

    /// @param live null unless the cluster of the backups is running
    public MomentSearch(
            Archive archive, Inventory inventory, Wanted wanted, @Nullable FeedSource live, Scratch scratch) {
        this.archive = archive;
        this.wanted = wanted;
        this.live = live;
        this.scratch = scratch;
        this.timelines = new Timelines(inventory, wanted.clusterId, wanted.backupName, scratch);
        this.flushSearch = new FlushSearch(wanted.databaseMask, archive.safeguards());
    }

    /// Replays the changes, and returns the result.
    ///
    /// @throws CommandFailed if a selected namespace cannot be restored to the moment
    public RestorePoint find() throws IOException, CommandFailed, InterruptedException {
        while (true) {
            try {
                return attempt();
            } catch (DamagedFile damaged) {
                if (!exclude(List.of(damaged))) {
                    throw damaged;
                }
            } catch (Replay.Incomplete incomplete) {
                if (!exclude(incomplete.damage())) {
                    failedRoutes.add(nameOf(incomplete.route()));
                }
            }
        }
    }

    private boolean exclude(List<DamagedFile> files) {
        foundDamage.addAll(files);
        archive.notes().noteDamage(files.stream().map(DamagedFile::name).toList(), false);
        return timelines.exclude(files);
    }

    private static String nameOf(Route route) {
        return route.namespace() + "/" + route.backup().name();
    }

    private RestorePoint attempt() throws Replay.Incomplete, IOException, CommandFailed, InterruptedException {
        if (timelines.backups().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "nothing was restored, because no backup is intact: "
                            + timelines.damagedBackups().lastEntry().getValue().getMessage());
        }
        return switch (wanted.moment) {
            case Moment.At(long millis) -> at(millis);
            case Moment.Now(long millis) -> live == null ? latest() : present(millis, live);
            case Moment.Latest _ -> latest();
            case Moment.BeforeLastFlush _ -> beforeLastFlush();
        };
    }

    private RestorePoint at(long millis) throws Replay.Incomplete, IOException, CommandFailed, InterruptedException {
        for (String namespace : selectFeedsOfAllTimes()) {
            if (live != null && !timelines.of(namespace).contains(millis)) {
                timelines.extend(namespace, newestRoute(namespace, millis), live);
            }
        }
        Plan plan = plan(millis, millis);
        Flush flush = flushSearch.findRunningAt(plan.routes, millis);
        if (flush != null) {
            long beforeMillis = flush.startMillis() - 1;
            throw refusal("a flush was deleting keys at " + describe(millis) + ". Choose "
                    + (beforeMillis > 0 ? "--at " + beforeMillis + " for the millisecond before it" : "another time")
                    + ", or --before-flush if it was the last flush");
        }
        return replay(plan, _ -> millis, 0, null, List.of());
    }

    private RestorePoint present(long millis, FeedSource feeds)
            throws Replay.Incomplete, IOException, CommandFailed, InterruptedException {
        for (String namespace : selectFeedsOfAllTimes()) {
            timelines.extend(namespace, newestRoute(namespace, Long.MAX_VALUE), feeds);
            if (timelines.liveGapOf(namespace) != null
                    && replayStartOf(timelines.backups().getLast(), namespace) != Long.MAX_VALUE) {
                return at(millis);
            }
        }
        return latest();
    }

    private List<Route> newestRoute(String namespace, long millis) {
        return timelines.of(namespace).routesUpTo(millis).limit(1).toList();
    }

    /// Returns the selected namespaces that had a feed at some time.
    private List<String> selectFeedsOfAllTimes() throws CommandFailed {
        List<String> selected = wanted.selector.select(timelines.backups().stream()
                .flatMap(backup -> backup.state().namespaceNames().stream())
                .distinct()
                .toList());
        List<String> withFeeds = selected.stream()
                .filter(namespace -> !timelines.of(namespace).routes().isEmpty())
                .toList();
        if (withFeeds.isEmpty()) {
            throw lacksFeed(selected);
        }
        return withFeeds;
    }

    private CommandFailed lacksFeed(List<String> namespaces) {
        return refusal("no backup was made while " + String.join(" or ", namespaces)
                + " had a change feed, so there are no moments to choose from."
                + " Leave out --at and --before-flush to restore a backup as it is");
    }

    /// The main backup, the selected namespaces that come from it, and the routes of the others.
    private record Plan(long millis, Manifest main, List<String> asOfBackup, List<Route> routes) {}

    /// @param backupMillis the backups must not have changes from after this time
    private Plan plan(long millis, long backupMillis) throws CommandFailed {
        SortedMap<String, Route> routes = new TreeMap<>();
        for (String namespace : replayableNamespaces()) {
            if (timelines.of(namespace).contains(millis)) {
                usableRoutes(namespace, backupMillis)
                        .filter(route -> route.period().contains(millis))
                        .findFirst()
                        .ifPresent(route -> routes.put(namespace, route));
            }
        }
        // During the first backup, a moment can have changes although no backup has ended.
        Manifest main = timelines.backups().reversed().stream()
                .filter(backup -> backup.state().endMillis() <= backupMillis)
                .findFirst()
                .or(() -> routes.values().stream().map(Route::backup).findFirst())
                .orElse(timelines.backups().getFirst());
        GapReport gaps = new GapReport(timelines, wanted.zone);
        List<String> selected = wanted.selector.select(Stream.concat(
                        main.state().namespaceNames().stream(),
                        replayableNamespaces().stream()
                                .filter(namespace -> routes.containsKey(namespace) || gaps.isLost(namespace, millis)))
                .distinct()
                .toList());
        routes.keySet().retainAll(selected);
        List<String> missing = selected.stream()
                .filter(namespace -> !routes.containsKey(namespace)
                        && replayableNamespaces().contains(namespace)
                        && (hasFeed(main, namespace)
                                || gaps.isLost(namespace, millis)
                                || (routes.isEmpty()
                                        && !timelines.of(namespace).routes().isEmpty())))
                .toList();
        if (!missing.isEmpty()) {
            throw gaps.refusal(millis, missing, List.copyOf(routes.keySet()));
        } else if (routes.isEmpty()) {
            throw lacksFeed(selected);
        }
        return new Plan(millis, main, withoutRoute(main, selected, routes), List.copyOf(routes.values()));
    }

    private Set<String> replayableNamespaces() {
        Set<String> names = timelines.cluster().namespacesWithFeeds();
        if (!archive.safeguards().has(Safeguard.MOMENT_SELECTS_NAMESPACES)) {
            names.removeIf(name -> !hasFeed(timelines.backups().getLast(), name));
        }
        return names;
    }

    private Stream<Route> usableRoutes(String namespace, long backupMillis) {
        return timelines.of(namespace).routesUpTo(backupMillis).filter(route -> !failedRoutes.contains(nameOf(route)));
    }

    private static boolean hasFeed(Manifest backup, String namespace) {
        return !backup.state().cutOf(namespace).isEmpty();
    }

    private static List<String> withoutRoute(Manifest main, List<String> selected, Map<String, Route> routes) {
        return selected.stream()
                .filter(namespace -> !routes.containsKey(namespace)
                        && !main.state().skippedNamespaces().contains(namespace))
                .toList();
    }

    /// Each namespace of the newest backup gets the end of its last period, unless that backup is later.
    private RestorePoint latest() throws Replay.Incomplete, IOException, CommandFailed {
        Manifest main = timelines.backups().getLast();
        List<String> selected = wanted.selector.select(main.state().namespaceNames());
        SortedMap<String, Route> routes = new TreeMap<>();
        for (String namespace : selected) {
            List<Period> periods = timelines.of(namespace).periods();
            long untilMillis = periods.isEmpty() ? 0 : periods.getLast().untilMillis();
            if (untilMillis < replayStartOf(main, namespace)) {
                continue;
            }
            Route route = usableRoutes(namespace, untilMillis)
                    .filter(candidate -> candidate.period().contains(untilMillis))
                    .findFirst()
                    .orElse(null);
            if (route != null) {
                routes.put(namespace, route);
            } else if (!wanted.acceptsLoss) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "nothing was restored: the changes of " + namespace + " do not continue its backups. To restore"
                                + " the last backup, add --accept-loss");
            }
        }
        long millis = routes.values().stream()
                .mapToLong(route -> route.period().untilMillis())
                .reduce(main.state().startedAt().toEpochMilli(), Math::max);
        Plan plan = new Plan(millis, main, withoutRoute(main, selected, routes), List.copyOf(routes.values()));
        RestorePoint point = replay(plan, route -> route.period().untilMillis(), 0, null, List.of());
        if (!wanted.acceptsLoss) {
            // A namespace whose backups are all lost is known only from the notes of its follower.
            List<String> known = Stream.concat(main.state().namespaceNames().stream(), replayableNamespaces().stream())
                    .distinct()
                    .toList();
            new GapReport(timelines, wanted.zone).requireNoLossAfter(point, wanted.selector.select(known));
        }
        return point;
    }

    /// Returns the time that a period must reach to be later than a backup. If the backup has skipped the namespace, a
    /// follower may still have copied it.
    private static long replayStartOf(Manifest backup, String namespace) {
        ClusterState state = backup.state();
        if (hasFeed(backup, namespace)) {
            return FeedEnd.ofCut(state.cutOf(namespace)).readMillis();
        }
        return state.skippedNamespaces().contains(namespace) ? state.startedAt().toEpochMilli() : Long.MAX_VALUE;
    }

    private RestorePoint beforeLastFlush() throws Replay.Incomplete, IOException, CommandFailed, InterruptedException {
        List<String> namespaces = selectFeedsOfAllTimes();
        for (String namespace : live == null ? List.<String>of() : namespaces) {
            timelines.extend(namespace, timelines.of(namespace).routes(), Objects.requireNonNull(live));
        }
        List<Route> routes = namespaces.stream()
                .flatMap(namespace -> timelines.of(namespace).routes().stream())
                .toList();
        List<Flush> flushes = flushSearch.findAll(routes, timelines.cluster().lastMillis());
        GapReport gaps = new GapReport(timelines, wanted.zone);
        gaps.requireNoLaterGap(namespaces, flushes.isEmpty() ? null : flushes.getLast());
        Flush flush = flushes.getLast();
        Plan plan = plan(flush.startMillis(), flush.startMillis() - 1);
        return replay(plan, _ -> plan.millis, flush.endMillis(), new BeforeFlush(plan.routes, flush), flushes);
    }

    /// @param readMillis how far to read at least
    /// @param beforeFlush null to select the entries by their time
    private RestorePoint replay(
            Plan plan,
            ToLongFunction<Route> moments,
            long readMillis,
            @Nullable BeforeFlush beforeFlush,
            List<Flush> flushes)
            throws Replay.Incomplete, IOException, CommandFailed {
        Replay replay = new Replay(archive, scratch);
        SortedMap<String, RestorePoint.Source> sources = new TreeMap<>();
        for (String namespace : plan.asOfBackup) {
            sources.put(namespace, RestorePoint.Source.of(plan.main));
        }
        for (Route route : plan.routes) {
            long millis = moments.applyAsLong(route);
            Replay.Filter filter =
                    beforeFlush == null ? (_, _, entry) -> entry.millis() <= millis : beforeFlush::includes;
            sources.put(route.namespace(), replay.apply(route, millis, Math.max(millis, readMillis), filter));
        }
        List<String> warnings = new ArrayList<>();
        foundDamage.forEach(damaged -> warnings.add("Warning: " + damaged.getMessage() + ". It was not used."));
        timelines.damagedBackups().tailMap(plan.main.name()).keySet().stream()
                .filter(name -> Archive.timeIn(name).toEpochMilli() <= plan.millis)
                .map(name -> "Warning: the later backup " + name + " is damaged, and was not used.")
                .forEach(warnings::add);
        return new RestorePoint(
                RestorePoint.combine(plan.main, sources, replay.tokens()),
                plan.millis,
                sources,
                replay.keys(),
                flushes,
                warnings);
    }

    private static CommandFailed refusal(String reason) {
        return new CommandFailed(ExitCode.FAILURE, "nothing was restored: " + reason);
    }

    private String describe(long millis) {
        return Moments.describe(millis, wanted.zone);
    }
}
