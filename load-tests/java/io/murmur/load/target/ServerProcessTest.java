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

/// Stops servers while their start script waits for other processes, as `bin/murmur` does during a build.
final class ServerProcessTest {

    /// A shell that waits for a second one, which waits for a third. The third prints a line if it is not
    /// killed with them.
    private static final String SCRIPT = "(sh -c 'sleep 20; echo left alone'; echo next) >\"$LINE\"; echo started";

    @TempDir
    Path folder;

    /// The pipe ends without a line when all processes that could write to it have ended.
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
