package io.murmur.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Evaluates the alerts with `promtool`, which comes with Prometheus.
final class AlertsTest {

    private static final Path ALERTS = Path.of("k8s/components/monitoring/alerts.yaml");
    private static final Path CASES = Path.of("src/test/resources/monitoring");
    private static final String RULES_FROM = "\nspec:\n";

    @ParameterizedTest
    @ValueSource(strings = {"node", "raft", "size", "self-repair", "backup"})
    void firesAlertsOnlyForRealProblems(String topic, @TempDir Path folder) throws IOException, InterruptedException {
        Optional<Path> promtool = Stream.of(
                        System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, "promtool").toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(promtool.isPresent(), "promtool is not installed");
        String framed = Files.readString(ALERTS);
        Files.writeString(
                folder.resolve("murmur-alerts.yml"),
                framed.substring(framed.indexOf(RULES_FROM) + RULES_FROM.length()));
        Path cases = Files.copy(CASES.resolve(topic + "-alerts.yaml"), folder.resolve("cases.yaml"));
        Process run = new ProcessBuilder(promtool.orElseThrow().toString(), "test", "rules", cases.toString())
                .redirectErrorStream(true)
                .start();
        String printed = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, run.waitFor(), printed);
    }
}
