package io.murmur.examples.foldersync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderTest {
    private Path root;
    private Path outside;

    @AutoClose
    private Folder folder;

    @BeforeEach
    void open(@TempDir Path parent) throws IOException {
        root = Files.createDirectory(parent.resolve("root"));
        outside = Files.createDirectory(parent.resolve("outside"));
        folder = new Folder(root);
    }

    private void write(String name, @Nullable String expected) throws IOException {
        folder.replace(name, expected, Files.writeString(folder.stagingPath(), "remote"));
    }

    private String contentOf(String name) throws IOException {
        return Objects.requireNonNull(folder.read(name)).content();
    }

    private void assertOutsideIsEmpty() throws IOException {
        try (Stream<Path> files = Files.list(outside)) {
            assertEquals(List.of(), files.toList());
        }
    }

    @Test
    void refusesHostileNames() throws IOException {
        for (String name : List.of(
                "",
                ".",
                "..",
                "../outside/f",
                "a/../../outside/f",
                outside + "/f",
                "a//b",
                "a/",
                "./a",
                "a\0b",
                "..\\outside\\f",
                ".foldersync/state.json",
                ".FolderSync/lock",
                "a/.foldersync/lock")) {
            assertEquals(
                    "this name is not allowed",
                    assertThrows(IOException.class, () -> write(name, null)).getMessage());
        }
        assertOutsideIsEmpty();
        assertEquals(Set.of(), folder.names());
        assertTrue(Stream.of("...", "..a", ".git/config", "a b/c:d").allMatch(Folder::isAllowed));
    }

    @Test
    void doesNotFollowSymbolicLinks() throws IOException {
        Files.createSymbolicLink(root.resolve("directory"), outside);
        Files.createSymbolicLink(root.resolve("file"), outside.resolve("f"));
        for (String name : List.of("directory", "directory/f", "directory/new/f", "file")) {
            assertThrows(IOException.class, () -> write(name, null));
            assertThrows(IOException.class, () -> folder.read(name));
        }
        Path other = Files.createDirectory(root.resolve("other"));
        Files.createSymbolicLink(other.resolve(Folder.STATE_DIRECTORY), outside);
        assertThrows(IOException.class, () -> new Folder(other).close());
        assertOutsideIsEmpty();
    }

    @Test
    void keepsAnEditThatWasMadeAfterTheScan() throws IOException {
        Path file = Files.writeString(root.resolve("f"), "one");
        String scanned = contentOf("f");
        Files.writeString(file, "two");

        assertThrows(IOException.class, () -> write("f", scanned));
        assertThrows(IOException.class, () -> write("f", null));
        assertThrows(IOException.class, () -> folder.replace("f", scanned, null));
        assertEquals("two", Files.readString(file));
    }

    @Test
    void replacedFileKeepsItsPermissions() throws IOException {
        Path file = Files.writeString(root.resolve("f"), "local");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        write("f", contentOf("f"));
        assertEquals("remote", Files.readString(file));
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void removesOnlyEmptyDirectories() throws IOException {
        Files.createDirectories(root.resolve("empty/below"));
        write("empty", null);
        write("full/below/f", null);
        assertThrows(IOException.class, () -> write("full", null));
        assertEquals(Set.of("empty", "full/below/f"), folder.names());

        folder.replace("full/below/f", contentOf("full/below/f"), null);
        assertFalse(Files.exists(root.resolve("full")));
    }
}
