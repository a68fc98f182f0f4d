package io.murmur.lab.local;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Determines how this process was started, so that nodes can be started with the same Java, flags and jar. So the
/// flags are defined only in the start script.
public final class OwnProgram {

    /// Flags that must not be passed on: those of debuggers and agents, whose ports and files cannot be shared, and
    /// the one that the start script uses for processes other than nodes.
    private static final List<String> FOR_ONE_PROCESS =
            List.of("-agentlib:", "-agentpath:", "-javaagent:", "-Xrunjdwp:", "-XX:CompilationMode=");

    private OwnProgram() {}

    /// A command that runs `mainClass` with the arguments appended to it.
    ///
    /// @param flags further options of the JVM
    public static List<String> of(String mainClass, String... flags) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> FOR_ONE_PROCESS.stream().noneMatch(flag::startsWith))
                .forEach(command::add);
        command.addAll(List.of(flags));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
        return command;
    }
}
