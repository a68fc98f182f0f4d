package io.murmur.rules.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.rules.tree.SourceTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Compares `src/docs/reference/messages.md` with the program. Every message for operators must be quoted on that page
/// or listed as self-explanatory, and the program must contain every message that is quoted or listed.
@Execution(ExecutionMode.CONCURRENT)
final class MessagesPageTest {

    private static final Path PAGE = Path.of("src/docs/reference/messages.md");
    private static final Path SELF_EXPLANATORY = Path.of("src/test/resources/documents/self-explanatory-messages.txt");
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

    /// Returns the messages that the page quotes or the list names. Blank lines are skipped, because an empty text
    /// would match every message.
    private static List<String> decided(String page, String list) {
        Stream<String> listed = list.lines().filter(line -> !line.isBlank() && !line.startsWith("#"));
        return Stream.concat(quotedIn(page).stream(), listed).toList();
    }

    /// Returns the quoted messages that the program does not contain.
    private static List<String> invented(List<String> quoted, PrintedMessages program) {
        return quoted.stream()
                .filter(message -> !PrintedMessages.fixedParts(message).stream().allMatch(program::has))
                .toList();
    }

    /// Returns the messages of the program that match none of the quoted ones.
    private static List<String> missing(List<String> quoted, PrintedMessages program) {
        return program.forOperators().stream()
                .filter(message -> quoted.stream()
                        .map(PrintedMessages::fixedParts)
                        .noneMatch(parts -> parts.stream().allMatch(message::contains)))
                .toList();
    }

    @Test
    void pageMatchesProgramMessages() throws IOException {
        String page = Files.readString(PAGE);
        List<String> quoted = decided(page, Files.readString(SELF_EXPLANATORY));
        PrintedMessages program = new PrintedMessages(SourceTrees.ofServer());
        assertTrue(quotedIn(page).size() > 50, page);
        assertEquals(List.of(), invented(quoted, program), "not printed by the program");
        assertEquals(List.of(), missing(quoted, program), "add to " + PAGE + " or " + SELF_EXPLANATORY);
    }

    @Test
    void detectsMismatches() {
        PrintedMessages program = new PrintedMessages(List.of(SourceTrees.of("src/main/java/A.java", """
            class A {
                void a(int b) {
                    LOG.warn("The disk {} is full to the brim", b);
                    LOG.warn("Give the option a positive number");
                    throw new CommandFailed(1, "no node " + b + " answers" + " here");
                }
            }
            """)));
        List<String> quoted = decided("""
            | it says | why |
            |---|---|
            | `no node … answers here`<br>`no node sleeps` | `not quoted` |
            """, "# a comment\n\na positive number\na prime number\n");
        assertEquals(
                List.of("no node … answers here", "no node sleeps", "a positive number", "a prime number"), quoted);
        assertEquals(List.of("no node sleeps", "a prime number"), invented(quoted, program));
        assertEquals(List.of("The disk … is full to the brim"), missing(quoted, program));
    }
}
