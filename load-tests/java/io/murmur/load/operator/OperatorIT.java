package io.murmur.load.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.load.scene.Commands;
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

/// A short run of the operator drill on the packaged program. A cluster grows from one node, loses that node's disk,
/// has a disk rolled back, and has idle namespaces. The long version is `load-tests/run operator`.
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Full
final class OperatorIT {

    @TempDir
    private Path folder;

    @Test
    @Timeout(900)
    void keepsGuaranteesUnderCarelessOperator(TestReporter reporter) throws IOException {
        Commands.Ended ended = Commands.run(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                CarelessOperator.class.getName(),
                "--seed=1",
                "--from=1",
                "--actions=wipe-founder,roll-back,idle",
                "--steps=3",
                "--elements=1000",
                "--data=" + folder.resolve("data"),
                "--report=" + folder.resolve("report.txt")));
        reporter.publishEntry(ended.output());
        assertEquals(0, ended.exit(), ended.output());
    }
}
