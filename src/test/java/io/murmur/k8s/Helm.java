package io.murmur.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.murmur.testing.InstalledTool;
import io.murmur.testing.InstalledTool.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Renders the chart with the real Helm, for the Kubernetes namespace `prod`, and by default with the image `murmur`.
/// The program is the one in the variable `HELM`, or else `helm` on the `PATH`. If it is missing, the test is skipped.
///
/// @param folder an empty directory for Helm's files
/// @param release the name of the release
/// @param options further options of `helm template`
record Helm(Path folder, String release, List<String> options) {

    static final Path CHART = Path.of("k8s/chart");

    private static final String PROGRAM = System.getenv().getOrDefault("HELM", "helm");

    /// Returns a Helm without a cluster, for the release `murmur`.
    static Helm in(Path folder) {
        return new Helm(folder, "murmur", List.of());
    }

    Helm forRelease(String name) {
        return new Helm(folder, name, options);
    }

    Helm with(List<String> more) {
        List<String> all = new ArrayList<>(options);
        all.addAll(more);
        return new Helm(folder, release, all);
    }

    /// Renders the chart with values in YAML.
    Release render(String values) throws IOException {
        Result result = template(values);
        assertEquals(0, result.exitCode(), result.errors());
        return Release.parse(result.output());
    }

    /// Returns the message with which Helm refuses the values.
    String refusal(String values) throws IOException {
        Result result = template(values);
        assertNotEquals(0, result.exitCode(), () -> "accepted: " + values);
        return result.errors();
    }

    void lint() throws IOException {
        Result result = run(List.of("lint", "--strict", CHART.toString(), imageOption()), "");
        assertEquals(0, result.exitCode(), result.output() + result.errors());
    }

    private Result template(String values) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("template", release, CHART.toString(), "--namespace=prod", imageOption(), "--values=-"));
        arguments.addAll(options);
        return run(arguments, values);
    }

    /// Returns the option that sets the only required value. Unlike `--set`, it lets later values override it.
    private String imageOption() throws IOException {
        return "--values=" + Files.writeString(folder.resolve("image.yaml"), "image: {repository: murmur}");
    }

    private Result run(List<String> arguments, String input) throws IOException {
        Path values = Files.writeString(folder.resolve("helm-input"), input);
        return InstalledTool.find(PROGRAM).execute(arguments, builder -> {
            builder.redirectInput(values.toFile());
            // Helm must not find the clusters, plug-ins or caches of the person who runs the tests.
            builder.environment().clear();
            builder.environment().put("HOME", folder.toString());
        });
    }
}
