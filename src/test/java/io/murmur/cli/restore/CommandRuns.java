package io.murmur.cli.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;

/// Runs commands of `bin/murmur` that must succeed, and checks their output.
final class CommandRuns {

    private CommandRuns() {}

    static String run(CommandLine command, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        assertEquals(0, command.setOut(writer).setErr(writer).execute(arguments), output::toString);
        return output.toString();
    }

    static void assertSays(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }
}
