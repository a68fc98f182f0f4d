package io.murmur.load.faults;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.scene.NodeFault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A combination of workloads and faults. Its picocli annotations are its help and its options.
interface Scenario {

    Timing timing();

    default int nodes() {
        return 3;
    }

    /// Returns the settings of all nodes.
    default String settings() {
        return "";
    }

    /// Returns the environment variables of all nodes.
    default Map<String, String> environment() {
        return Map.of();
    }

    /// Returns the faults that the scenario injects, so that the nodes get the equipment for them.
    List<NodeFault> faults();

    /// Checks the options.
    ///
    /// @throws IllegalArgumentException if an option is invalid
    void validate();

    /// Starts the nodes, injects the faults, and reports to the runner's findings.
    ///
    /// @throws IOException if the scenario cannot continue, which counts as a violation
    void run(Runner runner, AdminClient admin, Path data) throws IOException, InterruptedException;

    static void require(boolean isValid, String rule) {
        if (!isValid) {
            throw new IllegalArgumentException(rule);
        }
    }
}
