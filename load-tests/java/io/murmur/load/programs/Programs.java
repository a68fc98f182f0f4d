package io.murmur.load.programs;

import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.Leader;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Readiness;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `load-tests/run redis-programs`. It exits with 0 if all selected programs ran and passed, with 1 if
/// one did not, and with 2 if the options are invalid.
@Command(
        name = "load-tests/run redis-programs",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Runs queues, caches, sessions and locks with their real libraries on three nodes, all at once.")
public final class Programs implements Callable<Integer> {
    private static final int INSTALL_SECONDS = 600;
    private static final int CHECK_SECONDS = 120;
    private static final int PROGRESS_SECONDS = 60;
    private static final int STEADY_MILLIS = 2_000;
    private static final int TIMEOUT_MILLIS = 6_000;
    /// The number of iterations to wait for. It exceeds the number that a program has in flight when a node is
    /// killed.
    private static final int TURNS = 10;

    @Parameters(paramLabel = "NAME", description = "Of ${COMPLETION-CANDIDATES}; all by default.")
    private List<Program> names = new ArrayList<>();

    @Option(
            names = "--kill",
            description = "Kill nodes with SIGKILL and restart them. Every second kill hits the leader.")
    private boolean isKilling;

    @Option(names = "--times", description = "Number of kills with --kill (default: ${DEFAULT-VALUE}).")
    private int times = 8;

    @Option(names = "--spare", description = "Connect the programs to one follower, which is never killed.")
    private boolean isSparing;

    @Option(
            names = "--sentinel",
            description =
                    "Run the programs NAME-sentinel and glide-MODE, which use no load balancer, instead of the others."
                            + " --kill then kills the master.")
    private boolean isSentinel;

    @Option(names = "--sentinel-port", description = "With --sentinel: use sentinel ports instead of the plain ports.")
    private boolean hasSentinelPorts;

    @Option(names = "--one-master", description = "With --sentinel: set murmur.redis.masters = one.")
    private boolean hasOneMaster;

    @Option(
            names = "--leaderless",
            description = "Run rails-cache, django, keyv, spring-session and rate-limiter in an active namespace while"
                    + " a node is killed, and on both sides of network partitions in a passive one.")
    private boolean isLeaderless;

    @Option(names = "--only", description = "With --leaderless: run only this part, of ${COMPLETION-CANDIDATES}.")
    private List<LeaderlessDrill.Part> parts = new ArrayList<>();

    @Option(names = "--redis", description = "Use one redis-server instead of Murmur.")
    private boolean isRedis;

    @Mixin
    private DrillOptions options = new DrillOptions("target/programs-data", "load-tests/results/redis-programs.txt");

    private final List<RunningProgram> programs = new ArrayList<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Programs()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        int kills = options.checked(this::kills);
        Path folder = options.newFolder();
        if (isLeaderless) {
            var drill = new LeaderlessDrill(options.program(), folder, selected());
            Findings findings = drill.run(parts.isEmpty() ? List.of(LeaderlessDrill.Part.values()) : parts);
            options.writeReport(findings.report());
            return findings.exitCode();
        }
        List<InetSocketAddress> free =
                Ports.free(6).stream().map(Ports::loopback).toList();
        List<InetSocketAddress> plain = free.subList(0, 3);
        List<InetSocketAddress> sentinels = hasSentinelPorts ? free.subList(3, 6) : plain;
        try (Fleet fleet = isRedis ? new SingleRedis(folder.resolve("redis")) : murmur(folder, plain, sentinels)) {
            List<Integer> nodes = start(fleet);
            List<Integer> connected = isSparing ? List.of(nodes.removeLast()) : nodes;
            startPrograms(
                    isRedis
                            ? List.of(fleet.address(0))
                            : connected.stream().map(plain::get).toList(),
                    isSentinel ? portLists(fleet, plain, sentinels) : Map.of(),
                    folder);
            if (isSentinel) {
                killMasters(fleet, plain, kills);
            } else {
                killLeaderAndFollowers(fleet, nodes, kills);
            }
            finishPrograms();
            // Detect a node that has exited by itself.
            awaitNodes(fleet);
            return report(kills) ? 0 : 1;
        } finally {
            for (RunningProgram program : programs) {
                program.close();
            }
        }
    }

    private int kills() {
        if (times < 1) {
            throw new IllegalArgumentException("--times must be at least 1");
        }
        if (isSparing && isRedis) {
            throw new IllegalArgumentException("--redis has no follower for --spare");
        }
        if (isSentinel && (isSparing || isRedis)) {
            throw new IllegalArgumentException("--sentinel cannot be combined with --spare or --redis");
        }
        if (!isSentinel && (hasSentinelPorts || hasOneMaster)) {
            throw new IllegalArgumentException("--sentinel-port and --one-master need --sentinel");
        }
        if (isLeaderless ? isKilling || isSparing || isSentinel || isRedis : !parts.isEmpty()) {
            throw new IllegalArgumentException(
                    "--only needs --leaderless, which cannot be combined with --kill, --spare, --sentinel or --redis");
        }
        if (isLeaderless && !names.stream().allMatch(Program::takesRequests)) {
            throw new IllegalArgumentException("--leaderless runs only the programs that --help names for it");
        }
        if (!names.stream().allMatch(this::canRun)) {
            throw new IllegalArgumentException("NAME-sentinel and glide-MODE need --sentinel, which runs no others;"
                    + " glide-list also needs --one-master, and predis-sentinel needs that or --sentinel-port");
        }
        return isKilling ? times : 0;
    }

    private List<Program> selected() {
        return (names.isEmpty() ? EnumSet.allOf(Program.class) : EnumSet.copyOf(names))
                .stream().filter(this::canRun).toList();
    }

    private boolean canRun(Program program) {
        return program.findsNodes() == isSentinel
                && (program.takesRequests() || !isLeaderless)
                && (program != Program.GLIDE_LIST || hasOneMaster)
                && (program != Program.PREDIS_SENTINEL || hasOneMaster || hasSentinelPorts);
    }

    private static Map<String, List<InetSocketAddress>> portLists(
            Fleet fleet, List<InetSocketAddress> plain, List<InetSocketAddress> sentinels) {
        List<InetSocketAddress> cluster =
                IntStream.range(0, fleet.size()).mapToObj(fleet::address).toList();
        return Map.of("SENTINELS", sentinels, "PLAIN_PORTS", plain, "CLUSTER_PORTS", cluster);
    }

    private void killLeaderAndFollowers(Fleet fleet, List<Integer> nodes, int kills) throws IOException {
        for (int kill = 0; kill < kills; kill++) {
            int place = isRedis || kill % 2 == 0 ? 0 : 1 + kill / 2 % (nodes.size() - 1);
            System.err.printf("Kill %d of %d: %s%n", kill + 1, kills, place == 0 ? "the leader" : "a follower");
            killAndRestart(fleet, nodes.get(place));
        }
    }

    /// Kills the current master `kills` times. The master is looked up on a node other than the last killed one,
    /// because such a node has directed the programs to their current master.
    private void killMasters(Fleet fleet, List<InetSocketAddress> plain, int kills) throws IOException {
        int node = 0;
        for (int kill = 0; kill < kills; kill++) {
            try (RespClient sentinel = new RespClient(plain.get((node + 1) % plain.size()), TIMEOUT_MILLIS)) {
                String master = String.valueOf(sentinel.call("SENTINEL", "get-master-addr-by-name", "mymaster"));
                node = plain.indexOf(
                        Ports.loopback(Integer.parseInt(master.lines().toList().getLast())));
            }
            System.err.printf("Kill %d of %d: the master, node %d%n", kill + 1, kills, node);
            killAndRestart(fleet, node);
        }
    }

    private Fleet murmur(Path folder, List<InetSocketAddress> plain, List<InetSocketAddress> sentinels)
            throws IOException {
        var fleet = new MurmurFleet(
                options.program(),
                folder.resolve("murmur"),
                MurmurFleet.SHORT_LIVED,
                "murmur.namespaces { default.protocol = raft, locks.protocol = paxos }\n"
                        + (hasOneMaster ? "murmur.redis.masters = one\n" : ""));
        for (int node = 0; node < fleet.size(); node++) {
            String sentinelPort = hasSentinelPorts
                    ? "murmur.ports.sentinel = " + sentinels.get(node).getPort() + "\n"
                    : "";
            fleet.configure(node, "murmur.ports.single = " + plain.get(node).getPort() + "\n" + sentinelPort);
        }
        return fleet;
    }

    /// Starts all nodes and returns them. The first node in the list is the leader whenever it runs.
    private List<Integer> start(Fleet fleet) throws IOException {
        List<Integer> nodes = new ArrayList<>();
        for (int node = 0; node < fleet.size(); node++) {
            fleet.start(node);
            nodes.add(node);
        }
        awaitNodes(fleet);
        Collections.swap(nodes, 0, isRedis ? 0 : Leader.of(fleet));
        return nodes;
    }

    private static void awaitNodes(Fleet fleet) throws IOException {
        for (int node = 0; node < fleet.size(); node++) {
            InetSocketAddress address = fleet.address(node);
            try {
                Readiness.await("node " + node, PROGRESS_SECONDS, List.of(), () -> takesWrites(address));
            } catch (IOException e) {
                throw new IOException(e.getMessage() + "\n" + fleet.logTail(node), e);
            }
        }
    }

    private static boolean takesWrites(InetSocketAddress node) throws IOException {
        try (RespClient client = new RespClient(node, TIMEOUT_MILLIS)) {
            return "OK".equals(client.call("SET", "ready", "yes"));
        }
    }

    /// Starts the programs one after another, because programs in the same language share an installation.
    private void startPrograms(
            List<InetSocketAddress> nodes, Map<String, List<InetSocketAddress>> portLists, Path folder)
            throws IOException {
        for (Program name : selected()) {
            System.err.println("Starting " + name);
            programs.add(new RunningProgram(name, nodes, portLists, folder));
            programs.getLast().await("version", 1, INSTALL_SECONDS);
        }
        awaitAll("ready", 1, CHECK_SECONDS);
        awaitAll("done", TURNS, PROGRESS_SECONDS);
    }

    /// Kills and restarts a node. A Murmur node stays down until every program has made progress without it.
    private void killAndRestart(Fleet fleet, int node) throws IOException {
        if (fleet instanceof MurmurFleet murmur) {
            // Fleet.kill suspends the process for a moment first, which a crash does not.
            ProcessHandle.of(murmur.pid(node)).ifPresent(ProcessHandle::destroyForcibly);
        }
        fleet.kill(node);
        programs.forEach(RunningProgram::noteKill);
        if (isRedis) {
            fleet.start(node);
        }
        awaitAll("done", TURNS, PROGRESS_SECONDS);
        if (!isRedis) {
            fleet.start(node);
        }
        awaitNodes(fleet);
        Pause.millis(STEADY_MILLIS);
    }

    private void finishPrograms() throws IOException {
        for (RunningProgram program : programs) {
            program.stopTurns();
        }
        awaitAll("finished", 1, CHECK_SECONDS);
        programs.forEach(program -> program.awaitWork(CHECK_SECONDS));
    }

    private void awaitAll(String word, int count, int seconds) throws IOException {
        for (RunningProgram program : programs) {
            program.await(word, count, seconds);
        }
    }

    private boolean report(int kills) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add((isRedis ? "redis-server, " : "Murmur, ") + kills + " kills" + (isSparing ? " of other nodes" : "")
                + (hasSentinelPorts ? ", sentinel ports" : "") + (hasOneMaster ? ", one master" : ""));
        lines.add(RunningProgram.HEAD);
        boolean allPassed = true;
        for (RunningProgram program : programs) {
            allPassed &= program.report(lines::add);
        }
        options.writeReport(lines);
        return allPassed;
    }
}
