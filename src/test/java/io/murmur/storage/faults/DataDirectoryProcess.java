package io.murmur.storage.faults;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/// A process that opens a data directory and executes commands. [#close] kills it.
final class DataDirectoryProcess implements AutoCloseable {

    private final Process process;
    private final BufferedReader answers;
    private final Writer commands;
    private final String greeting;

    /// @param environment variables that are added to those of this process
    DataDirectoryProcess(Path dataDirectory, Map<String, String> environment) throws IOException {
        ProcessBuilder builder = JavaProgram.of(DataDirectoryProgram.class, dataDirectory.toString());
        builder.environment().putAll(environment);
        this.process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        this.answers = process.inputReader(StandardCharsets.UTF_8);
        this.commands = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
        this.greeting = nextAnswer();
    }

    /// Returns `open`, or why the data directory was refused.
    String greeting() {
        return greeting;
    }

    String tell(String command) throws IOException {
        commands.write(command + "\n");
        commands.flush();
        return nextAnswer();
    }

    private String nextAnswer() throws IOException {
        String answer = answers.readLine();
        assertNotNull(answer, "the process ended");
        return answer;
    }

    /// Kills the process with SIGKILL.
    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        answers.close();
    }
}
