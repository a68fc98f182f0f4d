package io.murmur.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.testing.InstalledTool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Runs `kubectl kustomize`, which needs neither a cluster nor a network. Skips the test if `kubectl` is missing.
final class Rendering {

    /// The output for each list of arguments. Many tests render the same directory.
    private static final Map<List<String>, String> OUTPUTS = new ConcurrentHashMap<>();

    private Rendering() {}

    /// Renders the manifests of one directory, once, and returns all YAML documents in one string.
    static String of(Path folder) {
        String version = OUTPUTS.computeIfAbsent(List.of("version", "--client"), Rendering::run);
        assumeTrue(version.contains("Kustomize Version: v5"), "needs a kubectl with kustomize 5, but found " + version);
        return OUTPUTS.computeIfAbsent(List.of("kustomize", folder.toString()), Rendering::run);
    }

    private static String run(List<String> arguments) {
        try {
            // kubectl must not find the clusters of the person who runs the tests.
            InstalledTool.Result result = InstalledTool.find("kubectl")
                    .execute(arguments, builder -> builder.environment().put("KUBECONFIG", "/dev/null"));
            assertEquals(0, result.exitCode(), () -> "kubectl " + arguments + " failed: " + result.errors());
            return result.output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
