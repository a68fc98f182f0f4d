package io.murmur.storage.faults;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.shard.ShardWorkload;
import io.murmur.storage.Directories;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests power cuts and disk failures in a process with complete shards, including the log, rows, checkpoints and
/// reused segments. With one replica, no other disk can hide a loss. With three replicas, all lose power at the same
/// moment.
///
/// `-Dmurmur.cuts` sets the number of power cuts, and `-Dmurmur.cuts.seed` the seed.
@Execution(ExecutionMode.CONCURRENT)
final class ShardDiskTest {

    private static final long SEED = Long.getLong("murmur.cuts.seed", 7);
    private static final int CUTS = Integer.getInteger("murmur.cuts", Tier.choose(3, 6));

    private final Path folder;
    private final Path data;
    private final Path acknowledgements;
    private final List<Process> started = new ArrayList<>();

    ShardDiskTest(@TempDir Path folder) {
        this.folder = folder;
        this.data = folder.resolve("data");
        this.acknowledgements = folder.resolve("data-acknowledged");
    }

    @AfterEach
    void end() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    private Process startUntilPause(int replicas, Map<String, String> environment) throws IOException {
        ProcessBuilder builder = JavaProgram.of(
                ShardWorkload.class, data.toString(), Integer.toString(replicas), acknowledgements.toString());
        builder.environment().putAll(environment);
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        started.add(process);
        assertTrue(process.inputReader(StandardCharsets.UTF_8).lines().anyMatch("paused"::equals));
        return process;
    }

    /// Returns the output of the process up to its exit.
    private static String finish(Process process, int exitCode) throws Exception {
        process.getOutputStream().close();
        assertTrue(process.waitFor(2, TimeUnit.MINUTES), "the process does not end");
        String said = process.inputReader(StandardCharsets.UTF_8).readAllAsString();
        assertEquals(exitCode, process.exitValue(), said);
        return said;
    }

    static List<Integer> replicaCounts() {
        return Tier.choose(List.of(1), List.of(1, 3));
    }

    @ParameterizedTest
    @MethodSource("replicaCounts")
    void powerCutsKeepAcknowledgedSteps(int replicas) throws Exception {
        Path file = folder.resolve("record");
        String library = Interposer.compile(folder, "diskrecord").toString();
        finish(
                startUntilPause(
                        replicas,
                        Map.of(
                                "LD_PRELOAD",
                                library,
                                "DISK_RECORD",
                                file.toString(),
                                "DISK_RECORD_BELOW",
                                data.toString())),
                0);
        DiskRecord record = DiskRecord.read(file);
        assertTrue(record.renamed(".log") > 0, "segments are used again");
        assertTrue(record.made(".sst") > 10, "tables are written");
        assertTrue(record.made("checkpoint.new") > 3, "checkpoints become tables");
        List<Integer> answers = record.writesTo(acknowledgements.toString());
        assertEquals(ShardWorkload.STEPS, answers.size());
        Random random = new Random(SEED);
        for (int number = 0; number < CUTS; number++) {
            int end = switch (number % 3) {
                case 0 -> answers.get(random.nextInt(answers.size())) + 1;
                case 1 -> random.nextInt(record.entries().size());
                default -> nearChangeOfName(record, random);
            };
            Path cut = cut(record, end, random);
            int acknowledged = (int) answers.stream().filter(at -> at < end).count();
            assertDoesNotThrow(
                    () -> ShardWorkload.assertRecovers(cut, replicas, acknowledged), "cut behind entry " + end);
        }
        // Show that the check can fail, by counting a step as acknowledged that never began.
        Path early = cut(record, answers.getFirst(), random);
        assertThrows(AssertionError.class, () -> ShardWorkload.assertRecovers(early, replicas, 2));
    }

    /// Files are rarely created, renamed and deleted, so chance alone would miss these moments.
    private static int nearChangeOfName(DiskRecord record, Random random) {
        var kinds =
                List.of(DiskRecord.Kind.NAMED, DiskRecord.Kind.LINK, DiskRecord.Kind.RENAME, DiskRecord.Kind.UNLINK);
        int size = record.entries().size();
        int[] changes = IntStream.range(0, size)
                .filter(at -> kinds.contains(record.entries().get(at).kind()))
                .toArray();
        return Math.min(size, changes[random.nextInt(changes.length)] + random.nextInt(12));
    }

    private Path cut(DiskRecord record, int end, Random random) throws IOException {
        Path cut = folder.resolve("cut");
        Directories.delete(cut);
        record.cut(end, data, cut, random.nextBoolean() ? DiskRecord.Loss.ALL : DiskRecord.Loss.SECTORS, random);
        return cut;
    }

    /// Error 5 is an I/O error of the device. Error 28 is a disk that fills up without warning.
    static Stream<Arguments> faults() {
        return Stream.of(
                        Arguments.of("log", "sync_fail=5"),
                        Arguments.of("rows", "write_fail=28"),
                        Arguments.of("log", "write_fail=28"),
                        Arguments.of("rows", "sync_fail=5"))
                .limit(Tier.choose(2, 4));
    }

    @ParameterizedTest
    @MethodSource("faults")
    @Full
    void endsWhenDiskFailsAndKeepsAcknowledgedSteps(String part, String fault) throws Exception {
        DiskFaults faults = new DiskFaults(folder);
        Process process = startUntilPause(1, faults.environment());
        faults.set("path=" + data.resolve("node0").resolve(part) + " " + fault);
        String said = finish(process, ShardWorkload.EXIT_FAILED);
        assertTrue(said.contains(part + " cannot be written"), said);
        int acknowledged = (int) Files.size(acknowledgements);
        if (part.equals("log")) {
            assertEquals(ShardWorkload.PAUSE_STEP, acknowledged, "nothing is acknowledged without the log");
        }
        ShardWorkload.assertRecovers(data, 1, acknowledged);
    }
}
