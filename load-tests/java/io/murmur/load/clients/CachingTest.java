package io.murmur.load.clients;

import io.murmur.load.drill.Folders;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `load-tests/run clients caching`, which checks client-side caches. It exits with 0 if every cache was
/// used and none served an old value for too long, with 1 otherwise, and with 2 if the options are invalid.
///
/// The first node receives the writes, and a reader program is connected to the second node. The third node is
/// killed, and later the reader's node too. The reader prints `ready`, and then `served KEY VALUE MILLIS` for the
/// last read that returned each value. When all keys have the value `end`, it prints `reads COUNT` and exits.
@Command(
        name = "load-tests/run clients caching",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures how long the caches of client libraries serve old values while nodes are killed.")
public final class CachingTest implements Callable<Integer> {

    private static final int VICTIM = 0;
    private static final int WRITER = 1;
    private static final int READER = 2;
    private static final int WRITE_PAUSE_MILLIS = 20;
    private static final int START_SECONDS = 300;
    private static final int END_SECONDS = 10;

    /// The documented bound on staleness, plus a margin for the client.
    private static final long STALE_MILLIS_MAX = 1_200;

    /// With default options, Jedis can take this long to notice that its own node has died. No server can change that.
    private static final int JEDIS_POOL_TEST_SECONDS = 30;

    private static final String OWN_NODE_KILLED = "4 its node killed";
    private static final double HIT_SHARE_MIN = 0.5;
    private static final Pattern GET_CALLS = Pattern.compile("cmdstat_get:calls=(\\d+)");

    /// The spread keys have different leaders. A `passive` namespace is left out, since its reads can be old anyway.
    private static final List<String> KEYS =
            List.of("one:a", "spread:a", "spread:b", "spread:c", "spread:d", "paxos:a", "paxos:b", "active:a");

    private static final String SETTINGS = """
        murmur.namespaces {
          one.protocol = raft
          spread { protocol = raft, together = off }
          paxos.protocol = paxos
          active.protocol = active
        }
        murmur.cluster.partitions = 16
        murmur.redis.server-name = redis
        """;

    @Parameters(paramLabel = "NAME", description = "jedis, jedis-checked, lettuce, node-redis and redis-py by default.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--seconds", description = "Seconds of writing in each phase (default: ${DEFAULT-VALUE}).")
    private int seconds = 5;

    @Option(names = "--data", description = "Directory for the nodes' data (default: ${DEFAULT-VALUE}).")
    private Path data = Path.of("target/caching-data");

    @Option(names = "--murmur", description = "Murmur's start script (default: ${DEFAULT-VALUE}).")
    private Path murmur = Path.of("bin/murmur");

    private record Write(String phase, long acknowledgedMillis) {}

    /// The acknowledged writes of each key. The value is the position in the list.
    private final Map<String, List<Write>> writes = new TreeMap<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new CachingTest()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> chosen =
                names.isEmpty() ? List.of("jedis", "jedis-checked", "lettuce", "node-redis", "redis-py") : names;
        chosen.forEach(CachingTest::programOf);
        Folders.renew(data);
        boolean allPassed = true;
        try (MurmurFleet fleet = new MurmurFleet(murmur.toAbsolutePath(), data.resolve("murmur"), Map.of(), SETTINGS)) {
            int port = Ports.free(1).getFirst();
            for (int node = 0; node < fleet.size(); node++) {
                fleet.configure(node, "murmur.ports.single = " + (node == READER ? port : 0) + "\n");
            }
            ClientCluster stage = new ClientCluster(fleet, new ClientCluster.Timing(0, 0, 0), data);
            stage.open();
            for (String name : chosen) {
                allPassed &= run(name, port, fleet, stage);
            }
        }
        return allPassed ? 0 : 1;
    }

    private static List<String> programOf(String name) {
        String folder = "STORY=load-tests/checks/clients.parts/caching.d/";
        return switch (name) {
            case "jedis" -> java(JedisReader.class, "default");
            case "jedis-checked" -> java(JedisReader.class, "checked");
            case "lettuce" -> java(LettuceReader.class);
            case "node-redis" ->
                List.of("env", folder + "node-redis.mjs", "load-tests/checks/clients.d/node-redis/start");
            case "redis-py" -> List.of("env", folder + "redis_py.py", "load-tests/checks/clients.d/redis-py/start");
            default -> throw new IllegalArgumentException("there is no client " + name);
        };
    }

    private static List<String> java(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        return command;
    }

    private boolean run(String name, int port, MurmurFleet fleet, ClientCluster stage)
            throws IOException, InterruptedException {
        writes.clear();
        writeAll(stage, "start");
        long misses = -getCalls(stage);
        List<String> command = new ArrayList<>(programOf(name));
        command.add(Integer.toString(port));
        command.addAll(KEYS);
        try (ClientProcess reader = new ClientProcess(command, data.resolve(name + ".err"))) {
            if (reader.awaitLine("ready", START_SECONDS)) {
                writeFor(stage, "1 all nodes up");
                fleet.kill(VICTIM);
                writeFor(stage, "2 one node killed");
                fleet.start(VICTIM);
                writeFor(stage, "3 node restarting");
                stage.awaitAll();
                misses += getCalls(stage);
                fleet.kill(READER);
                writeFor(stage, OWN_NODE_KILLED);
                fleet.start(READER);
                stage.awaitAll();
                writeFor(stage, "5 reconnected");
                for (String key : KEYS) {
                    write(stage, key, "end", "6 end");
                }
            }
            if (reader.awaitEnd(END_SECONDS + blindSecondsOf(name)) != 0) {
                System.out.println(name + ": FAILED, it has not read the last values\n" + reader.errorOutput());
                return false;
            }
            return report(name, reader.lines(), misses + getCalls(stage));
        }
    }

    private void writeFor(ClientCluster stage, String phase) throws IOException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (System.nanoTime() - endNanos < 0) {
            writeAll(stage, phase);
        }
    }

    private void writeAll(ClientCluster stage, String phase) throws IOException {
        for (String key : KEYS) {
            write(
                    stage,
                    key,
                    Integer.toString(writes.getOrDefault(key, List.of()).size()),
                    phase);
            Pause.millis(WRITE_PAUSE_MILLIS);
        }
    }

    private void write(ClientCluster stage, String key, String value, String phase) throws IOException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(END_SECONDS);
        while (!stage.ask(WRITER, "SET", key, value).equals("OK")) {
            if (System.nanoTime() - endNanos > 0) {
                throw new IOException("cannot write " + key);
            }
            Pause.millis(WRITE_PAUSE_MILLIS);
        }
        writes.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Write(phase, System.currentTimeMillis()));
    }

    private static long getCalls(ClientCluster stage) {
        Matcher calls = GET_CALLS.matcher(stage.ask(READER, "INFO", "commandstats"));
        return calls.find() ? Long.parseLong(calls.group(1)) : 0;
    }

    /// Returns how long a library may keep using its cache after its own node has died.
    private static int blindSecondsOf(String name) {
        return name.equals("jedis") ? JEDIS_POOL_TEST_SECONDS : 0;
    }

    private static long staleMillisMaxOf(String name, String phase) {
        return STALE_MILLIS_MAX + (phase.equals(OWN_NODE_KILLED) ? TimeUnit.SECONDS.toMillis(blindSecondsOf(name)) : 0);
    }

    private boolean report(String name, List<ClientProcess.Line> lines, long misses) {
        Map<String, List<Long>> staleMillis = new TreeMap<>();
        long reads = 0;
        for (ClientProcess.Line line : lines) {
            String[] words = line.text().split(" ", -1);
            if (words[0].equals("reads")) {
                reads = Long.parseLong(words[1]);
            } else if (words[0].equals("served")) {
                Write next = Objects.requireNonNull(writes.get(words[1])).get(Integer.parseInt(words[2]) + 1);
                staleMillis
                        .computeIfAbsent(next.phase(), _ -> new ArrayList<>())
                        .add(Math.max(0, Long.parseLong(words[3]) - next.acknowledgedMillis()));
            }
        }
        double hitShare = 1 - (double) misses / reads;
        boolean hasPassed = hitShare >= HIT_SHARE_MIN
                && staleMillis.entrySet().stream()
                        .allMatch(phase -> Collections.max(phase.getValue()) <= staleMillisMaxOf(name, phase.getKey()));
        System.out.printf(
                Locale.ROOT,
                "%s: %s, %d reads, %.1f%% from the cache. An old value was served after the acknowledgement for:%n",
                name,
                hasPassed ? "passed" : "FAILED",
                reads,
                100 * hitShare);
        staleMillis.forEach((phase, all) -> {
            Collections.sort(all);
            System.out.printf(
                    "  %-18s %4d writes, median %d ms, 99%% %d ms, longest %d ms%n",
                    phase, all.size(), all.get(all.size() / 2), all.get(all.size() * 99 / 100), all.getLast());
        });
        return hasPassed;
    }
}
