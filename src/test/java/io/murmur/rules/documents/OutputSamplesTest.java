package io.murmur.rules.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.rules.tree.SourceTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Compares the sample command output in the manual with the program. It checks table headers and messages that never
/// vary.
@Execution(ExecutionMode.CONCURRENT)
final class OutputSamplesTest {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```\\n(.*?)^ *```$");
    private static final Pattern DIGIT = Pattern.compile("[0-9]");
    private static final int COLUMNS_MIN = 3;

    /// Returns the cells of a table header, or an empty list if the line is not a header. Data rows always contain
    /// a digit.
    private static List<String> headIn(String line) {
        List<String> cells = Arrays.asList(line.strip().split(" {2,}", -1));
        return cells.size() < COLUMNS_MIN || DIGIT.matcher(line).find() ? List.of() : cells;
    }

    /// Returns the texts that the samples of a page show but the program does not contain.
    private static List<String> outdated(String page, PrintedMessages program) {
        List<String> found = new ArrayList<>();
        for (String block :
                BLOCK.matcher(page).results().map(each -> each.group(1)).toList()) {
            List<String> heads =
                    block.lines().flatMap(line -> headIn(line).stream()).toList();
            heads.stream().filter(head -> !program.hasAlone(head)).forEach(found::add);
            if (!heads.isEmpty()) {
                block.lines()
                        .map(String::strip)
                        .filter(line -> line.matches("[A-Z][^0-9\"]+ [^0-9\"]+\\."))
                        .filter(sentence -> !program.has(sentence))
                        .forEach(found::add);
            }
        }
        return found;
    }

    @Test
    void samplesMatchProgramOutput() throws IOException {
        PrintedMessages program = new PrintedMessages(SourceTrees.ofServer());
        for (String name : List.of("operate/operations", "operate/recovery", "develop/databases")) {
            String page = Files.readString(Path.of("src/docs/" + name + ".md"));
            assertFalse(page.lines().allMatch(line -> headIn(line).isEmpty()), name);
            assertEquals(List.of(), outdated(page, program), name);
        }
    }

    @Test
    void detectsMismatches() {
        PrintedMessages program = new PrintedMessages(List.of(SourceTrees.of("src/main/java/A.java", """
            class A {
                List<String> head = List.of("node", "disk free", "state");
                String end = "All is well.";
            }
            """)));
        String page = """
            ```
            $ bin/murmur status
            node  disk  state
            n1    7     ready

            All is well.
            All was well.
            ```
            """;
        assertEquals(List.of("disk", "All was well."), outdated(page, program));
    }
}
