package io.murmur.load.operator;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Folders;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Links a second region to the cluster under load, checks the data that it serves, and then loses it.
record OtherRegion(Cluster cluster, Ledgers ledgers, Writers writers, Inspection inspection, String settings) {

    private static final String NAME = "west";
    private static final int WRITES_BEFORE = 40;
    private static final int KILL_MILLIS_MAX = 2_000;
    private static final int DOWN_MILLIS = 4_000;

    /// A node is killed while the new region copies the data.
    void linkAndLose(RandomGenerator random) throws IOException {
        inspection.awaitWrites(Kind.all(), WRITES_BEFORE);
        Path folder = cluster.fleet().dataDirectory(Cluster.FOUNDER).resolveSibling(NAME);
        Folders.renew(folder);
        List<Integer> ports = Ports.free(Site.INTERNAL + 2);
        String all = settings + addedNamespaces() + "murmur.cluster.replicas = 1\nmurmur.ports.single = "
                + ports.getLast() + "\n";
        AdminClient east = cluster.questions();
        try (MurmurFleet fleet =
                new MurmurFleet(besideFounder(ports), east.program(), folder, MurmurFleet.SHORT_LIVED, all)) {
            var west = new AdminClient(fleet, east.program(), List.of(ports.getLast()), List.of(), east.limitMillis());
            fleet.start(0);
            west.awaitReady(0);
            west.succeed(0, "plan", "link", "east", urlOf(east));
            west.succeed(0, "plan", "commit");
            commit("link", NAME, urlOf(west));

            int victim = cluster.shuffled(random).getFirst();
            cluster.pass(random.nextInt(KILL_MILLIS_MAX));
            cluster.kill(victim);
            cluster.pass(DOWN_MILLIS);
            cluster.start(victim);
            cluster.awaitReady(cluster.members());
            inspection.awaitWrites(Kind.all(), WRITES_BEFORE);
            judge(west, Kind.ACTIVE.key("from-" + NAME + "-" + random.nextLong()));
            cluster.say("the region " + NAME + " is lost");
        }
        writers.use(Kind.all());
        commit("unlink", NAME);
        Folders.remove(folder);
    }

    /// Returns the settings of the namespaces that earlier steps have added, because both regions need the same ones.
    private String addedNamespaces() throws IOException {
        return Objects.requireNonNull(
                        cluster.questions().status(Cluster.FOUNDER).cluster())
                .namespaces()
                .stream()
                .filter(namespace -> namespace.name().startsWith(Plans.ADDED))
                .map(namespace ->
                        "murmur.namespaces." + namespace.name() + ".protocol = " + namespace.protocol() + "\n")
                .collect(Collectors.joining());
    }

    /// Returns a site of one node on the founder's machine, which all nodes can reach.
    private Site besideFounder(List<Integer> ports) {
        Site site = cluster.fleet().site();
        return new Site() {
            @Override
            public int nodes() {
                return 1;
            }

            @Override
            public String host(int node) {
                return site.host(Cluster.FOUNDER);
            }

            @Override
            public int port(int node, int server) {
                return ports.get(server);
            }

            @Override
            public List<String> inside(int node) {
                return site.inside(Cluster.FOUNDER);
            }
        };
    }

    private static String urlOf(AdminClient region) {
        return "redis://" + region.nodes().site().host(0) + ":"
                + region.plainPorts().getFirst();
    }

    private void commit(String... change) throws IOException {
        cluster.retryUntilSuccess(
                Cluster.FOUNDER,
                Stream.concat(Stream.of("plan"), Stream.of(change)).toArray(String[]::new));
        cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "commit");
    }

    /// Once `verify` has found the regions equal, each must serve all writes that the other has acknowledged.
    private void judge(AdminClient west, String counter) throws IOException {
        writers.use(List.of());
        long beganNanos = System.nanoTime();
        cluster.await(NAME + " has its first copy", () -> {
            String answer = west.ask(0, "EXISTS", counter);
            return answer.equals("0") ? "" : answer;
        });
        String written = west.ask(0, "INCRBY", counter, "7");
        cluster.retryUntilSuccess(Cluster.FOUNDER, "verify");
        String read = cluster.questions().ask(Cluster.FOUNDER, "GET", counter);
        inspection.require(
                "verify",
                written.equals("7") && read.equals("7")
                        ? List.of()
                        : List.of(NAME + " has counted " + written + ", and the first region reads " + read));
        for (Kind kind : Kind.where(kind -> !kind.hasLog())) {
            try (Client client = new Client(west.nodes(), 0, kind, ledgers)) {
                for (int page : ledgers.of(kind).pagesChangedAfter(0)) {
                    cluster.await(NAME + " reads " + kind.namespace(), () -> client.read(page));
                }
            }
            inspection.readRows(west.nodes(), 0, kind, beganNanos);
        }
        cluster.supervise();
    }
}
