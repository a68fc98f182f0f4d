package io.murmur.load.faults;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.drill.Findings;
import io.murmur.load.scene.FaultInjector;
import io.murmur.load.target.MurmurFleet;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import picocli.CommandLine;

/// A short kill test of the packaged program. The long version is `load-tests/run faults kills`, which also limits the
/// time without service.
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Full
final class KillIT {

    /// Outages are short and time limits are generous, so that a busy machine does not fail the test.
    private static final String SHORT =
            "--keys=200 --clients=2 --think=2000 --steady=0.75 --seconds=2.5 --away=5 --limit=60 --gap=30";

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
        Kills kills = CommandLine.populateCommand(new Kills(), SHORT.split(" ", -1));
        Findings findings = new Findings();
        Path murmur = Path.of("bin/murmur").toAbsolutePath();
        try (MurmurFleet fleet =
                new MurmurFleet(murmur, folder.resolve("murmur"), MurmurFleet.SHORT_LIVED, EARLY_COMPRESSION)) {
            kills.run(new Runner(new FaultInjector(fleet, fleet::pid, null), kills.timing(), findings));
            reporter.publishEntry(String.join("\n", findings.report()));
            assertTrue(findings.allKept(), () -> String.join("\n", findings.report()));
        }
    }
}
