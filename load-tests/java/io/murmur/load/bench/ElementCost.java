package io.murmur.load.bench;

import io.murmur.load.drill.Folders;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.MurmurTarget;
import io.murmur.load.target.RedisTarget;
import io.murmur.load.target.RespClient;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures how long one client takes to change a single element of a large collection. It measures each Murmur node,
/// and a Redis that waits for one replica. The servers take turns, so that changing conditions affect them equally.
@Command(
        name = "load-tests/run element-cost",
        mixinStandardHelpOptions = true,
        description = "Times a change of one element in large collections, beside Redis with WAIT 1.")
public final class ElementCost implements Callable<Integer> {
    private static final List<String> COMMANDS = List.of("ZINCRBY", "LPUSH", "HSET");
    private static final List<String> WAIT = List.of("WAIT", "1", "2000");
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int AT_ONCE = 20;
    private static final int TURN = 100;

    @Option(names = "--elements", description = "Of each collection (default: ${DEFAULT-VALUE}).")
    private int elements = 100_000;

    @Option(
            names = "--rounds",
            description = "Measured turns of 100 changes, after twice as many to warm up (default: ${DEFAULT-VALUE}).")
    private int rounds = 30;

    @Option(names = "--data", description = "Directory for the servers' data (default: ${DEFAULT-VALUE}).")
    private Path data = Path.of("target/element-cost");

    private final Random random = new Random(1);

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ElementCost()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        Folders.renew(data);
        Path folder = data.toAbsolutePath();
        try (Target redis = new RedisTarget(folder.resolve("redis"));
                Target murmur = new MurmurTarget(new MurmurFleet(
                        Path.of("bin/murmur").toAbsolutePath(),
                        folder.resolve("murmur"),
                        Map.of(),
                        "murmur.namespaces.default.protocol = raft\n"))) {
            fill(redis);
            fill(murmur);
            List<InetSocketAddress> servers = new ArrayList<>(redis.addresses());
            servers.addAll(murmur.addresses());
            measure(servers, 2 * rounds);
            print(measure(servers, rounds));
        }
        return 0;
    }

    private List<String> change(String command, int element) {
        String number = Integer.toString(random.nextInt(1_000_000));
        return switch (command) {
            case "ZINCRBY" -> List.of(command, "scores", number, "player:" + element);
            case "LPUSH" -> List.of(command, "jobs", "job:" + number);
            default -> List.of(command, "fields", "field:" + element, number);
        };
    }

    private void fill(Target target) throws IOException {
        try (RespClient client = new RespClient(target.addresses().getFirst(), TIMEOUT_MILLIS)) {
            for (int from = 0; from < elements; from += AT_ONCE) {
                ask(
                        client,
                        IntStream.range(from, Math.min(elements, from + AT_ONCE))
                                .boxed()
                                .flatMap(element -> COMMANDS.stream().map(command -> change(command, element)))
                                .toList());
            }
        }
    }

    private static void ask(RespClient client, List<List<String>> commands) throws IOException {
        client.sendAll(commands);
        for (int i = 0; i < commands.size(); i++) {
            client.receive();
        }
    }

    /// Returns the latencies in nanoseconds, by command and server. Redis is the first server.
    private long[][][] measure(List<InetSocketAddress> servers, int turns) throws IOException {
        long[][][] nanos = new long[COMMANDS.size()][servers.size()][turns * TURN];
        for (int turn = 0; turn < turns * servers.size(); turn++) {
            int server = turn % servers.size();
            try (RespClient client = new RespClient(servers.get(server), TIMEOUT_MILLIS)) {
                for (int i = 0; i < TURN * COMMANDS.size(); i++) {
                    List<String> change = change(COMMANDS.get(i / TURN), random.nextInt(elements));
                    long began = System.nanoTime();
                    ask(client, server == 0 ? List.of(change, WAIT) : List.of(change));
                    nanos[i / TURN][server][turn / servers.size() * TURN + i % TURN] = System.nanoTime() - began;
                }
            }
        }
        return nanos;
    }

    private void print(long[][][] nanos) throws IOException {
        System.out.printf(
                Locale.ROOT,
                "%s%n%,d elements; median ms, and as a multiple of Redis. One of the nodes leads.%n%n",
                Machine.description(),
                elements);
        System.out.println("| | Redis with WAIT 1 | node 1 | node 2 | node 3 |\n|---|--:|--:|--:|--:|");
        for (int command = 0; command < COMMANDS.size(); command++) {
            double redis = medianMillis(nanos[command][0]);
            System.out.println(Arrays.stream(nanos[command])
                    .map(ElementCost::medianMillis)
                    .map(millis -> String.format(Locale.ROOT, "%.2f (%.2f)", millis, millis / redis))
                    .collect(Collectors.joining(" | ", "| " + COMMANDS.get(command) + " | ", " |")));
        }
    }

    private static double medianMillis(long[] nanos) {
        return Arrays.stream(nanos).sorted().toArray()[nanos.length / 2] / 1e6;
    }
}
