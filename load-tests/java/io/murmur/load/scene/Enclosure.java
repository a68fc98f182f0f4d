package io.murmur.load.scene;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Runs a command in private Linux namespaces for network, mounts and processes (`unshare`). Changes to the network
/// and to mounts inside an enclosure do not affect the rest of the machine. All its processes end when its first
/// process ends.
public final class Enclosure {

    private static final List<String> ENTER = List.of(
            "unshare",
            "--net",
            "--mount",
            "--pid",
            "--fork",
            "--kill-child",
            "--mount-proc",
            "--propagation",
            "private");
    private static final List<String> TOOLS = List.of("unshare", "ip", "iptables");

    private Enclosure() {}

    /// Returns the reason why this machine cannot create an enclosure, or an empty string if it can.
    public static String obstacle() {
        List<String> missing = TOOLS.stream().filter(tool -> !isOnPath(tool)).toList();
        if (!missing.isEmpty()) {
            return "not installed: " + String.join(", ", missing) + " (Debian packages util-linux, iproute2, iptables)";
        }
        try {
            // The first use of iptables in a network loads the necessary kernel modules.
            Commands.Ended tried = Commands.run(
                    command(List.of("sh", "-c", "ip link add probe type bridge && iptables -w -S >/dev/null")));
            return tried.exit() == 0
                    ? ""
                    : "private network namespaces are not allowed here; run as root: " + tried.output();
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static boolean isOnPath(String tool) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, tool)));
    }

    /// Returns a command line that runs `command` inside a new enclosure.
    public static List<String> command(List<String> command) {
        return Stream.concat(ENTER.stream(), command.stream()).toList();
    }

    /// Returns a command line that runs a main class inside a new enclosure, with this JVM's class path and the
    /// given heap.
    public static List<String> java(String heap, Class<?> main, List<String> arguments) {
        List<String> java = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx" + heap,
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        java.addAll(arguments);
        return command(java);
    }

    /// Runs the command line of [#java], with the input and output of this process.
    ///
    /// @return the exit code
    public static int run(String heap, Class<?> main, List<String> arguments) throws IOException {
        Process inside =
                new ProcessBuilder(java(heap, main, arguments)).inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(inside::destroyForcibly));
        return inside.onExit().join().exitValue();
    }
}
