package io.murmur.rules.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.rules.tree.SourceTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Compares `src/docs/reference/messages.md` with the program. The program must contain every message that the page
/// quotes, and the page must quote every message that the program prints for operators.
final class MessagesPageTest {

    private static final Path PAGE = Path.of("src/docs/reference/messages.md");
    private static final Pattern FIRST_COLUMN = Pattern.compile("^\\| (`.*?`) \\| ", Pattern.MULTILINE);
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");

    private static List<String> quotedIn(String page) {
        return FIRST_COLUMN
                .matcher(page)
                .results()
                .flatMap(row -> QUOTED.matcher(row.group(1)).results())
                .map(message -> message.group(1))
                .toList();
    }

    /// Returns the quoted messages that the program does not contain.
    private static List<String> invented(List<String> quoted, PrintedMessages program) {
        return quoted.stream()
                .filter(message -> !PrintedMessages.fixedParts(message).stream().allMatch(program::has))
                .toList();
    }

    /// Returns the messages of the program that the page does not quote.
    private static List<String> missing(List<String> quoted, PrintedMessages program) {
        return program.forOperators().stream()
                .filter(message -> quoted.stream()
                        .map(PrintedMessages::fixedParts)
                        .noneMatch(parts -> parts.stream().allMatch(message::contains)))
                .toList();
    }

    @Test
    void pageMatchesProgramMessages() throws IOException {
        List<String> quoted = quotedIn(Files.readString(PAGE));
        PrintedMessages program = new PrintedMessages(SourceTrees.ofRepository());
        assertTrue(quoted.size() > 50, quoted::toString);
        assertEquals(List.of(), invented(quoted, program), "not printed by the program");
        assertEquals(List.of(), missing(quoted, program), "not in " + PAGE);
    }

    @Test
    void detectsMismatches() {
        PrintedMessages program = new PrintedMessages(List.of(SourceTrees.of("src/main/java/A.java", """
            class A {
                void a(int b) {
                    LOG.warn("The disk {} is full to the brim", b);
                    throw new CommandFailed(1, "no node " + b + " answers" + " here");
                }
            }
            """)));
        List<String> quoted = quotedIn("""
            | it says | why |
            |---|---|
            | `no node … answers here`<br>`no node sleeps` | `not quoted` |
            """);
        assertEquals(List.of("no node … answers here", "no node sleeps"), quoted);
        assertEquals(List.of("no node sleeps"), invented(quoted, program));
        assertEquals(List.of("The disk … is full to the brim"), missing(quoted, program));
    }
}
