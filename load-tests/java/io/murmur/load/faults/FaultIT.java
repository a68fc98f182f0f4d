package io.murmur.load.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.load.scene.Commands;
import io.murmur.load.scene.Enclosure;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A short fault test of the packaged program. The long version is `load-tests/run faults leaderless`, which also
/// limits how long writes take to cross a healed network partition.
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Full
final class FaultIT {

    @TempDir
    private Path folder;

    @Test
    @Timeout(300)
    void keepsGuaranteesDuringNetworkPartition(TestReporter reporter) throws IOException {
        String obstacle = Enclosure.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle);
        List<String> options = List.of(
                "leaderless",
                "--faults=cut-off,deaf",
                "--seconds=15",
                "--steady=2",
                "--first=0",
                "--keys=100",
                "--short-lived",
                "--data=" + folder.resolve("data"),
                "--report=" + folder.resolve("report.txt"));
        Commands.Ended ended = Commands.run(Enclosure.java("256m", Faults.Inside.class, options));
        reporter.publishEntry(ended.output());
        assertEquals(0, ended.exit(), ended.output());
    }
}
