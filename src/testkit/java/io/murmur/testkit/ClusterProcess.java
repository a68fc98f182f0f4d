package io.murmur.testkit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The process `murmur test-cluster`, which runs the nodes. The server's class `TestClusterCommand` describes its
/// requests. Thread-safe.
final class ClusterProcess implements AutoCloseable {

    private static final String OK = "=ok ";
    private static final String FAILED = "=failed";

    /// Runs a command, and then deletes the directory `$0`, even after Ctrl-C or if this JVM was killed.
    private static final String RUN_AND_CLEAN_UP = "trap : INT TERM HUP; sh \"$@\"; rm -rf \"$0\"";

    /// A test is too short to benefit from the optimizing compiler.
    private static final String JVM_OPTIONS = "-XX:+UseSerialGC -XX:+UseCompactObjectHeaders -XX:TieredStopAtLevel=1"
            + " -XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining";

    private static final int SERVER_JAVA_VERSION = 25;

    private final Security security;
    private final Process process;
    private final PrintStream requests;
    private final BufferedReader replies;

    /// Starts the process, but no node.
    ///
    /// @param program the script `bin/murmur`, or null for the one in this jar
    /// @param roundTrip the time between two regions, or null for one cluster
    /// @param password the password of the user `default`, or null for none
    ClusterProcess(
            @Nullable Path program,
            int size,
            @Nullable Duration roundTrip,
            String settings,
            @Nullable String password,
            boolean usesTls)
            throws IOException {
        if (System.getProperty("os.name").startsWith("Windows")) {
            throw new IllegalStateException("Murmur's nodes run on Linux and macOS. On Windows, use WSL.");
        }
        Path directory = Files.createTempDirectory("murmur-test-").toAbsolutePath();
        ProcessBuilder builder = new ProcessBuilder(
                "sh",
                "-c",
                RUN_AND_CLEAN_UP,
                directory.toString(),
                (program == null ? unpackServer(directory) : program).toString(),
                "test-cluster",
                Integer.toString(size),
                Files.writeString(directory.resolve("settings.conf"), settings).toString());
        this.security = new Security(password, usesTls ? directory.resolve("authority.pem") : null);
        builder.command().addAll(security.prepareOptions(directory));
        if (roundTrip != null) {
            builder.command().add("--round-trip=" + roundTrip.toMillis());
        }
        prepare(builder.environment());
        this.process = builder.redirectErrorStream(true).start();
        this.requests = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        this.replies = process.inputReader(StandardCharsets.UTF_8);
    }

    private static Path unpackServer(Path directory) throws IOException {
        for (String name : List.of("bin/murmur", "lib/murmur.jar")) {
            Path file = directory.resolve(name);
            Files.createDirectories(file.resolveSibling(""));
            try (InputStream content = ClusterProcess.class.getResourceAsStream(name)) {
                Files.copy(Objects.requireNonNull(content, "the test kit's jar lacks " + name), file);
            }
        }
        return directory.resolve("bin/murmur");
    }

    private static void prepare(Map<String, String> environment) {
        // These variables are meant for the application, but would configure the nodes and their JVMs.
        environment.keySet().removeIf(name -> name.startsWith("MURMUR_") && !name.equals("MURMUR_JAVA_HOME"));
        environment.keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        environment.put("MURMUR_JVM_OPTS", JVM_OPTIONS);
        if (Runtime.version().feature() >= SERVER_JAVA_VERSION) {
            environment.put("JAVA_HOME", System.getProperty("java.home"));
        }
    }

    Security security() {
        return security;
    }

    /// Sends a request, and returns its result. The process limits the time that a request can take.
    ///
    /// @throws IllegalStateException with the output of the process, if the request fails or the process ends
    synchronized String request(String request) {
        // PrintStream ignores a broken pipe, so the reason for an early exit is still read below.
        requests.println(request);
        StringBuilder output = new StringBuilder();
        try {
            for (String line = replies.readLine(); line != null && !line.equals(FAILED); line = replies.readLine()) {
                if (line.startsWith(OK)) {
                    return line.substring(OK.length());
                }
                output.append(line).append('\n');
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        throw new IllegalStateException(
                output.isEmpty()
                        ? "The process of the Murmur cluster has ended."
                        : output.toString().strip());
    }

    /// Returns when all nodes have ended, and their files are deleted.
    @Override
    public void close() {
        requests.close();
        process.onExit().join();
    }
}
