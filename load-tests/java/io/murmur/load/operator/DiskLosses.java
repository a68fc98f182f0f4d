package io.murmur.load.operator;

import io.murmur.load.drill.Folders;
import io.murmur.load.scene.FaultInjector;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.membership.rejoin.ClusterNote;
import io.murmur.storage.OriginFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The actions in which disks lose data, with the repairs that `src/docs/operate/recovery.md` describes. Each action
/// needs a healthy cluster at its start, and records in the ledgers which writes may be lost.
final class DiskLosses {

    private static final int WRITES = 10;
    /// The time for nodes to learn the progress of each other's disks, which they report four times a second.
    private static final long NOTICE_MILLIS = 2_000;
    /// How long the drill gives a node that must not serve the chance to serve anyway.
    private static final long TEMPT_MILLIS = 4_000;
    /// The default of `murmur.formation.founder-wait`.
    private static final long FOUNDER_WAIT_MILLIS = 5_000;

    /// A check that runs after nodes have started with empty disks, and before `murmur recover`.
    interface BeforeRecovery {
        void run(List<Integer> emptied) throws IOException;
    }

    private final Cluster cluster;
    private final Ledgers ledgers;
    private final Writers writers;
    private final Inspection inspection;
    private final Plans plans;
    private final FaultInjector hittable;

    DiskLosses(
            Cluster cluster,
            Ledgers ledgers,
            Writers writers,
            Inspection inspection,
            Plans plans,
            FaultInjector hittable) {
        this.cluster = cluster;
        this.ledgers = ledgers;
        this.writers = writers;
        this.inspection = inspection;
        this.plans = plans;
        this.hittable = hittable;
    }

    /// Wipes the disk of any node but the founder.
    void wipeOther(RandomGenerator random) throws IOException {
        List<Integer> others = cluster.membersExcept(List.of(Cluster.FOUNDER));
        wipe(others.get(random.nextInt(others.size())), random);
    }

    /// Wipes the disk of the first node. If the cluster has grown from this node, its configuration lists no other
    /// node.
    void wipeFounder(RandomGenerator random) throws IOException {
        wipe(Cluster.FOUNDER, random);
    }

    /// Wipes and replaces a disk. Half of the time, a service manager starts the empty node before the operator
    /// acts. If the node has a note of its cluster, all other nodes are down at that time.
    private void wipe(int victim, RandomGenerator random) throws IOException {
        int asked = cluster.membersExcept(List.of(victim)).getFirst();
        inspection.awaitWrites(Kind.all(), WRITES);
        cluster.kill(victim);
        cluster.wipe(victim);
        ledgers.acceptLossOfOneDisk(inspection.agreed());
        if (random.nextBoolean()) {
            boolean hasNote = Files.exists(ClusterNote.pathFor(cluster.fleet().dataDirectory(victim)));
            List<Integer> absent = hasNote ? cluster.membersExcept(List.of(victim)) : List.of();
            absent.forEach(cluster::kill);
            cluster.start(victim);
            cluster.await(
                    "the empty node answers HTTP",
                    () -> cluster.questions().status(victim).node().state().isEmpty() ? "it has no state" : "");
            cluster.pass(FOUNDER_WAIT_MILLIS + TEMPT_MILLIS);
            inspection.readIfServed(victim);
            cluster.kill(victim);
            for (int node : absent) {
                cluster.start(node);
            }
            cluster.awaitReady(absent);
        }
        cluster.retryUntilSuccess(asked, "plan", "replace", MurmurFleet.name(victim));
        cluster.retryUntilSuccess(asked, "plan", "commit", "--no-watch");
        cluster.start(victim);
        cluster.awaitReady(List.of(victim));
        inspection.readIfServed(victim);
        plans.watch(asked, Cluster.REPLICAS);
        inspection.resolveTransactionsOf(victim);
    }

    /// Silently rolls a disk back to a snapshot that was taken while its node was running. The writes after the
    /// snapshot were acknowledged while a second node was down. The third node, which has the only remaining copy
    /// of these writes, is then down for a while.
    void rollBack(RandomGenerator random) throws IOException {
        List<Integer> nodes = cluster.shuffled(random);
        int victim = nodes.get(0);
        int absent = nodes.get(1);
        int witness = nodes.get(2);
        // Usually omit namespaces without a log, because their writes alone would reveal the old disk.
        List<Kind> written = random.nextInt(4) == 0 ? Kind.all() : Kind.where(Kind::hasLog);
        writers.use(written);
        cluster.pass(NOTICE_MILLIS);
        Ledgers.Moment taken = ledgers.now();
        Path snapshot = snapshot(victim);
        cluster.kill(absent);
        inspection.awaitWrites(written, 2 * WRITES);
        writers.use(List.of());
        cluster.pass(NOTICE_MILLIS);

        cluster.kill(victim);
        cluster.replaceDisk(victim, snapshot);
        ledgers.acceptLossOfOneDisk(taken);
        cluster.startOnOldDisk(victim);
        // Murmur can detect the old disk only while a node with newer information is up.
        cluster.await(MurmurFleet.name(victim) + " has heard from the other nodes", () -> hasHeard(victim, witness));
        cluster.pass(TEMPT_MILLIS);

        cluster.kill(witness);
        cluster.start(absent);
        cluster.await(MurmurFleet.name(absent) + " has heard from the other nodes", () -> hasHeard(absent, victim));
        cluster.pass(TEMPT_MILLIS);
        inspection.readIfServed(absent);
        cluster.start(witness);
        writers.use(Kind.all());
    }

    private String hasHeard(int node, int other) throws IOException {
        boolean isHeard = cluster.questions().status(node).members().stream()
                .anyMatch(member -> member.name().equals(MurmurFleet.name(other)) && member.reachable());
        return isHeard ? "" : "it does not reach " + MurmurFleet.name(other);
    }

    /// Copies all files at one point in time, like a volume snapshot.
    private Path snapshot(int node) throws IOException {
        cluster.say("take a snapshot of the disk of " + MurmurFleet.name(node));
        Path snapshot = cluster.placeFor("snapshot", node);
        hittable.begin(NodeFault.PAUSED, Set.of(node));
        try {
            // A thread that is in a system call finishes it before it stops.
            Pause.millis(200);
            Folders.copy(cluster.fleet().dataDirectory(node), snapshot);
            // A snapshot of a volume cannot be told from the original, unlike this copy of its files.
            Files.deleteIfExists(snapshot.resolve(OriginFile.NAME));
        } finally {
            hittable.end(NodeFault.PAUSED, Set.of(node));
        }
        return snapshot;
    }

    /// Backs up one node, and restores it after further writes.
    void restoreOne(RandomGenerator random) throws IOException {
        int victim = cluster.shuffled(random).getFirst();
        Ledgers.Moment before = ledgers.now();
        backUp(victim);
        inspection.awaitWrites(Kind.all(), WRITES);
        cluster.stop(victim);
        ledgers.acceptLossOfOneDisk(before);
        restore(victim);
    }

    /// Backs up all nodes, one at a time, and restores all after further writes.
    void restoreAll(RandomGenerator random) throws IOException {
        List<Integer> nodes = cluster.shuffled(random);
        inspection.awaitWrites(Kind.all(), WRITES);
        Ledgers.Moment before = ledgers.now();
        for (int node : nodes) {
            backUp(node);
        }
        inspection.awaitWrites(Kind.all(), WRITES);
        nodes.forEach(cluster::kill);
        ledgers.acceptLossOfMajority(before);
        for (int node : nodes) {
            restore(node);
        }
        recover(nodes);
    }

    private void backUp(int node) throws IOException {
        cluster.stop(node);
        String data = cluster.fleet().dataDirectory(node).toString();
        cluster.runOffline(
                "backup",
                "--data",
                data,
                "--to",
                cluster.placeFor("backup", node).toString());
        cluster.start(node);
        cluster.awaitReady(List.of(node));
    }

    private void restore(int node) throws IOException {
        Path backup = cluster.placeFor("backup", node);
        cluster.runOffline("backup", "--verify", backup.toString());
        cluster.replaceDisk(node, backup);
        cluster.start(node, Cluster.ACCEPT_LOSS);
    }

    /// Wipes two disks at once, and repairs the cluster with `murmur recover`.
    void loseMajority(RandomGenerator random, BeforeRecovery check) throws IOException {
        List<Integer> victims = cluster.shuffled(random).subList(0, 2);
        inspection.awaitWrites(Kind.all(), WRITES);
        victims.forEach(cluster::kill);
        ledgers.acceptLossOfMajority(inspection.agreed());
        for (int node : victims) {
            cluster.wipe(node);
        }
        Map<Integer, List<Integer>> oldLists = new TreeMap<>();
        for (int node : victims) {
            oldLists.put(node, cluster.list(node, cluster.members()));
            cluster.start(node);
        }
        check.run(victims);
        // The survivor may have been restored in an earlier step. Its newer data is what the operator wants here.
        recover(cluster.membersExcept(victims), "--keep-newer");
        cluster.awaitReady(victims);
        // The next deployment restores the old configuration files.
        for (Map.Entry<Integer, List<Integer>> old : oldLists.entrySet()) {
            cluster.list(old.getKey(), old.getValue());
        }
    }

    private void recover(List<Integer> left, String... flags) throws IOException {
        for (int node : left) {
            cluster.await(
                    MurmurFleet.name(node) + " knows its cluster",
                    () -> cluster.questions().status(node).cluster() == null ? "it does not" : "");
        }
        Stream<String> words =
                Stream.of("recover", "--nodes", String.join(",", Cluster.names(left)), Cluster.ACCEPT_LOSS);
        cluster.retryUntilSuccess(
                left.getFirst(), Stream.concat(words, Stream.of(flags)).toArray(String[]::new));
        inspection.requireService("recover", left);
    }
}
