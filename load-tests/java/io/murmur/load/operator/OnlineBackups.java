package io.murmur.load.operator;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Folders;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.Caller;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Backs up the running cluster and restores the backup into other clusters, while nodes or the commands are killed.
///
/// @param target see [OperatorPlan#backupTarget]
record OnlineBackups(Cluster cluster, Ledgers ledgers, Writers writers, Inspection inspection, List<String> target) {

    private static final List<Integer> SIZES = List.of(1, 5);
    private static final List<Kind> WITH_FEED = List.of(Kind.TOGETHER, Kind.SPREAD);
    private static final int WRITES_BEFORE = 40;
    private static final int KILL_MILLIS_MAX = 3_000;
    private static final int DOWN_MILLIS = 8_000;

    /// A rate limit that makes the backup of a few keys take several seconds.
    private static final double MIB_PER_SECOND = 0.002;

    /// The rate limit is raised, so that the [LargeCollections], the [RowCollections] and the [Caches] take this long.
    private static final double COLLECTIONS_SECONDS = 10;

    /// A rate limit that makes the backup of the [Samples] take longer than [#INTERRUPT_MILLIS_MAX].
    private static final String SAMPLES_MIB_PER_SECOND = "0.4";

    /// The latest time at which a backup is killed. A backup saves its progress after ten seconds, so the kill may
    /// come before or after that.
    private static final int INTERRUPT_MILLIS_MAX = 20_000;

    private interface Work<T> {
        void on(T subject) throws IOException;
    }

    /// Kills a node during a backup, and restores that backup.
    ///
    /// @return false if the backup had ended before the node was killed
    boolean backUpAndRestore(RandomGenerator random) throws IOException {
        inspection.awaitWrites(Kind.all(), WRITES_BEFORE);
        List<Integer> nodes = cluster.shuffled(random);
        int victim = nodes.get(random.nextInt(2));
        long bytes = collections().stream().mapToLong(LargeCollections::bytes).sum() + 2L * Caches.BYTES_MAX;
        bytes += Kind.all().stream()
                .flatMap(kind -> ledgers.rowCollections(kind).stream())
                .mapToLong(RowCollections::bytes)
                .sum();
        String rate = String.format(Locale.ROOT, "%.4f", MIB_PER_SECOND + bytes / COLLECTIONS_SECONDS / (1 << 20));
        Ledgers.Moment began = ledgers.now();
        FutureTask<String> backup = new FutureTask<>(
                () -> cluster.questions().succeed(nodes.getFirst(), withTarget("backup", "--max-rate", rate, "--to")));
        Thread.ofPlatform().daemon().start(backup);
        // The command must have learned the other nodes before the node that it asks first may fail.
        cluster.await("the backup has begun", () -> backup.isDone() || isReadAt(nodes.getFirst()) ? "" : "it has not");
        cluster.pass(random.nextInt(KILL_MILLIS_MAX));
        boolean isInTime = !backup.isDone();
        cluster.say(isInTime ? "the backup is running" : "the backup has ended already");
        cluster.kill(victim);
        cluster.pass(DOWN_MILLIS);
        cluster.start(victim);
        cluster.await("the backup ends", () -> backup.isDone() ? "" : "it runs");
        if (backup.state() == Future.State.FAILED) {
            throw new IOException(backup.exceptionNow().getMessage(), backup.exceptionNow());
        }
        cluster.say(backup.resultNow());
        writers.use(List.of());
        for (int size : SIZES) {
            inNewCluster(size, "", began, began, this::restore);
        }
        writers.use(Kind.all());
        return isInTime;
    }

    /// Kills a backup and several restores, and runs the same commands again.
    ///
    /// @return false if the backup, or each of the restores, had ended before it could be killed
    boolean interruptAndRerun(RandomGenerator random) throws IOException {
        inspection.awaitWrites(Kind.all(), WRITES_BEFORE);
        int node = cluster.shuffled(random).getFirst();
        int run = random.nextInt(Integer.MAX_VALUE);
        retryUntilSuccess(cluster.fleet(), "the samples are written", new Samples(Kind.all(), run, 1)::write);
        Process backup =
                cluster.questions().begin(node, withTarget("backup", "--max-rate", SAMPLES_MIB_PER_SECOND, "--to"));
        boolean isBackupKilled;
        try {
            cluster.await("the backup has begun", () -> !backup.isAlive() || isReadAt(node) ? "" : "it has not");
            cluster.pass(random.nextInt(INTERRUPT_MILLIS_MAX));
            requireNoFailure(backup, "the backup");
        } finally {
            isBackupKilled = kill(backup, "the backup");
        }
        // The data that the interrupted backup has uploaded becomes outdated here.
        Samples samples = new Samples(Kind.all(), run, 2);
        retryUntilSuccess(cluster.fleet(), "the samples are changed", samples::write);
        Ledgers.Moment began = ledgers.now();
        cluster.say(cluster.questions().succeed(node, withTarget("backup", "--to")));
        retryUntilSuccess(cluster.fleet(), "the samples are deleted", samples::delete);
        writers.use(List.of());
        boolean[] isRestoreKilled = {false};
        inNewCluster(Cluster.REPLICAS, Samples.SMALL_VALUES, began, began, questions -> {
            // A backup stores its namespaces in this order.
            for (Kind kind : Kind.all().stream()
                    .sorted(Comparator.comparing(Kind::namespace))
                    .toList()) {
                isRestoreKilled[0] |= interruptRestore(questions, samples.anyKey(kind, random), random.nextInt(3) == 0);
            }
            restore(questions);
            List<String> faults = new ArrayList<>();
            retryUntilSuccess(
                    questions.nodes(), "the samples are read", caller -> faults.addAll(samples.faults(caller)));
            if (!faults.isEmpty()) {
                throw new IOException("the restore has " + faults.size() + " errors, such as "
                        + faults.stream().limit(5).toList());
            }
            cluster.say("the samples have their fields, expiry times, fences and replies");
        });
        writers.use(Kind.all());
        return isBackupKilled && isRestoreKilled[0];
    }

    /// Switches change feeds on, kills a node and the follower of a continuous backup, and restores a later moment.
    /// Before the restore, it deletes a file of changes, lets the follower repair that, prunes, and rehearses. The
    /// feeds stay on for the following steps.
    void followAndRestoreMoment(RandomGenerator random) throws IOException {
        for (Kind kind : WITH_FEED) {
            if (cluster.questions()
                    .ask(Cluster.FOUNDER, "KV.CHANGES", kind.namespace())
                    .contains("NOFEED")) {
                cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "namespace", kind.namespace(), "changes=1h");
                cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "commit");
            }
        }
        List<Integer> nodes = cluster.shuffled(random);
        int victim = nodes.getLast();
        Ledgers.Moment began = ledgers.now();
        // A follower that can continue an earlier chain makes no backup, which the other namespaces need.
        cluster.retryUntilSuccess(nodes.getFirst(), withTarget("backup", "create"));
        cluster.retryUntilSuccess(nodes.getFirst(), withTarget("backup", "follow", "--once"));
        Process follower = cluster.questions().begin(nodes.getFirst(), withTarget("backup", "follow"));
        try {
            cluster.pass(random.nextInt(KILL_MILLIS_MAX));
            cluster.kill(victim);
            cluster.pass(DOWN_MILLIS);
            cluster.start(victim);
            cluster.awaitReady(cluster.members());
            requireNoFailure(follower, "the follower");
        } finally {
            kill(follower, "the follower");
        }
        inspection.awaitWrites(Kind.all(), WRITES_BEFORE);
        Ledgers.Moment followed = ledgers.now();
        writers.use(List.of());
        long millis = awaitCompleteMoment(nodes.getFirst());
        deleteNewestChanges();
        cluster.retryUntilSuccess(nodes.getFirst(), withTarget("backup", "follow", "--once"));
        runWithoutCluster("backup", "prune", "--keep=1");
        runWithoutCluster("backup", "verify", "--rehearse");
        String moment = random.nextBoolean() ? "latest" : Long.toString(millis);
        inNewCluster(
                1,
                "",
                began,
                followed,
                questions -> restore(questions, withTarget("restore", "--at=" + moment, "--from")));
        writers.use(Kind.all());
    }

    /// Does nothing if the target is not the drill's own directory.
    private void deleteNewestChanges() throws IOException {
        if (target.isEmpty()) {
            try (Stream<Path> files = Files.walk(directory("online-backups").resolve("changes"))) {
                Path newest = files.filter(Files::isRegularFile)
                        .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                        .orElseThrow();
                cluster.say("rm " + newest.getFileName());
                Files.delete(newest);
            }
        }
    }

    private void runWithoutCluster(String... words) throws IOException {
        Commands.Ended ended = Commands.run(
                Stream.concat(Stream.of(cluster.questions().program().toString()), Stream.of(withTarget(words)))
                        .toList());
        if (ended.exit() != 0) {
            throw new IOException(String.join(" ", words) + " ended with " + ended.exit() + ": " + ended.output());
        }
        cluster.say(ended.output());
    }

    /// Returns the present time of the feeds, once all of them are complete up to it.
    private long awaitCompleteMoment(int node) throws IOException {
        long[] millis = {0};
        cluster.await("the feeds are complete", () -> {
            if (millis[0] == 0) {
                millis[0] = timesOfFeeds(node, "time").getMax();
            }
            return timesOfFeeds(node, "complete").getMin() >= millis[0] ? "" : "a transaction is open";
        });
        return millis[0];
    }

    /// Returns one field of `KV.CHANGES`, for all streams.
    private LongSummaryStatistics timesOfFeeds(int node, String field) throws IOException {
        var times = new LongSummaryStatistics();
        for (Kind kind : WITH_FEED) {
            String reply = cluster.questions().ask(node, "KV.CHANGES", kind.namespace());
            if (!reply.contains("complete")) {
                throw new IOException(reply);
            }
            Pattern.compile(field + "\\W+(\\d+)")
                    .matcher(reply)
                    .results()
                    .forEach(found -> times.accept(Long.parseLong(found.group(1))));
        }
        return times;
    }

    /// Kills a restore as soon as a key appears.
    ///
    /// @return whether a restore was killed while it ran
    private boolean interruptRestore(AdminClient questions, String key, boolean killsNode) throws IOException {
        if (questions.ask(0, "EXISTS", key).equals("1")) {
            return false;
        }
        Process restore = questions.begin(0, withTarget("restore", "--from"));
        boolean isKilled;
        try {
            questions.await(
                    key + " is restored",
                    () -> !restore.isAlive() || questions.ask(0, "EXISTS", key).equals("1"));
            // Check this first, because the restore may legitimately fail once its node is down.
            requireNoFailure(restore, "the restore at " + key);
            if (killsNode) {
                questions.nodes().kill(0);
            }
        } finally {
            isKilled = kill(restore, "the restore at " + key + (killsNode ? ", with its node" : ""));
        }
        if (killsNode) {
            questions.nodes().start(0);
            questions.awaitReady(0);
        }
        return isKilled;
    }

    private static void requireNoFailure(Process command, String name) throws IOException {
        if (!command.isAlive() && command.exitValue() != 0) {
            throw new IOException(name + " has failed with exit code " + command.exitValue());
        }
    }

    /// Kills a command, and returns whether it was still running.
    private boolean kill(Process command, String name) {
        boolean isRunning = command.isAlive();
        cluster.say((isRunning ? "kill -9 " : "too late to kill ") + name);
        command.descendants().forEach(ProcessHandle::destroyForcibly);
        command.destroyForcibly().onExit().join();
        return isRunning;
    }

    /// Retries `work` on the first node until none of its commands fails.
    private void retryUntilSuccess(MurmurFleet fleet, String goal, Work<Caller> work) throws IOException {
        try (Caller caller = fleet.caller(0, Application.TIMEOUT_MILLIS)) {
            cluster.await(goal, () -> {
                var _ = caller.connect();
                work.on(caller);
                return "";
            });
        }
    }

    private boolean isReadAt(int node) {
        return cluster.questions().ask(node, "CLIENT", "LIST").contains("cmd=kv.backup");
    }

    private Path directory(String name) {
        return cluster.fleet().dataDirectory(Cluster.FOUNDER).resolveSibling(name);
    }

    private String[] withTarget(String... words) {
        List<String> rest =
                target.isEmpty() ? List.of(directory("online-backups").toString()) : target;
        return Stream.concat(Stream.of(words), rest.stream()).toArray(String[]::new);
    }

    /// @param began the writes before this moment must be restored
    /// @param followed the same for the `raft` namespaces
    private void inNewCluster(
            int size, String moreSettings, Ledgers.Moment began, Ledgers.Moment followed, Work<AdminClient> restore)
            throws IOException {
        Path folder = directory("restored-" + size);
        Folders.renew(folder);
        List<Application> banks =
                ledgers.applications().stream().filter(Bank.class::isInstance).toList();
        String settings = Cluster.SETTINGS + moreSettings
                + (banks.isEmpty() ? "" : Bank.configuration())
                + "murmur.cluster.replicas = " + Math.min(size, Cluster.REPLICAS) + "\n";
        Path program = cluster.questions().program();
        try (MurmurFleet fleet =
                new MurmurFleet(Site.onLoopback(size), program, folder, MurmurFleet.SHORT_LIVED, settings)) {
            var questions = new AdminClient(
                    fleet, program, List.of(), List.of(), cluster.questions().limitMillis());
            for (int node = 0; node < size; node++) {
                fleet.start(node);
            }
            for (int node = 0; node < size; node++) {
                questions.awaitReady(node);
            }
            restore.on(questions);
            judge(fleet, began, followed, banks);
        }
        Folders.remove(folder);
    }

    private void restore(AdminClient questions) throws IOException {
        restore(questions, withTarget("restore", "--from"));
    }

    private void restore(AdminClient questions, String... command) throws IOException {
        String output = questions.succeed(0, command);
        cluster.say("restore into " + questions.nodes().size() + ": "
                + output.lines().dropWhile(line -> !line.startsWith("Restored")).toList());
        // Reads of `passive` keys may be stale until the replicas are equal.
        questions.awaitAgreement(0);
    }

    private void judge(MurmurFleet restored, Ledgers.Moment began, Ledgers.Moment followed, List<Application> banks)
            throws IOException {
        for (Kind kind : Kind.all()) {
            // The killed node may have had the only copy of a later asynchronous write.
            Ledgers.Moment backedUp = kind.isSynchronous() ? began : inspection.agreed();
            long time = (WITH_FEED.contains(kind) ? followed : backedUp).of(kind);
            try (Client client = new Client(restored, 0, kind, ledgers)) {
                for (int page : ledgers.of(kind).pagesChangedAfter(0)) {
                    cluster.await("the restored cluster reads " + kind.namespace(), () -> client.read(page, time));
                }
            }
            inspection.readRows(restored, 0, kind, time);
        }
        for (Application bank : banks) {
            retryUntilSuccess(restored, "the restored cluster serves " + bank.name(), bank::check);
        }
        for (LargeCollections large : collections()) {
            retryUntilSuccess(
                    restored,
                    "the restored cluster serves " + large.name(),
                    caller -> large.checkCopy(caller, followed.nanos()));
        }
        cluster.supervise();
    }

    private List<LargeCollections> collections() {
        return ledgers.applications().stream()
                .filter(LargeCollections.class::isInstance)
                .map(LargeCollections.class::cast)
                .toList();
    }
}
