package io.murmur.sim.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.Rehearsal;
import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.Inventory;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.changes.ClusterChoice;
import io.murmur.backup.changes.FeedSource;
import io.murmur.backup.changes.Moment;
import io.murmur.backup.changes.MomentSearch;
import io.murmur.backup.changes.RestorePoint;
import io.murmur.backup.changes.Scratch;
import io.murmur.backup.restore.SelectedKeys;
import io.murmur.machine.Key;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Restores moments as `murmur restore` does, and compares the keys with the true state.
record RestoreChecker(SimWorld world, Scratch scratch, Map<String, Integer> counts) {

    private static final ZoneId ZONE = ZoneOffset.UTC;

    /// Checks that an offered moment restores. The cluster is not named unless the restore asks for that.
    ///
    /// @param mayFindDamage whether the target may have damage that no command has noticed yet
    void checkOffered(Offers.Offer offer, long millis, boolean mayFindDamage) throws Exception {
        Moment moment = new Moment.At(millis);
        try {
            String chosen = ClusterChoice.forMoment(
                            world.open(Archive.Mode.EXISTING).survey(), moment, "", ZONE, world.safeguards)
                    .id();
            assertEquals(offer.clusterId(), chosen, "the cluster of the moment " + millis);
            RestorePoint point = restore(chosen, moment, offer.namespaces(), null);
            assertEquals(offer.namespaces(), replayedIn(point), "the namespaces at " + millis);
            count("offered moments");
        } catch (CommandFailed refused) {
            boolean isInFlush = clusterOf(offer.clusterId()).mistakes.stream()
                    .anyMatch(mistake -> mistake.period().contains(millis));
            assertTrue(mayFindDamage || isInFlush, offer + " at " + millis + ": " + refused.getMessage());
        }
    }

    /// Restores all namespaces at any moment. That may be refused, but a namespace must never be silently stale.
    void checkAny(String clusterId, long millis, Offers offers) throws Exception {
        try {
            boolean isLive = clusterId.equals(world.cluster().id) && world.random.nextInt(8) == 0;
            RestorePoint point = restore(clusterId, new Moment.At(millis), null, isLive ? world.cluster() : null);
            for (String namespace : SimCluster.NAMES) {
                assertTrue(
                        replayedIn(point).contains(namespace) || !offers.has(clusterId, namespace, millis),
                        namespace + " was not replayed to " + millis);
            }
            count(isLive ? "moments with a running feed" : "moments of all namespaces");
        } catch (CommandFailed | DamagedFile _) {
            count("refusals");
        }
    }

    /// Checks that the present can be restored after a follower has succeeded.
    void checkPresent(long millis) throws Exception {
        SimCluster cluster = world.cluster();
        RestorePoint point = restore(cluster.id, new Moment.Latest(), null, null);
        assertEquals(cluster.namespaces().all(), point.sources().keySet());
        for (String namespace : cluster.namespaces().withFeeds()) {
            RestorePoint.Source source = Objects.requireNonNull(point.sources().get(namespace));
            assertTrue(source.isReplayed() && source.millis() >= millis, namespace + " ends at " + source.millis());
        }
        new Rehearsal(world.open(Archive.Mode.EXISTING), scratch, new PrintWriter(new StringWriter()))
                .rehearse(world.open(Archive.Mode.EXISTING).survey(), cluster.id);
        count("presents");
    }

    /// `--at latest` fails only after damage, and otherwise reaches all that followers have promised.
    ///
    /// @param promisedEnds the last promised moment of each namespace
    void checkLatest(String clusterId, Map<String, Long> promisedEnds, boolean wasDamaged) throws Exception {
        try {
            RestorePoint point = restore(clusterId, new Moment.Latest(), null, null);
            promisedEnds.forEach((namespace, millis) -> {
                RestorePoint.Source source = point.sources().get(namespace);
                long reached = source != null && source.isReplayed()
                        ? source.millis()
                        : point.backup().state().endMillis();
                assertTrue(reached >= millis, namespace + " ends at " + reached + " instead of " + millis);
            });
            count("latest moments");
        } catch (CommandFailed | DamagedFile refused) {
            assertTrue(wasDamaged, refused::getMessage);
        }
    }

    /// Checks that `--at latest` does not guess between clusters.
    void checkAmbiguity() throws IOException {
        Inventory inventory = world.open(Archive.Mode.EXISTING).survey();
        if (inventory.backups().stream().map(Manifest::clusterId).distinct().count() > 1) {
            CommandFailed refused = assertThrows(
                    CommandFailed.class,
                    () -> ClusterChoice.forMoment(
                            inventory, new Moment.Latest(), world.cluster().id, ZONE, world.safeguards));
            assertEquals(ExitCode.USAGE, refused.exitCode());
            count("choices of a cluster");
        }
    }

    /// If `--before-flush` succeeds, it must bring back all keys of the last flush that the target offers.
    void checkBeforeFlush(String clusterId, Offers offers, boolean mayFindDamage) throws Exception {
        RestorePoint point;
        Map<String, SortedMap<String, List<String>>> keys;
        try {
            point = find(clusterId, new Moment.BeforeLastFlush(), null, null);
            keys = keysOf(point);
        } catch (CommandFailed | DamagedFile _) {
            return;
        }
        List<SimCluster.Mistake> mistakes = clusterOf(clusterId).mistakes;
        SimCluster.Mistake undone = mistakes.stream()
                .filter(mistake -> mistake.period().contains(point.millis()))
                .findAny()
                .orElseThrow();
        replayedIn(point)
                .forEach(namespace -> assertEquals(
                        undone.deleted().get(namespace), keys.get(namespace), namespace + " before the flush"));
        for (SimCluster.Mistake later : mistakes.subList(mistakes.indexOf(undone) + 1, mistakes.size())) {
            later.deleted()
                    .forEach((namespace, deleted) -> assertTrue(
                            deleted.isEmpty()
                                    || mayFindDamage
                                    || !offers.has(
                                            clusterId, namespace, later.period().fromMillis() - 1)
                                    || !offers.has(
                                            clusterId, namespace, later.period().untilMillis()),
                            "a later flush was overlooked"));
        }
        count("undone flushes");
    }

    private SimCluster clusterOf(String id) {
        return Objects.requireNonNull(world.clusters.get(id));
    }

    private static List<String> replayedIn(RestorePoint point) {
        return point.sources().entrySet().stream()
                .filter(source -> source.getValue().isReplayed())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Restores a moment, and checks that each namespace has the state that the report claims.
    private RestorePoint restore(
            String clusterId, Moment moment, @Nullable List<String> namespaces, @Nullable FeedSource live)
            throws IOException, CommandFailed, InterruptedException {
        RestorePoint point = find(clusterId, moment, namespaces, live);
        Map<String, SortedMap<String, List<String>>> keys = keysOf(point);
        point.sources().forEach((namespace, source) -> {
            SimWorld.Made made =
                    Objects.requireNonNull(world.backups.get(source.backup().name()));
            assertEquals(
                    source.isReplayed()
                            ? clusterOf(clusterId).stateAt(namespace, source.millis())
                            : made.keys().get(namespace),
                    keys.get(namespace),
                    namespace + " at " + moment);
        });
        return point;
    }

    private RestorePoint find(
            String clusterId, Moment moment, @Nullable List<String> namespaces, @Nullable FeedSource live)
            throws IOException, CommandFailed, InterruptedException {
        Archive archive = world.open(Archive.Mode.EXISTING);
        MomentSearch.Selector selector = all -> namespaces == null
                ? all
                : all.stream().filter(namespaces::contains).toList();
        var wanted = new MomentSearch.Wanted(clusterId, null, moment, selector, Key.ALL_DATABASES, false, ZONE);
        return new MomentSearch(archive, archive.survey(), wanted, live, scratch).find();
    }

    private Map<String, SortedMap<String, List<String>>> keysOf(RestorePoint point)
            throws IOException, CommandFailed, InterruptedException {
        Map<String, SortedMap<String, List<String>>> keys = new TreeMap<>();
        point.sources().keySet().forEach(namespace -> keys.put(namespace, new TreeMap<>()));
        SelectedKeys.all(world.open(Archive.Mode.EXISTING), point)
                .forEach((namespace, key) -> assertNull(Objects.requireNonNull(keys.get(namespace.name()))
                        .put(key.key().toString(), Lists.elementsOf(key))));
        return keys;
    }

    void count(String situation) {
        counts.merge(situation, 1, Integer::sum);
    }
}
