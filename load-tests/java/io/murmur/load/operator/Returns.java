package io.murmur.load.operator;

import io.murmur.load.drill.Folders;
import io.murmur.load.meter.Gauges;
import io.murmur.load.target.MurmurFleet;
import io.murmur.server.http.status.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/// The ways in which a self-repair action ends. Each method waits until the node that was missing is a full member
/// again, checks how it got there, and records in the ledgers whether writes may be lost.
record Returns(Cluster cluster, Ledgers ledgers, Inspection inspection, RepairWatch watch) {

    /// The parts of a data directory that a node must keep when it sets its data aside.
    private static final List<String> KEPT = List.of("identity", "db", "partitions");

    /// The time for a repair that was proposed just before the node returned to be decided.
    private static final long DECISION_MILLIS = 5_000;

    /// The node continues with its old data directory, and no write may be lost.
    void awaitUnchanged(int node) throws IOException {
        watch.awaitComplete(cluster.members());
        if (watch.hasNewId(node) || !setAsideBy(node).isEmpty()) {
            throw new IOException(MurmurFleet.name(node) + " has given up its data directory");
        }
    }

    /// The node gets its share into a new data directory.
    ///
    /// @param kinds the repairs that have not been awaited yet
    void awaitRefilled(int node, String... kinds) throws IOException {
        watch.awaitRepairs(cluster.membersExcept(List.of(node)), node, kinds);
        watch.awaitComplete(cluster.members());
        if (!watch.hasNewId(node)) {
            throw new IOException(MurmurFleet.name(node) + " serves from a data directory that was declared lost");
        }
        acceptLossOf(node);
    }

    /// The node sets its old data aside, and gets its share again. The operator then deletes the old data.
    void awaitRejoined(int node, String... kinds) throws IOException {
        awaitRefilled(node, kinds);
        watch.awaitLog(node, "sets its data aside");
        List<NodeStatus.SetAsideData> directories = setAsideBy(node);
        Path expected = cluster.fleet().dataDirectory(node).resolve("set-aside-1");
        if (directories.size() != 1
                || !Path.of(directories.getFirst().path()).equals(expected)
                || !KEPT.stream().map(expected::resolve).allMatch(Files::exists)
                || setAsideBytesOf(node) == 0) {
            throw new IOException(MurmurFleet.name(node) + " must keep and report " + KEPT + " in " + expected
                    + ", but reports " + directories + " and the metric " + setAsideBytesOf(node));
        }
        deleteOldData(node);
    }

    /// The node was away for longer than the drill intended, so it may or may not have been declared lost.
    void acceptAnyRepair(int node) throws IOException {
        cluster.say(MurmurFleet.name(node) + " was away for too long, so a rebuild is allowed");
        cluster.pass(DECISION_MILLIS);
        watch.awaitComplete(cluster.members());
        watch.acceptRepairs();
        if (watch.hasNewId(node)) {
            acceptLossOf(node);
            deleteOldData(node);
        }
    }

    /// A node acknowledges `passive` writes until it learns that it is lost, so their loss is accepted only now.
    private void acceptLossOf(int node) throws IOException {
        ledgers.acceptLossOfOneDisk(inspection.agreed());
        inspection.resolveTransactionsOf(node);
    }

    private void deleteOldData(int node) throws IOException {
        for (NodeStatus.SetAsideData old : setAsideBy(node)) {
            Path directory = cluster.fleet()
                    .dataDirectory(node)
                    .resolve(Path.of(old.path()).getFileName());
            cluster.say("delete " + directory.getFileName() + " of " + MurmurFleet.name(node));
            Folders.remove(directory);
        }
        cluster.await(
                MurmurFleet.name(node) + " reports no old data",
                () -> setAsideBy(node).isEmpty() && setAsideBytesOf(node) == 0 ? "" : "it reports some");
    }

    private List<NodeStatus.SetAsideData> setAsideBy(int node) throws IOException {
        return Objects.requireNonNullElse(cluster.questions().status(node).setAside(), List.of());
    }

    private long setAsideBytesOf(int node) throws IOException {
        return Gauges.of(cluster.fleet().httpServer(node)).sum("murmur_disk_set_aside_bytes");
    }
}
