package io.murmur.lab.local;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Reconstructs the command line of this process, so that nodes can be started with the same JVM, flags and class
/// path. This way the JVM flags are defined only in the start script.
public final class JavaCommand {

    /// The JVM flags that must not be passed on to nodes. Debuggers and agents use ports and files that cannot be
    /// shared.
    private static final List<String> EXCLUDED_FLAGS =
            List.of("-agentlib:", "-agentpath:", "-javaagent:", "-Xrunjdwp:");

    /// The flags with which the start script turns off the optimizing compiler for processes other than nodes. The
    /// property tells them apart from the same flag in `MURMUR_JVM_OPTS`, which also applies to nodes.
    private static final List<String> SHORT_COMMAND_FLAGS =
            List.of("-XX:TieredStopAtLevel=1", "-Dmurmur.short-command=true");

    private JavaCommand() {}

    /// Returns the command that runs `mainClass`. The caller appends the program's arguments.
    ///
    /// @param flags additional JVM options
    public static List<String> build(String mainClass, String... flags) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(inheritedFlags(ManagementFactory.getRuntimeMXBean().getInputArguments()));
        command.addAll(List.of(flags));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
        return command;
    }

    /// Returns those of a process's JVM flags that its nodes get too.
    static List<String> inheritedFlags(List<String> ownFlags) {
        List<String> flags = new ArrayList<>(ownFlags);
        int start = Collections.indexOfSubList(flags, SHORT_COMMAND_FLAGS);
        if (start >= 0) {
            flags.subList(start, start + SHORT_COMMAND_FLAGS.size()).clear();
        }
        flags.removeIf(flag -> EXCLUDED_FLAGS.stream().anyMatch(flag::startsWith));
        return flags;
    }
}
