package io.murmur.cli.command;

import io.murmur.cli.process.ProcessControl;
import java.util.Map;

/// The context that a command needs to start nodes as child processes.
///
/// @param mainClass the main class of this program, which also runs the nodes
/// @param environment the environment variables
/// @param isTerminal whether the output is a terminal
public record CommandContext(
        String mainClass, Map<String, String> environment, ProcessControl process, boolean isTerminal) {

    public CommandContext {
        environment = Map.copyOf(environment);
    }
}
