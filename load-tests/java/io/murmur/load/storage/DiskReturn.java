package io.murmur.load.storage;

import io.murmur.load.bench.Builds;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.ProcessCpu;
import io.murmur.load.target.RaftTarget;
import io.murmur.load.target.RespClient;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run resources disk-return`, which checks that deleted data leaves the disks of all replicas.
@Command(
        name = "load-tests/run resources disk-return",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Fills a namespace of each protocol on three nodes, removes the data in different ways, and then"
                + " writes nothing. Exits with 1 unless the table files of every node shrink to a fifth in time.")
public final class DiskReturn implements Callable<Integer> {

    private static final List<String> PROTOCOLS = List.of("raft", "paxos", "active", "passive");
    private static final int MIB = 1 << 20;
    private static final int SMALL_BYTES = 8 << 10;
    private static final int LARGE_BYTES = 256 << 10;
    private static final int PIPELINE_BYTES = MIB;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int ATTEMPTS_MAX = 5;
    private static final int IDLE_SECONDS = 10;

    /// The share of its table files that a node may keep.
    private static final double REMAINING_SHARE_MAX = 0.2;

    /// The ways to remove data. Each gets an equal part of a namespace.
    private enum Removal {
        DELETE_SMALL(SMALL_BYTES),
        DELETE_LARGE(LARGE_BYTES),
        SHORTEN(LARGE_BYTES),
        EXPIRE(SMALL_BYTES),
        /// Deletes hashes of several fields.
        DELETE_HASH(LARGE_BYTES);

        private static final int FIELDS = 64;

        private final int valueBytes;

        Removal(int valueBytes) {
            this.valueBytes = valueBytes;
        }

        List<String> write(String key, String value) {
            if (this != DELETE_HASH) {
                return List.of("SET", key, value);
            }
            List<String> words = new ArrayList<>(List.of("HSET", key));
            int length = value.length() / FIELDS;
            for (int field = 0; field < FIELDS; field++) {
                words.addAll(List.of("field" + field, value.substring(field * length, (field + 1) * length)));
            }
            return List.copyOf(words);
        }

        List<String> remove(String key) {
            return switch (this) {
                case DELETE_SMALL, DELETE_LARGE, DELETE_HASH -> List.of("DEL", key);
                case SHORTEN -> List.of("SET", key, "short");
                case EXPIRE -> List.of("PEXPIRE", key, "1000");
            };
        }
    }

    @Option(names = "--mebibytes", description = "The data of each protocol (default: ${DEFAULT-VALUE}).")
    private int mebibytes = 50;

    @Option(names = "--seconds", description = "The time in which the space must return (default: ${DEFAULT-VALUE}).")
    private int seconds = 240;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/disk-return.txt");

    private final Random random = new Random(1);

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new DiskReturn()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        return new Builds().run(options, "Disk space after deletes", options.checked(this::conditions), this::measure);
    }

    private List<String> conditions() {
        if (mebibytes < 30 || seconds <= 0) {
            throw new IllegalArgumentException("--mebibytes must be at least 30, and --seconds must be positive");
        }
        return List.of(mebibytes + " MiB of random values in each of " + PROTOCOLS);
    }

    private boolean measure(Path program, Path folder, List<String> report) throws IOException {
        StringBuilder settings = new StringBuilder();
        PROTOCOLS.forEach(name -> settings.append("murmur.namespaces." + name + ".protocol = " + name + "\n"));
        try (RaftTarget target = new RaftTarget("all", program, folder, MurmurFleet.SHORT_LIVED, settings.toString());
                RespClient client = new RespClient(target.plainAddress(0), TIMEOUT_MILLIS)) {
            MurmurFleet fleet = target.fleet();
            sendAll(client, false);
            // The replicas of the passive namespace fetch the last writes, and the shard writes a checkpoint.
            Pause.millis(5_000);
            List<Long> full = tableBytes(fleet);
            report.add(describe("full", fleet));
            sendAll(client, true);
            long began = System.nanoTime();
            long waited = 0;
            while (!hasShrunk(fleet, full) && waited < seconds) {
                Pause.millis(1_000);
                waited = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
            }
            report.add(describe(waited + " s after the last removal", fleet));
            boolean hasShrunk = hasShrunk(fleet, full);
            report.add(idleCpu(fleet));
            if (!hasShrunk) {
                report.add("\nFAILED: the space has not returned on every node");
            }
            return hasShrunk;
        }
    }

    /// Writes or removes all data.
    private void sendAll(RespClient client, boolean removes) throws IOException {
        for (String protocol : PROTOCOLS) {
            for (Removal removal : Removal.values()) {
                String prefix = protocol + ":" + removal + ":";
                int count = (int) ((long) mebibytes * MIB / Removal.values().length / removal.valueBytes);
                send(
                        client,
                        count,
                        PIPELINE_BYTES / removal.valueBytes,
                        number -> removes
                                ? removal.remove(prefix + number)
                                : removal.write(prefix + number, randomText(removal.valueBytes)));
            }
        }
    }

    private static void send(RespClient client, int count, int depth, IntFunction<List<String>> command)
            throws IOException {
        for (int first = 0; first < count; first += depth) {
            List<List<String>> pipeline = IntStream.range(first, Math.min(count, first + depth))
                    .mapToObj(command)
                    .toList();
            for (int attempt = 1; !pipeline.isEmpty(); attempt++) {
                pipeline = sendOnce(client, pipeline, attempt < ATTEMPTS_MAX);
            }
        }
    }

    /// Returns the commands that have failed, which a busy machine may cause. All of them can be retried.
    private static List<List<String>> sendOnce(RespClient client, List<List<String>> pipeline, boolean mayFail)
            throws IOException {
        List<List<String>> failed = new ArrayList<>();
        client.sendAll(pipeline);
        for (List<String> command : pipeline) {
            try {
                var _ = client.receive();
            } catch (RespClient.RefusedException error) {
                if (!mayFail) {
                    throw error;
                }
                failed.add(command);
            }
        }
        return failed;
    }

    private String randomText(int length) {
        byte[] bytes = new byte[length / 4 * 3];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static boolean hasShrunk(MurmurFleet fleet, List<Long> full) {
        List<Long> current = tableBytes(fleet);
        return IntStream.range(0, fleet.size())
                .allMatch(node -> current.get(node) <= REMAINING_SHARE_MAX * full.get(node));
    }

    private static List<Long> tableBytes(MurmurFleet fleet) {
        return IntStream.range(0, fleet.size())
                .mapToObj(node -> bytesIn(fleet.dataDirectory(node).toFile(), ".sst"))
                .toList();
    }

    /// Returns the size of the files with this ending. Files that are deleted meanwhile count as empty.
    private static long bytesIn(File file, String ending) {
        File[] children = file.listFiles();
        if (children == null) {
            return file.getName().endsWith(ending) ? file.length() : 0;
        }
        long bytes = 0;
        for (File child : children) {
            bytes += bytesIn(child, ending);
        }
        return bytes;
    }

    private static String describe(String moment, MurmurFleet fleet) {
        List<String> nodes = new ArrayList<>();
        for (int node = 0; node < fleet.size(); node++) {
            File directory = fleet.dataDirectory(node).toFile();
            nodes.add(bytesIn(directory, ".sst") / MIB + " of " + bytesIn(directory, "") / MIB);
        }
        return "- " + moment + ": the table files of the nodes take " + String.join(", ", nodes) + " MiB";
    }

    private static String idleCpu(MurmurFleet fleet) throws IOException {
        List<Long> pids = IntStream.range(0, fleet.size()).mapToObj(fleet::pid).toList();
        long before = ProcessCpu.ofProcesses(pids);
        Pause.millis(IDLE_SECONDS * 1_000L);
        double cores = (double) (ProcessCpu.ofProcesses(pids) - before) / TimeUnit.SECONDS.toMicros(IDLE_SECONDS);
        return String.format(Locale.ROOT, "- afterwards, each node uses %.1f %% of a core", 100 * cores / fleet.size());
    }
}
