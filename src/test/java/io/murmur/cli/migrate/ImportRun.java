package io.murmur.cli.migrate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.node.OperatedNodes;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.function.Executable;
import picocli.CommandLine;

/// One run of `murmur import`. A test can register actions that run when the command prints a given text. They run on
/// the command's thread, so the command is paused while they run.
final class ImportRun {

    private final OperatedNodes node;
    private final Map<String, Executable> actions = new LinkedHashMap<>();
    private final StringWriter out = new StringWriter() {
        @Override
        public void flush() {
            List.copyOf(actions.keySet()).stream()
                    .filter(toString()::contains)
                    .forEach(text -> perform(actions.remove(text)));
        }
    };
    private int exitCode;

    ImportRun(OperatedNodes node) {
        this.node = node;
    }

    private static void perform(Executable action) {
        try {
            action.execute();
        } catch (Throwable failed) {
            throw new AssertionError(failed);
        }
    }

    ImportRun at(String text, Executable action) {
        actions.put(text, action);
        return this;
    }

    ImportRun run(Object... arguments) {
        List<String> all = new ArrayList<>(List.of("--address", node.httpAddress(1)));
        List.of(arguments).forEach(argument -> all.add(argument.toString()));
        exitCode = new CommandLine(new ImportCommand(Map.of(), false, InputStream.nullInputStream()))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(all.toArray(String[]::new));
        return this;
    }

    void assertEnds(int expected, String... parts) {
        assertEquals(expected, exitCode, out.toString());
        for (String part : parts) {
            assertTrue(out.toString().contains(part), part + " is not in:\n" + out);
        }
        assertEquals(List.of(), List.copyOf(actions.keySet()), out.toString());
    }
}
