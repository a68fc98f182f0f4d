package io.murmur.load.operator;

import io.murmur.load.drill.Folders;
import io.murmur.load.drill.Questions;
import io.murmur.load.target.Caller;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Backs up the running cluster while one of its nodes is killed, and restores the backup into other clusters.
///
/// @param target see [OperatorPlan#backupTarget]
record OnlineBackups(Cluster cluster, Ledgers ledgers, Writers writers, Inspection inspection, List<String> target) {

    private static final List<Integer> SIZES = List.of(1, 5);
    private static final int WRITES_BEFORE = 40;
    private static final int KILL_MILLIS_MAX = 3_000;
    private static final int DOWN_MILLIS = 8_000;

    /// Makes the backup of a few keys take several seconds.
    private static final String MIB_PER_SECOND = "0.002";

    void backUpAndRestore(RandomGenerator random) throws IOException {
        inspection.awaitWrites(Kind.all(), WRITES_BEFORE);
        List<Integer> nodes = cluster.shuffled(random);
        int victim = nodes.get(random.nextInt(2));
        Ledgers.Moment began = ledgers.now();
        FutureTask<String> backup = new FutureTask<>(() -> cluster.questions()
                .succeed(nodes.getFirst(), withTarget("backup", "--max-rate", MIB_PER_SECOND, "--to")));
        Thread.ofPlatform().daemon().start(backup);
        // Nodes must be known to the command before the one that it asks first can fail.
        cluster.await("the backup has begun", () -> backup.isDone() || isReadAt(nodes.getFirst()) ? "" : "it has not");
        cluster.pass(random.nextInt(KILL_MILLIS_MAX));
        cluster.say(backup.isDone() ? "the backup has ended already" : "the backup is running");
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
            restore(size, began);
        }
        writers.use(Kind.all());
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

    private void restore(int size, Ledgers.Moment began) throws IOException {
        Path folder = directory("restored-" + size);
        Folders.renew(folder);
        List<Application> banks =
                ledgers.applications().stream().filter(Bank.class::isInstance).toList();
        String settings = Cluster.SETTINGS
                + (banks.isEmpty() ? "" : Bank.configuration())
                + "murmur.cluster.replicas = " + Math.min(size, Cluster.REPLICAS) + "\n";
        Path program = cluster.questions().program();
        try (MurmurFleet fleet =
                new MurmurFleet(Site.onLoopback(size), program, folder, MurmurFleet.SHORT_LIVED, settings)) {
            var questions = new Questions(
                    fleet, program, List.of(), List.of(), cluster.questions().limitMillis());
            for (int node = 0; node < size; node++) {
                fleet.start(node);
            }
            for (int node = 0; node < size; node++) {
                questions.awaitReady(node);
            }
            cluster.say("restore into " + size + ": "
                    + questions
                            .succeed(0, withTarget("restore", "--from"))
                            .lines()
                            .filter(line -> line.endsWith(" keys."))
                            .toList());
            // Reads of `passive` keys may lag until the replicas are equal.
            questions.awaitAgreement(0);
            judge(fleet, began, banks);
        }
        Folders.remove(folder);
    }

    private void judge(MurmurFleet restored, Ledgers.Moment began, List<Application> banks) throws IOException {
        for (Kind kind : Kind.all()) {
            // The killed node may have had the only copy of a later asynchronous write.
            long time = (kind.isSynchronous() ? began : inspection.agreed()).of(kind);
            try (Client client = new Client(restored, 0, kind, ledgers)) {
                for (int page : ledgers.of(kind).pagesChangedAfter(0)) {
                    cluster.await("the restored cluster reads " + kind.namespace(), () -> client.read(page, time));
                }
            }
        }
        try (Caller caller = restored.caller(0, Application.TIMEOUT_MILLIS)) {
            for (Application bank : banks) {
                cluster.await("the restored cluster serves " + bank.name(), () -> {
                    var _ = caller.connect();
                    bank.check(caller);
                    return "";
                });
            }
        }
        cluster.supervise();
    }
}
