package io.murmur.k8s;

import io.murmur.testing.InstalledTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Evaluates the alerts with `promtool`, which comes with Prometheus.
@Execution(ExecutionMode.CONCURRENT)
final class AlertsTest {

    private static final Path ALERTS = Path.of("k8s/components/monitoring/alerts.yaml");
    private static final Path CASES = Path.of("src/test/resources/monitoring");
    private static final String RULES_FROM = "\nspec:\n";

    @ParameterizedTest
    @ValueSource(strings = {"node", "raft", "size", "self-repair", "backup", "rehearsal"})
    void firesAlertsOnlyForRealProblems(String topic, @TempDir Path folder) throws IOException {
        InstalledTool promtool = InstalledTool.find("promtool");
        String framed = Files.readString(ALERTS);
        Files.writeString(
                folder.resolve("murmur-alerts.yml"),
                framed.substring(framed.indexOf(RULES_FROM) + RULES_FROM.length()));
        Path cases = Files.copy(CASES.resolve(topic + "-alerts.yaml"), folder.resolve("cases.yaml"));
        promtool.run("test", "rules", cases.toString());
    }
}
