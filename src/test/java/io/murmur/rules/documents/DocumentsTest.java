package io.murmur.rules.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Safeguard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Checks the references in the documents of the repository, and shows which ones are rejected.
@Execution(ExecutionMode.CONCURRENT)
final class DocumentsTest {

    @Test
    void findsNoBrokenReference() throws IOException {
        assertEquals("", String.join("\n", Documents.brokenReferences(Path.of(""))));
    }

    @Test
    void everySafeguardIsListedWithItsTest() throws IOException {
        String page = Files.readString(Path.of("src/main/java/io/murmur/machine/SAFEGUARDS.md"));
        assertEquals(
                List.of(),
                Stream.of(Safeguard.values())
                        .filter(safeguard -> !page.contains("`" + safeguard + "`"))
                        .toList());
    }

    @Test
    void refusesBrokenReferences(@TempDir Path root) throws IOException {
        write(root, "src/main/resources/reference.conf", "murmur { a.b-c = 1, namespaces.default.w = 1 }");
        write(root, "src/main/java/io/murmur/core/ring/Ring.java", """
            /// Good: `src/docs/page.md`, "A heading: here". Bad: `src/docs/page.md`,
            /// "Another heading"; `page.md`.
            """);
        write(root, "src/docs/page.md", """
            # A heading: here
            [good](#a-heading-here) [good](../../README.md) [bad](#in-a-block) [bad](gone.md)
            `murmur.a.b-c` `murmur.namespaces.x.w` `murmur.a.gone`
            `core.ring` `core/ring/Ring` `other.ring` `core.size` `core.gone` `GoneTest`
            ```
            # In a block
            ```
            ```
            murmur.namespaces.x { w = 2 }
            ```
            ```
            murmur.gone = 1
            ```
            `bin/murmur gone` `bin/murmur help` `load-tests/run gone` `load-tests/run faults kills`
            """);
        write(root, "load-tests/drills/faults", "");
        write(root, "k8s/chart/values.yaml", "core: {size: 1}");
        write(root, "README.md", "[good](src/docs/page.md#a-heading-here)");
        assertEquals(
                List.of(
                        "src/docs/page.md: ](#in-a-block)",
                        "src/docs/page.md: ](gone.md)",
                        "src/docs/page.md: `GoneTest`",
                        "src/docs/page.md: ```\nmurmur.gone = 1\n```",
                        "src/docs/page.md: `core.gone`",
                        "src/docs/page.md: `murmur.a.gone`",
                        "src/docs/page.md: bin/murmur gone",
                        "src/docs/page.md: load-tests/run gone",
                        "src/main/java/io/murmur/core/ring/Ring.java: page.md",
                        "src/main/java/io/murmur/core/ring/Ring.java: src/docs/page.md`, \"Another heading\""),
                Documents.brokenReferences(root));
    }

    private static void write(Path root, String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
