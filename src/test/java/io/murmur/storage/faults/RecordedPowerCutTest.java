package io.murmur.storage.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.storage.DataDirectory;
import io.murmur.storage.Directories;
import io.murmur.storage.Opening;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Durability on real files. The file operations of a process are recorded, and power cuts are simulated at
/// random moments. The data directory that is left must open and hold a prefix of the steps, with at least all
/// acknowledged ones. Its content must be that of [io.murmur.storage.model.ModelDataDirectory], which is the
/// disk of the simulator.
///
/// The steps reuse segments of the log, and cause checkpoints with and without table files. They overwrite rows,
/// and delete events and snapshots. One checkpoint with files is cut at each of its steps.
/// `-Dmurmur.cuts` sets the number of power cuts, and `-Dmurmur.cuts.seed` the seed.
@Execution(ExecutionMode.CONCURRENT)
class RecordedPowerCutTest {

    private static final int STEPS = 400;
    private static final long SEED = Long.getLong("murmur.cuts.seed", 7);
    private static final int CUTS = Integer.getInteger("murmur.cuts", Tier.choose(3, 30));

    @TempDir
    private Path folder;

    private Path library;

    @BeforeEach
    void compile() throws Exception {
        library = Interposer.compile(folder, "diskrecord");
    }

    @Test
    void powerCutsKeepAcknowledgedSteps() throws Exception {
        DiskRecord record = record(SEED, true);
        assertTrue(record.renamed(".log") > 2, "logs are used again");
        assertTrue(record.made("checkpoint.new") > 4, "checkpoints write files");
        assertEquals(List.of(), violations(record, SEED));
    }

    /// Shows that the check can fail: here steps are acknowledged without a sync.
    @Full
    @Test
    void noticesAcknowledgementsBeforeTheSync() throws Exception {
        List<String> violations = violations(record(8, false), 8);
        assertTrue(
                violations.stream().anyMatch(violation -> violation.contains("steps were acknowledged, which make")),
                () -> "nobody noticed what is lost: " + violations);
    }

    private DiskRecord record(long seed, boolean synced) throws Exception {
        Path record = folder.resolve("record");
        ProcessBuilder builder = JavaProgram.of(
                WorkloadProgram.class,
                data().toString(),
                acknowledgements(),
                Long.toString(seed),
                Integer.toString(STEPS),
                Boolean.toString(synced));
        builder.environment().put("LD_PRELOAD", library.toString());
        builder.environment().put("DISK_RECORD", record.toString());
        builder.environment().put("DISK_RECORD_BELOW", data().toString());
        Process process = builder.inheritIO().start();
        assertTrue(process.waitFor(4, TimeUnit.MINUTES), "the process does not end");
        assertEquals(0, process.exitValue());
        return DiskRecord.read(record);
    }

    private Path data() {
        return folder.resolve("data");
    }

    private String acknowledgements() {
        return data() + "-acknowledged";
    }

    private List<String> violations(DiskRecord record, long seed) throws IOException {
        Random random = new Random(seed);
        Workload workload = new Workload(seed, STEPS);
        List<Integer> acknowledgements = record.writesTo(acknowledgements());
        assertEquals(STEPS, acknowledgements.size(), "every step was acknowledged");
        List<String> violations = new ArrayList<>();
        List<Integer> moments =
                new ArrayList<>(moments(acknowledgements, record.entries().size(), random));
        moments.addAll(stepsOfACheckpoint(record));
        for (int end : moments) {
            int acknowledged =
                    (int) acknowledgements.stream().filter(at -> at < end).count();
            var loss = random.nextBoolean() ? DiskRecord.Loss.ALL : DiskRecord.Loss.SECTORS;
            Path cut = folder.resolve("cut");
            record.cut(end, data(), cut, loss, random);
            String violation = judge(cut, workload, acknowledged);
            if (!violation.isEmpty()) {
                violations.add("cut behind entry " + end + ", " + loss + " lost: " + violation);
            }
            Directories.delete(cut);
        }
        return violations;
    }

    /// Half of the moments come right after an acknowledgement, the others anywhere after the first one.
    private static List<Integer> moments(List<Integer> acknowledgements, int entries, Random random) {
        int first = acknowledgements.getFirst() + 1;
        return IntStream.range(0, CUTS)
                .mapToObj(number -> number % 2 == 0
                        ? acknowledgements.get(random.nextInt(acknowledgements.size())) + 1
                        : first + random.nextInt(entries - first))
                .toList();
    }

    /// Returns the moments after each sync of RocksDB and each change of a name, for a checkpoint and the beginning of
    /// the next one.
    private static List<Integer> stepsOfACheckpoint(DiskRecord record) {
        List<Integer> files = record.creationsOf("checkpoint.new");
        return IntStream.range(files.get(1), files.get(4))
                .filter(at -> record.isStepOfRocksDb(at))
                .mapToObj(at -> at + 1)
                .limit(Tier.choose(16, 100))
                .toList();
    }

    private static String judge(Path cut, Workload workload, int acknowledged) throws IOException {
        Opening opening = DataDirectory.open(cut, WorkloadProgram.TINY, false, new SplittableRandom(1), failure -> {
            throw new IllegalStateException(failure);
        });
        if (opening instanceof Opening.Refused refused) {
            return refused.message();
        }
        try (DataDirectory dataDirectory = ((Opening.Opened) opening).dataDirectory()) {
            if (!Workload.hasMatchingIndexes(dataDirectory)) {
                return "the indexes do not match";
            }
            String held = workload.held(dataDirectory).toString();
            int most = Math.min(workload.steps().size(), acknowledged + WorkloadProgram.AT_ONCE);
            boolean isPrefix = IntStream.rangeClosed(acknowledged, most)
                    .anyMatch(count -> workload.after(count).toString().equals(held));
            return isPrefix
                    ? ""
                    : acknowledged + " steps were acknowledged, which make\n" + workload.after(acknowledged)
                            + "\nbut there is\n" + held;
        }
    }
}
