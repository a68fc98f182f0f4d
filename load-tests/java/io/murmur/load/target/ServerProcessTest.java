package io.murmur.load.target;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests stopping a server whose start script is waiting for other processes, as `bin/murmur` does during a build.
final class ServerProcessTest {

    /// A shell that waits for a second shell, which waits for a third. The third shell prints a line unless it is
    /// killed with the others.
    private static final String SCRIPT = "(sh -c 'sleep 20; echo left alone'; echo next) >\"$LINE\"; echo started";

    @TempDir
    Path folder;

    /// Checks that no process survives. The pipe reaches its end without a line once all processes that could write
    /// to it have exited.
    private void assertLeavesNoProcess(Consumer<ServerProcess> end) throws IOException, InterruptedException {
        Path line = folder.resolve("line");
        assertEquals(0, new ProcessBuilder("mkfifo", line.toString()).start().waitFor());
        ServerProcess server = ServerProcess.start(
                List.of("sh", "-c", SCRIPT), Map.of("LINE", line.toString()), folder.resolve("log"));
        try (BufferedReader words = Files.newBufferedReader(line)) {
            end.accept(server);
            assertNull(words.readLine());
        }
    }

    @Test
    void killsProcessesOfStartScript() throws Exception {
        assertLeavesNoProcess(ServerProcess::kill);
    }

    @Test
    void stopsProcessesOfStartScript() throws Exception {
        assertLeavesNoProcess(ServerProcess::close);
    }
}
