package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Full;
import io.murmur.testing.InstalledTool;
import io.murmur.testing.Seeds;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Runs `load-tests/run fuzz door` with a fixed seed and number of inputs. `-Dmurmur.seed` selects another seed. An
/// input that breaks the server is printed and kept in `target/fuzz`.
@Execution(ExecutionMode.CONCURRENT)
@Full
class FuzzIT {

    /// The seed 0 would make the fuzzer choose one at random.
    private static final long SEED = 1 + Seeds.of(1, 1).first();

    private static final int RUNS = 10_000;
    /// Matches the class path entries of the server and of Jazzer. Other entries are left out, because Jazzer scans
    /// the class path before it begins.
    private static final Pattern NEEDED = Pattern.compile("test-classes|classes|murmur.*|jazzer.*");

    @Test
    void serverSurvivesRandomInputs() throws IOException, InterruptedException {
        String classes = Pattern.compile(File.pathSeparator)
                .splitAsStream(System.getProperty("java.class.path"))
                .filter(part ->
                        NEEDED.matcher(Path.of(part).getFileName().toString()).matches())
                .collect(Collectors.joining(File.pathSeparator));
        InstalledTool.Result ended = Tools.run(
                240,
                Path.of("/usr/bin/env"),
                "LOAD_CLASS_PATH=" + classes,
                "SEED=" + SEED,
                "RUNS=" + RUNS,
                "load-tests/checks/fuzz",
                "door",
                "0");
        assertEquals(0, ended.exitCode(), () -> whatBroke(ended.output()));
        assertTrue(
                ended.output().contains("Seed: " + SEED + "\n")
                        && ended.output().contains("Done " + RUNS + " runs"),
                ended::output);
    }

    private static String whatBroke(String output) {
        int found = output.indexOf("== Java Exception");
        return output.substring(found < 0 ? Math.max(0, output.length() - 4_000) : found);
    }
}
