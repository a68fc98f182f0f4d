package io.murmur.load.kill;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.history.Load;
import io.murmur.load.target.MurmurFleet;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A short kill test of the packaged program. The long version is `load-tests/run kill-test`, which also limits the
/// time without service.
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Full
final class KillIT {

    /// Outages are short and time limits are generous, so that a busy machine does not fail the test.
    private static final Plan SHORT =
            new Plan(new Load("kill:", 200, 100, 2, 2_000, 5_000), 1_500, 2_500, 5_000, 60_000, 30_000);

    /// Settings that make Pekko send its compression tables early, instead of a minute after the start. The tables
    /// are then sent before a node is killed, and again after its restart. If compression were enabled, all later
    /// messages to the new process would be lost, and this test would fail.
    private static final String EARLY_COMPRESSION = """
        pekko.remote.artery.advanced.compression {
          actor-refs { advertisement-interval = 500 ms }
          manifests { advertisement-interval = 500 ms }
        }
        """;

    @TempDir
    private Path folder;

    /// The drill uses parallel streams, which must not run in JUnit's pool (see `sim/SeedPool`).
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void keepsGuaranteesWhileNodesAreKilled(TestReporter reporter) throws IOException {
        List<String> progress = new ArrayList<>();
        Path murmur = Path.of("bin/murmur").toAbsolutePath();
        try (MurmurFleet fleet =
                new MurmurFleet(murmur, folder.resolve("murmur"), MurmurFleet.SHORT_LIVED, EARLY_COMPRESSION)) {
            Findings findings = new KillDrill(fleet, SHORT, progress::add).run();
            reporter.publishEntry(String.join("\n", findings.lines()));
            assertTrue(
                    findings.allKept(), () -> String.join("\n", findings.lines()) + "\n" + String.join("\n", progress));
        }
    }
}
