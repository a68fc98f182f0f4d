package io.murmur.load.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Examples of `src/docs/develop/clients.md` are excerpts of tested programs: `ClientsIT` in the build, and the client
/// programs in `load-tests/checks/clients.d`. This test fails if an example is changed without its program.
final class ClientsDocumentTest {

    private static final Pattern EXCERPT =
            Pattern.compile("<!-- excerpt of (\\S+) -->\\s*\n```\\w*\n(.*?)\n```", Pattern.DOTALL);

    private final String document = Files.readString(Path.of("src/docs/develop/clients.md"));

    ClientsDocumentTest() throws IOException {}

    @Test
    void examplesArePartOfTestedPrograms() throws IOException {
        int examples = 0;
        Matcher excerpt = EXCERPT.matcher(document);
        while (excerpt.find()) {
            List<String> program = stripped(Files.readString(Path.of(excerpt.group(1))));
            List<String> example = stripped(excerpt.group(2));
            assertTrue(
                    Collections.indexOfSubList(program, example) >= 0,
                    () -> excerpt.group(1) + " has no such lines: " + example);
            examples++;
        }
        assertTrue(examples > 0);
        assertEquals(document.split("\n```\\w+\n", -1).length - 1, examples, "blocks of code without a source");
    }

    private static List<String> stripped(String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }

    @Test
    void documentNamesEveryTestedClient() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("load-tests/checks/clients.d"))) {
            for (Path folder : folders.filter(Files::isDirectory).toList()) {
                assertTrue(document.contains("clients.d/" + folder.getFileName() + "/"), folder.toString());
            }
        }
    }
}
