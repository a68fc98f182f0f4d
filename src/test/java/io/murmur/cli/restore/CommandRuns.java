package io.murmur.cli.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;

/// Runs commands of `bin/murmur`, and checks their exit code and their output.
final class CommandRuns {

    private CommandRuns() {}

    static String run(CommandLine command, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        assertEquals(0, command.setOut(writer).setErr(writer).execute(arguments), output::toString);
        return output.toString();
    }

    static String runFailing(CommandLine command, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        command.setExecutionExceptionHandler(new ErrorMessages()).setOut(writer).setErr(writer);
        assertEquals(1, command.execute(arguments), output::toString);
        return output.toString();
    }

    static void assertSays(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }
}
