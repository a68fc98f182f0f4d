package io.murmur.sim.backup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.Verification;
import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.MissingArchive;
import io.murmur.backup.archive.Period;
import io.murmur.backup.archive.Retention;
import io.murmur.backup.changes.Scratch;
import io.murmur.machine.Safeguards;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// One seeded history of a backup target. After each step, it checks what `backup list` offers, what `backup verify`
/// says, and what restores produce.
final class TargetSimulation {

    private static final int STEPS = 50;
    private static final int FOLLOWERS_MAX = 2;

    /// `backup list` leaves out the few milliseconds in which a backup has cut only some of its namespaces.
    private static final long CUT_MILLIS_MAX = 12;

    private record Feed(String clusterId, String namespace) {}

    private final SimWorld world;
    private final RandomGenerator random;
    private final RestoreChecker restores;
    private final List<SimFollower> followers = new ArrayList<>();
    private final List<String> trace = new ArrayList<>();

    /// The periods that followers have reported, and that nobody has given up since.
    private final Map<Feed, List<Period>> promised = new LinkedHashMap<>();

    /// The time of each cluster before which a prune may have deleted moments.
    private final Map<String, Long> horizons = new TreeMap<>();

    private final Set<String> spoiledFiles = new HashSet<>();
    private final boolean allowsDamage;
    private boolean wasDamaged;
    private boolean hasUnnoticedDamage;

    private TargetSimulation(SimWorld world, Scratch scratch, Map<String, Integer> counts) {
        this.world = world;
        this.random = world.random;
        this.restores = new RestoreChecker(world, scratch, counts);
        this.allowsDamage = random.nextInt(3) > 0;
    }

    /// Returns how often each situation was checked.
    ///
    /// @throws AssertionError with the seed and the steps, if a check fails
    static Map<String, Integer> run(long seed, Safeguards safeguards, Path directory) {
        Map<String, Integer> counts = new TreeMap<>();
        List<String> steps = List.of();
        try (SimWorld world = new SimWorld(seed, safeguards);
                Scratch scratch = new Scratch(directory)) {
            TargetSimulation simulation = new TargetSimulation(world, scratch, counts);
            steps = simulation.trace;
            for (int step = 0; step < STEPS; step++) {
                simulation.step();
                simulation.check();
            }
        } catch (Exception | AssertionError failure) {
            throw new AssertionError(
                    "-Dmurmur.seed=" + seed + ": " + failure + "\n" + String.join("\n", steps), failure);
        }
        return counts;
    }

    private void log(String event) {
        trace.add(world.millis() + " " + event);
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void step() throws Exception {
        world.skip(10);
        switch (random.nextInt(26)) {
            case 0, 1, 2 -> followOnce();
            case 3, 4 -> startFollower();
            case 5 -> killFollower();
            case 6, 7, 8 -> createBackup();
            case 9, 10 -> prune();
            case 11, 12 -> flush();
            case 13 -> plan();
            case 14 -> replaceCluster();
            case 15, 16, 17 -> damage();
            case 18 -> {
                log("clients write, and no follower runs");
                world.pass(random.nextInt(20_000), true);
            }
            case 19, 20 -> suspendOrResume();
            default -> runFollowers();
        }
        world.skip(10);
    }

    private SimFollower newFollower() throws IOException {
        return new SimFollower(world, this::promise, line -> log("  " + line));
    }

    private void promise(Period period) {
        for (String namespace : world.cluster().namespaces().withFeeds()) {
            promised.computeIfAbsent(new Feed(world.cluster().id, namespace), _ -> new ArrayList<>())
                    .add(period);
        }
    }

    private void followOnce() throws Exception {
        log("follow --once");
        long presentMillis = world.millis();
        try (SimFollower follower = newFollower()) {
            follower.runOnce();
        } catch (CommandFailed | DamagedFile failure) {
            // Without the descriptor and without any manifest that can be read, the target may be encrypted.
            boolean cannotProveKey = failure instanceof DamagedFile && !hasReadableManifest();
            assertTrue(
                    cannotProveKey || world.cluster().namespaces().withFeeds().isEmpty(), failure::getMessage);
            return;
        }
        restores.checkPresent(presentMillis);
    }

    private boolean hasReadableManifest() {
        return world.store.names().stream()
                .anyMatch(name -> name.startsWith("backups/") && !spoiledFiles.contains(name));
    }

    private void startFollower() {
        try {
            if (followers.size() < FOLLOWERS_MAX) {
                log("start a follower");
                followers.add(newFollower());
            }
        } catch (IOException refused) {
            assertFalse(hasReadableManifest(), refused::getMessage);
        }
    }

    private void killFollower() {
        if (!followers.isEmpty()) {
            log("kill a follower");
            followers.remove(random.nextInt(followers.size())).close();
        }
    }

    private void runFollowers() throws InterruptedException {
        log("run " + followers.size() + " followers");
        boolean hasWrites = random.nextInt(4) > 0;
        for (int round = random.nextInt(8); round >= 0; round--) {
            for (SimFollower follower : followers) {
                world.pass(random.nextInt(1_000), hasWrites);
                try {
                    follower.runRound();
                } catch (IOException | CommandFailed failure) {
                    log("  falling behind: " + failure.getMessage());
                }
            }
        }
    }

    private void createBackup() {
        log("backup create");
        try {
            var _ = world.startBackup(this, world.open(Archive.Mode.CREATE), false);
            world.pass(random.nextInt(3_000), true);
        } catch (IOException refused) {
            assertTrue(wasDamaged, refused::getMessage);
        }
    }

    /// The newest scheduled backups stay, and so do all moments from the oldest of them on, or within the age.
    private void prune() throws Exception {
        Retention retention = random.nextBoolean()
                ? Retention.ofCount(1 + random.nextInt(3))
                : new Retention(random.nextInt(2), world.millis() - random.nextInt(60_000));
        log("prune " + retention);
        Offers before = Offers.of(world);
        try {
            Archive archive = world.open(Archive.Mode.EXISTING);
            List<Manifest> backups = archive.survey().backups();
            List<String> deleted = archive.prune(retention).deleted();
            log("  deleted " + deleted);
            Offers after = Offers.of(world);
            for (String clusterId : world.clusters.keySet()) {
                List<Manifest> own = backups.stream()
                        .filter(backup -> backup.clusterId().equals(clusterId))
                        .toList();
                long horizon = own.isEmpty() ? Long.MAX_VALUE : horizonOf(own, retention);
                checkPruned(clusterId, horizon, before, after);
                horizons.merge(clusterId, own.isEmpty() ? world.millis() : horizon, Math::max);
            }
            restores.count(deleted.isEmpty() ? "idle prunes" : "prunes");
        } catch (IOException refused) {
            assertTrue(wasDamaged || refused instanceof MissingArchive, refused::getMessage);
        }
    }

    private long horizonOf(List<Manifest> backups, Retention retention) {
        List<Manifest> scheduled = backups.stream()
                .filter(backup -> !Objects.requireNonNull(world.backups.get(backup.name()))
                        .isByFollower())
                .toList();
        long byCount = retention.count() == 0
                ? Long.MAX_VALUE
                : scheduled.size() < retention.count()
                        ? 0
                        : scheduled
                                .get(scheduled.size() - retention.count())
                                .state()
                                .endMillis();
        return Math.min(byCount, retention.sinceMillis());
    }

    private void checkPruned(String clusterId, long horizon, Offers before, Offers after) {
        for (String namespace : SimCluster.NAMES) {
            List<Period> gone = missing(before.periodsOf(clusterId, namespace), after, new Feed(clusterId, namespace));
            assertTrue(
                    gone.stream().allMatch(period -> period.untilMillis() < horizon + CUT_MILLIS_MAX),
                    namespace + " has lost " + gone + " after " + horizon);
        }
    }

    private static List<Period> missing(List<Period> periods, Offers offers, Feed feed) {
        List<Period> widened = offers.periodsOf(feed.clusterId, feed.namespace).stream()
                .map(period -> new Period(period.fromMillis() - CUT_MILLIS_MAX, period.untilMillis()))
                .toList();
        return Period.subtract(periods, widened);
    }

    private void flush() {
        boolean isByMaster = random.nextBoolean();
        world.skip(6_000);
        log(isByMaster ? "flush each master" : "flush");
        world.cluster().flush(isByMaster, () -> world.skip(20 + random.nextInt(2_000)));
    }

    private void plan() {
        String namespace = anyOf(SimCluster.NAMES);
        if (!namespace.equals("default") && random.nextBoolean()) {
            world.cluster().removeOrCreate(namespace);
        } else {
            world.cluster().switchFeed(namespace);
        }
        log("plan: " + world.cluster().namespaces());
    }

    private void suspendOrResume() {
        List<String> suspended = List.copyOf(world.cluster().suspended());
        world.cluster().suspendOrResume(anyOf(suspended.isEmpty() ? SimCluster.NAMES : suspended));
        log("suspended feeds: " + world.cluster().suspended());
        if (!suspended.isEmpty()) {
            restores.count("resumed feeds");
        }
    }

    private void replaceCluster() {
        if (random.nextBoolean()) {
            log("replace the cluster");
            world.replaceCluster();
        }
    }

    private void damage() throws Exception {
        List<String> names = world.store.names().stream()
                .filter(name -> !name.startsWith("running/"))
                .toList();
        if (!allowsDamage || names.isEmpty()) {
            return;
        }
        wasDamaged = true;
        // Half of the damage hits changes. The other kinds of files are equally likely, however many there are.
        List<String> kinds = names.stream()
                .map(name -> name.split("/", -1)[0])
                .distinct()
                .sorted()
                .toList();
        String kind = random.nextBoolean() && kinds.contains("changes") ? "changes" : anyOf(kinds);
        // The present needs the newest files.
        int choices = random.nextBoolean() ? 8 : names.size();
        String name = anyOf(names.stream()
                .filter(file -> file.startsWith(kind))
                .limit(choices)
                .toList());
        int how = random.nextInt(8);
        log(List.of("empty the target", "truncate", "corrupt", "corrupt", "delete")
                        .get(Math.min(how, 4)) + " " + name);
        switch (how) {
            case 0 -> world.store.names().forEach(world.store::delete);
            case 1 -> world.store.write(name, new byte[0]);
            case 2, 3 -> world.store.corrupt(name);
            default -> world.store.delete(name);
        }
        spoiledFiles.add(name);
        hasUnnoticedDamage |= how == 2 || how == 3 || kind.equals("damaged");
        if (how == 0 || kind.equals("followed")) {
            promised.clear();
        }
        if (random.nextInt(3) == 0) {
            followOnce();
        }
    }

    private void check() throws Exception {
        if (!hasUnnoticedDamage || random.nextInt(4) == 0) {
            verify();
        }
        Offers offers = Offers.of(world);
        if (offers.all().isEmpty()) {
            return;
        }
        for (Offers.Offer offer : offers.all()) {
            Period period = offer.period();
            long any = period.fromMillis() + random.nextLong(period.untilMillis() - period.fromMillis() + 1);
            long millis = anyOf(List.of(period.fromMillis(), period.untilMillis(), any));
            restores.checkOffered(offer, millis, hasUnnoticedDamage);
        }
        Offers.Offer offer = anyOf(offers.all());
        long millis = anyOf(List.of(offer.period().fromMillis(), offer.period().untilMillis()))
                + random.nextInt(-3_000, 3_000);
        restores.checkAny(offer.clusterId(), Math.min(millis, world.millis() - 10), offers);
        restores.checkBeforeFlush(offer.clusterId(), offers, hasUnnoticedDamage);
        restores.checkAmbiguity();
        Map<String, Long> promisedEnds = new TreeMap<>();
        promised.forEach((feed, periods) -> {
            long endMillis = periods.getLast().untilMillis();
            if (feed.clusterId.equals(offer.clusterId()) && endMillis > horizons.getOrDefault(feed.clusterId, 0L)) {
                promisedEnds.put(feed.namespace, endMillis);
            }
        });
        restores.checkLatest(offer.clusterId(), promisedEnds, wasDamaged);
    }

    /// Without damage, `verify` must pass and every promise must hold. A broken promise must fail it.
    private void verify() throws Exception {
        boolean passes;
        try {
            Archive archive = world.open(Archive.Mode.EXISTING);
            if (archive.backupNames().isEmpty()) {
                return;
            }
            StringWriter report = new StringWriter();
            try {
                new Verification(archive, new PrintWriter(report)).verifyAll(false);
                passes = true;
            } catch (CommandFailed failed) {
                assertTrue(wasDamaged, report + failed.getMessage());
                passes = false;
            }
        } catch (MissingArchive | DamagedFile _) {
            return;
        }
        hasUnnoticedDamage = false;
        Offers offers = Offers.of(world);
        for (Map.Entry<Feed, List<Period>> promise : promised.entrySet()) {
            Period pruned = new Period(0, horizons.getOrDefault(promise.getKey().clusterId, 0L));
            List<Period> broken =
                    missing(Period.subtract(promise.getValue(), List.of(pruned)), offers, promise.getKey());
            assertTrue(!passes || broken.isEmpty(), "verify passes, but " + promise.getKey() + " lacks " + broken);
        }
        restores.count(passes ? "intact targets" : "damaged targets");
    }
}
