package io.murmur.load.target;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A server process that is killed when this JVM exits. Its output goes to a file.
public final class ServerProcess implements AutoCloseable {

    private static final int STOP_SECONDS = 12;
    private static final int LOG_CHARACTERS = 2_000;

    private final Process process;
    private final Path log;
    private final Thread hook;

    private ServerProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
        hook = new Thread(() -> killAll(process.toHandle()), "kill " + process.pid());
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /// Starts `command`; appends its output to `log`.
    public static ServerProcess start(List<String> command, Map<String, String> environment, Path log)
            throws IOException {
        Files.createDirectories(log.toAbsolutePath().getParent());
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        return new ServerProcess(builder.start(), log);
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /// Returns the end of the process's output.
    public String logTail() throws IOException {
        String text = Files.exists(log) ? Files.readString(log) : "";
        return text.substring(Math.max(0, text.length() - LOG_CHARACTERS));
    }

    /// Kills the process with SIGKILL and waits for it to exit. Also kills all its descendants, because a start
    /// script may be waiting for processes that build or prepare the program.
    public void kill() {
        killAll(process.toHandle());
        process.onExit().join();
        forget();
    }

    /// Sends SIGTERM. Sends SIGKILL if the process does not exit in time, and to any processes that a start script
    /// leaves behind.
    @Override
    public void close() {
        List<ProcessHandle> started = halt(process.toHandle());
        process.destroy();
        signal("CONT", process.toHandle());
        process.onExit()
                .completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS)
                .join();
        started.forEach(ServerProcess::killAll);
        kill();
    }

    /// Works like [#close].
    ///
    /// @return the exit code
    public int stop() {
        close();
        return process.exitValue();
    }

    private static void killAll(ProcessHandle process) {
        List<ProcessHandle> started = halt(process);
        process.destroyForcibly();
        started.forEach(ServerProcess::killAll);
    }

    /// Suspends a process (SIGSTOP), so that it starts no more children, and returns its descendants. They could
    /// not be found after the process has exited.
    private static List<ProcessHandle> halt(ProcessHandle process) {
        signal("STOP", process);
        return process.children().toList();
    }

    private static void signal(String name, ProcessHandle process) {
        if (process.isAlive()) {
            try {
                new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .onExit()
                        .join();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void forget() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down and runs the hook itself.
            return;
        }
    }
}
