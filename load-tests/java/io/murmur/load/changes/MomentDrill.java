package io.murmur.load.changes;

import io.murmur.load.drill.DrillOptions;
import io.murmur.resp.Reply;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run restore-moment`. Its script describes the drill.
@Command(name = "load-tests/run restore-moment", mixinStandardHelpOptions = true, sortOptions = false)
public final class MomentDrill implements Callable<Integer> {

    private static final int ACCOUNTS = 16;
    private static final int CLIENTS = 6;
    private static final long MARGIN_MILLIS = 50;
    private static final long FAULT_MILLIS = 4_000;
    private static final String NAMESPACES =
            "one { protocol = raft, changes = 1h }, bank { protocol = raft, together = off, commit = three-phase,"
                    + " changes = 1h }";

    @Option(names = "--kills", description = "The nodes to kill, one after the other (default: ${DEFAULT-VALUE}).")
    private int kills = 3;

    @Option(names = "--moments", description = "The random moments to restore (default: ${DEFAULT-VALUE}).")
    private int moments = 20;

    @Option(names = "--seed", description = "Chooses the transfers and the moments (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Mixin
    private final DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/restore-moment.txt");

    /// A transfer also adds its own description to the set `log` of its namespace.
    private record Transfer(
            String namespace, String id, int from, int to, int amount, long sentMillis, long repliedMillis) {

        String member() {
            return id + " " + from + " " + to + " " + amount;
        }
    }

    private final Queue<Transfer> acknowledged = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> sentMillis = new ConcurrentHashMap<>();
    private final List<String> faults = new ArrayList<>();
    private volatile boolean isWriting = true;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new MomentDrill()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        try (FeedFleet fleet =
                new FeedFleet(options.program(), options.newFolder().toAbsolutePath(), NAMESPACES)) {
            try (RedisConnection connection = fleet.connect(0)) {
                FeedFleet.call(connection, "MSET", "one:0", "0");
                FeedFleet.call(connection, "MSET", "bank:0", "0");
            }
            fleet.run("backup", "follow", fleet.target(), "--once");
            long firstMillis = System.currentTimeMillis();
            transferThroughFaults(fleet);
            long lastMillis = System.currentTimeMillis();
            try (RedisConnection connection = fleet.connect(0)) {
                FeedFleet.call(connection, "FLUSHALL");
            }
            fleet.run("restore", "--from", fleet.target(), "--before-flush");
            check(fleet, "one", "one:", Long.MAX_VALUE);
            check(fleet, "bank", "bank:", Long.MAX_VALUE);
            SplittableRandom random = new SplittableRandom(seed);
            for (int i = 0; i < moments; i++) {
                long millis = random.nextLong(firstMillis, lastMillis);
                String namespace = i % 4 == 0 ? "one" : "bank";
                fleet.run(
                        "restore",
                        "--from",
                        fleet.target(),
                        "--at",
                        Long.toString(millis),
                        "--prefix",
                        namespace + ":",
                        "--as",
                        "copy-",
                        "--exact");
                check(fleet, namespace, "copy-", millis);
            }
        }
        List<String> lines = new ArrayList<>(faults.stream().limit(20).toList());
        lines.add("%d acknowledged transfers of %d, %d killed nodes, %d moments: %d faults"
                .formatted(acknowledged.size(), sentMillis.size(), kills, moments, faults.size()));
        options.writeReport(lines);
        return faults.isEmpty() && !acknowledged.isEmpty() ? 0 : 1;
    }

    /// Every node leads groups of the spread namespace, and one of them leads the other namespace.
    private void transferThroughFaults(FeedFleet fleet) throws IOException, InterruptedException {
        Process follower = fleet.start("backup", "follow", fleet.target());
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            try {
                IntStream.range(0, CLIENTS).forEach(client -> threads.execute(() -> transfer(fleet, client)));
                for (int kill = 0; kill < kills; kill++) {
                    int node = kill % fleet.nodes.size();
                    Pause.millis(FAULT_MILLIS);
                    fleet.nodes.kill(node);
                    Pause.millis(FAULT_MILLIS);
                    fleet.nodes.start(node);
                    fleet.awaitServing(node);
                    follower.destroyForcibly().waitFor();
                    follower = fleet.start("backup", "follow", fleet.target());
                }
                Pause.millis(2 * FAULT_MILLIS);
            } finally {
                isWriting = false;
            }
        } finally {
            follower.destroyForcibly().waitFor();
        }
    }

    private void transfer(FeedFleet fleet, int client) {
        SplittableRandom random = new SplittableRandom(seed * CLIENTS + client);
        for (int number = 0; isWriting; number++) {
            var transfer = new Transfer(
                    client < 2 ? "one" : "bank",
                    client + "-" + number,
                    random.nextInt(ACCOUNTS),
                    random.nextInt(ACCOUNTS),
                    random.nextInt(1, 1_000),
                    System.currentTimeMillis(),
                    0);
            try (RedisConnection connection = fleet.connect(random.nextInt(fleet.nodes.size()))) {
                send(connection, transfer);
            } catch (IOException _) {
                // The outcome is unknown, so the restore may or may not have this transfer.
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    private void send(RedisConnection connection, Transfer transfer) throws IOException {
        String prefix = transfer.namespace + ":";
        sentMillis.put(transfer.member(), transfer.sentMillis);
        FeedFleet.call(connection, "MULTI");
        FeedFleet.call(connection, "DECRBY", prefix + transfer.from, Integer.toString(transfer.amount));
        FeedFleet.call(connection, "INCRBY", prefix + transfer.to, Integer.toString(transfer.amount));
        FeedFleet.call(connection, "SADD", prefix + "log", transfer.member());
        if (connection.call("EXEC") instanceof Reply.Array) {
            acknowledged.add(new Transfer(
                    transfer.namespace,
                    transfer.id,
                    transfer.from,
                    transfer.to,
                    transfer.amount,
                    transfer.sentMillis,
                    System.currentTimeMillis()));
        }
    }

    /// The log must have what was acknowledged before the moment and nothing that was sent after it. Each account must
    /// be the sum of its logged transfers. The margins allow for the nodes' estimate of the time.
    private void check(FeedFleet fleet, String namespace, String prefix, long millis) throws IOException {
        String moment = namespace + (millis == Long.MAX_VALUE ? " before the flush" : " at " + millis);
        try (RedisConnection connection = fleet.connect(0)) {
            Set<String> log = Resp.elements(FeedFleet.call(connection, "SMEMBERS", prefix + "log")).stream()
                    .map(Resp::text)
                    .collect(Collectors.toSet());
            acknowledged.stream()
                    .filter(transfer -> transfer.namespace.equals(namespace)
                            && transfer.repliedMillis + MARGIN_MILLIS < millis
                            && !log.contains(transfer.member()))
                    .forEach(transfer -> faults.add(moment + " lacks " + transfer));
            long[] balances = new long[ACCOUNTS];
            for (String member : log) {
                String[] words = member.split(" ", -1);
                balances[Integer.parseInt(words[1])] -= Long.parseLong(words[3]);
                balances[Integer.parseInt(words[2])] += Long.parseLong(words[3]);
                if (sentMillis.getOrDefault(member, Long.MAX_VALUE) - MARGIN_MILLIS > millis) {
                    faults.add(moment + " has the later transfer " + member);
                }
            }
            for (int account = 0; account < ACCOUNTS; account++) {
                long stored = Resp.number(FeedFleet.call(connection, "GET", prefix + account), 0);
                if (stored != balances[account]) {
                    faults.add(moment + " has " + stored + " in account " + account + ", but its transfers add up to "
                            + balances[account]);
                }
            }
        }
    }
}
