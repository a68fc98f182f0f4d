package io.murmur.lab.local;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Reconstructs the command line of this process, so that nodes can be started with the same JVM, flags and class
/// path. This way the JVM flags are defined only in the start script.
public final class JavaCommand {

    /// The JVM flags that must not be passed on to nodes. Debuggers and agents use ports and files that cannot be
    /// shared. The start script sets the compilation mode only for processes other than nodes.
    private static final List<String> EXCLUDED_FLAGS =
            List.of("-agentlib:", "-agentpath:", "-javaagent:", "-Xrunjdwp:", "-XX:CompilationMode=");

    private JavaCommand() {}

    /// Returns the command that runs `mainClass`. The caller appends the program's arguments.
    ///
    /// @param flags additional JVM options
    public static List<String> build(String mainClass, String... flags) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> EXCLUDED_FLAGS.stream().noneMatch(flag::startsWith))
                .forEach(command::add);
        command.addAll(List.of(flags));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
        return command;
    }
}
