package io.murmur.load.operator;

import io.murmur.load.drill.Folders;
import io.murmur.server.http.status.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.random.RandomGenerator;

/// The action in which the operator puts old file copies in place of all data directories but one, and starts those
/// nodes while the last one is down. The operator then notices the mistake and brings the newer directories back, so
/// no write may be lost, and no read may return old data.
record CopiedDisks(Cluster cluster, Writers writers, Inspection inspection) {

    private static final int WRITES = 10;
    /// How long the drill gives the copies the chance to serve.
    private static final long TEMPT_MILLIS = 6_000;

    void startCopies(RandomGenerator random) throws IOException {
        List<Integer> all = cluster.shuffled(random);
        List<Integer> copied = all.subList(1, all.size());
        for (int node : all) {
            cluster.stop(node);
        }
        for (int node : copied) {
            Folders.copy(cluster.fleet().dataDirectory(node), cluster.placeFor("copy", node));
        }
        startAll(all);
        inspection.awaitWrites(Kind.all(), WRITES);
        writers.use(List.of());
        for (int node : all) {
            cluster.stop(node);
        }

        for (int node : copied) {
            Files.move(cluster.fleet().dataDirectory(node), cluster.placeFor("newer", node));
            Files.createDirectory(cluster.fleet().dataDirectory(node));
            cluster.replaceDisk(node, cluster.placeFor("copy", node));
            cluster.start(node);
        }
        for (int node : copied) {
            cluster.await("the copies have met", () -> hasMet(node, copied.size()));
        }
        cluster.pass(TEMPT_MILLIS);
        for (int node : copied) {
            inspection.readIfServed(node);
        }

        copied.forEach(cluster::kill);
        for (int node : copied) {
            cluster.replaceDisk(node, cluster.placeFor("newer", node));
        }
        startAll(all);
        writers.use(Kind.all());
    }

    private String hasMet(int node, int count) throws IOException {
        NodeStatus status = cluster.questions().status(node);
        long reached =
                status.members().stream().filter(member -> member.reachable()).count();
        boolean hasSettled =
                status.node().state().equals("ready") || status.node().detail().contains("is a copy");
        return reached >= count && hasSettled ? "" : status.node().detail();
    }

    private void startAll(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            cluster.start(node);
        }
        cluster.awaitReady(nodes);
    }
}
