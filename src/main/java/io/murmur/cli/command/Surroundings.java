package io.murmur.cli.command;

import io.murmur.cli.process.ProcessControl;
import java.util.Map;

/// The environment of a command that starts nodes.
///
/// @param mainClass the main class of this program, with which the nodes are started, too
public record Surroundings(
        String mainClass, Map<String, String> environment, ProcessControl process, boolean isTerminal) {

    public Surroundings {
        environment = Map.copyOf(environment);
    }
}
