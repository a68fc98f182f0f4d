package io.murmur.load.operator;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Folders;
import io.murmur.load.drill.Region;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Site;
import io.murmur.server.http.status.LinkStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Links a second region to the cluster under load, and then cuts, restores, loses and rebuilds it. After each return,
/// it must serve all data.
record OtherRegion(Cluster cluster, Ledgers ledgers, Writers writers, Inspection inspection, String settings) {

    private static final String NAME = "west";
    private static final int WRITES_BEFORE = 40;
    private static final int KILL_MILLIS_MAX = 2_000;
    private static final int DOWN_MILLIS = 4_000;

    /// For how long a restored region gets the chance to harm the other one.
    private static final int RESTORED_SECONDS = 8;

    private static final String ABSENT = "null";

    void linkAndLose(RandomGenerator random) throws IOException {
        inspection.awaitWrites(Kind.all(), WRITES_BEFORE);
        Path folder = cluster.fleet().dataDirectory(Cluster.FOUNDER).resolveSibling(NAME);
        Folders.renew(folder);
        List<Integer> ports = Ports.free(Site.INTERNAL + 2);
        String all = settings + addedNamespaces() + "murmur.cluster.replicas = 1\nmurmur.ports.single = "
                + ports.getLast() + "\n";
        AdminClient first = cluster.questions();
        try (MurmurFleet fleet =
                        new MurmurFleet(besideFounder(ports), first.program(), folder, MurmurFleet.SHORT_LIVED, all);
                Region east = new Region("east", first, cluster.members());
                Region west = new Region(
                        NAME,
                        new AdminClient(
                                fleet, first.program(), List.of(ports.getLast()), List.of(), first.limitMillis()),
                        List.of(0))) {
            link(east, west, random);
            judge(west, random);
            cutOneWay(east, west, random);
            restore(east, west, random);
            judge(west, random);
            replace(east, west, random);
            judge(west, random);
            cluster.say("the region " + NAME + " is lost");
        }
        commit("unlink", NAME);
        Folders.remove(folder);
    }

    /// A node is killed while the new region copies the data.
    private void link(Region east, Region west, RandomGenerator random) throws IOException {
        start(west);
        west.admin().succeed(0, "plan", "link", east.name(), east.url());
        west.admin().succeed(0, "plan", "commit");
        commit("link", NAME, west.url());
        int victim = cluster.shuffled(random).getFirst();
        cluster.pass(random.nextInt(KILL_MILLIS_MAX));
        cluster.kill(victim);
        cluster.pass(DOWN_MILLIS);
        cluster.start(victim);
        cluster.awaitReady(cluster.members());
    }

    private static void start(Region west) throws IOException {
        west.admin().nodes().start(0);
        west.admin().awaitReady(0);
    }

    private void awaitLinks(Region east, Region west, String state) throws IOException {
        long beganNanos = System.nanoTime();
        for (Region region : List.of(east, west)) {
            cluster.await(
                    region.name() + " shows the link as " + state, () -> region.hasLink(state) ? "" : "it does not");
        }
        cluster.say("the link is " + state + " in both regions after "
                + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos) + " ms");
    }

    private void cutOneWay(Region east, Region west, RandomGenerator random) throws IOException {
        awaitLinks(east, west, LinkStatus.UP);
        Region unreachable = random.nextBoolean() ? east : west;
        cluster.say("cut the connections into " + unreachable.name());
        unreachable.setCut(true);
        awaitLinks(east, west, LinkStatus.DOWN);
        Commands.Ended verified = cluster.command(Cluster.FOUNDER, "verify");
        if (verified.exit() == 0 || !verified.output().contains(NAME + "/")) {
            throw new IOException("murmur verify does not name the region that is cut off: " + verified.output());
        }
        unreachable.setCut(false);
        awaitLinks(east, west, LinkStatus.UP);
    }

    /// Puts back a copy of the other region's directory, which holds keys that both have since deleted and purged.
    private void restore(Region east, Region west, RandomGenerator random) throws IOException {
        MurmurFleet fleet = west.admin().nodes();
        List<String> deleted = newKeys(random);
        List<String> late = newKeys(random);
        write(east, deleted);
        awaitValues(west, deleted);
        Path copy = fleet.dataDirectory(0).resolveSibling("copy");
        fleet.stop(0);
        Folders.copy(fleet.dataDirectory(0), copy);
        start(west);
        awaitLinks(east, west, LinkStatus.UP);

        write(west, late);
        awaitValues(east, late);
        for (String key : deleted) {
            cluster.await(key + " is deleted", () -> unless("[01]", east.ask("DEL", key)));
        }
        writers.use(List.of());
        cluster.retryUntilSuccess(Cluster.FOUNDER, "verify");
        cluster.await(
                "both regions purge", () -> east.hasPurgedAll() && west.hasPurgedAll() ? "" : "deleted keys remain");
        writers.use(Kind.all());

        cluster.say("put an earlier copy in place of the disk of " + NAME);
        fleet.kill(0);
        Folders.remove(fleet.dataDirectory(0));
        Files.move(copy, fleet.dataDirectory(0));
        start(west);
        awaitLinks(east, west, LinkStatus.DOWN);
        for (int second = 0; second < RESTORED_SECONDS; second++) {
            cluster.pass(1_000);
            List<String> wrong = wrongValues(east, late, deleted);
            if (!wrong.isEmpty() || !east.hasLink(LinkStatus.DOWN) || !west.hasLink(LinkStatus.DOWN)) {
                throw new IOException("the restored region is not kept off the link: " + wrong);
            }
        }

        Path saved = copy.resolveSibling("saved");
        rebuild(east, west, late, deleted, "--from", east.name(), "--save", saved.toString(), Cluster.ACCEPT_LOSS);
        inspection.require("rebuild-region", Files.isDirectory(saved) ? List.of() : List.of("it has saved nothing"));
    }

    /// Loses the other region for good, and brings in an empty one under its name.
    private void replace(Region east, Region west, RandomGenerator random) throws IOException {
        MurmurFleet fleet = west.admin().nodes();
        List<String> arrived = newKeys(random);
        write(west, arrived);
        awaitValues(east, arrived);
        cluster.say("kill -9 " + NAME + ", and wipe its disk");
        fleet.kill(0);
        Folders.remove(fleet.dataDirectory(0));
        inspection.awaitWrites(Kind.all(), WRITES_BEFORE);
        start(west);
        rebuild(east, west, arrived, List.of(), "--from", east.name() + "=" + east.url());
    }

    /// Runs `rebuild-region`. Then the links must be up, and both regions must have exactly the `present` keys.
    private void rebuild(Region east, Region west, List<String> present, List<String> deleted, String... options)
            throws IOException {
        String[] words =
                Stream.concat(Stream.of("rebuild-region"), Stream.of(options)).toArray(String[]::new);
        Commands.Ended ended = cluster.commandAt(west.admin(), words);
        if (ended.exit() != 0) {
            throw new IOException("murmur rebuild-region has failed: " + ended.output());
        }
        List<String> wrong = new ArrayList<>(wrongValues(west, present, deleted));
        wrong.addAll(wrongValues(east, present, deleted));
        if (!west.hasLink(LinkStatus.UP)) {
            wrong.add("the link is not up in " + NAME);
        }
        inspection.require("rebuild-region", wrong);
        awaitLinks(east, west, LinkStatus.UP);
    }

    /// Returns a new key in each leaderless namespace. The value of such a key is its name.
    private static List<String> newKeys(RandomGenerator random) {
        long number = random.nextLong();
        return Kind.where(kind -> !kind.hasLog()).stream()
                .map(kind -> kind.key("region-" + number))
                .toList();
    }

    private static String unless(String pattern, String answer) {
        return answer.matches(pattern) ? "" : answer;
    }

    private void write(Region region, List<String> keys) throws IOException {
        for (String key : keys) {
            cluster.await(region.name() + " sets " + key, () -> unless("OK", region.ask("SET", key, key)));
        }
    }

    private void awaitValues(Region region, List<String> keys) throws IOException {
        cluster.await(
                region.name() + " has the new keys", () -> String.join("; ", wrongValues(region, keys, List.of())));
    }

    private static List<String> wrongValues(Region region, List<String> present, List<String> deleted) {
        List<String> wrong = new ArrayList<>();
        for (String key : Stream.concat(present.stream(), deleted.stream()).toList()) {
            String read = region.ask("GET", key);
            if (!read.equals(present.contains(key) ? key : ABSENT)) {
                wrong.add(region.name() + " reads " + key + " as " + read);
            }
        }
        return wrong;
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

    private void commit(String... change) throws IOException {
        cluster.retryUntilSuccess(
                Cluster.FOUNDER,
                Stream.concat(Stream.of("plan"), Stream.of(change)).toArray(String[]::new));
        cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "commit");
    }

    /// Once `verify` has found the regions equal, each must serve all writes that the other has acknowledged.
    private void judge(Region region, RandomGenerator random) throws IOException {
        AdminClient west = region.admin();
        String counter = Kind.ACTIVE.key("from-" + NAME + "-" + random.nextLong());
        inspection.awaitWrites(Kind.all(), WRITES_BEFORE);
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
        writers.use(Kind.all());
    }
}
