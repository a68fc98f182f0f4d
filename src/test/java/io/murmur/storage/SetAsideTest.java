package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the content of a data directory is set aside completely, wherever the process dies.
final class SetAsideTest {

    private static final List<String> STAYING = List.of("users", "murmur.conf", "lost+found/inode", "tls/key.pem");

    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir
    private Path folder;

    private DataDirectory open(Path directory) throws IOException {
        Opening opening = DataDirectory.open(directory, DataDirectories.SMALL, false, random, failure -> {
            throw new AssertionError(failure);
        });
        return assertInstanceOf(Opening.Opened.class, opening).dataDirectory();
    }

    private NodeId openAndClose(Path directory) throws IOException {
        try (DataDirectory data = open(directory)) {
            return data.identity().node();
        }
    }

    private static void write(Path directory, List<String> names) throws IOException {
        for (String name : names) {
            Files.createDirectories(directory.resolve(name).resolveSibling(""));
            Files.writeString(directory.resolve(name), name);
        }
    }

    private static Map<String, Long> sizesIn(Path directory) throws IOException {
        TreeMap<String, Long> sizes = new TreeMap<>();
        for (Path file : Directories.listFilesRecursively(directory)) {
            sizes.put(directory.relativize(file).toString(), Files.size(file));
        }
        return sizes;
    }

    @Test
    void nextStartFinishesAfterCrashAtAnyStep() throws IOException {
        Path original = folder.resolve("original");
        NodeId old = openAndClose(original);
        write(original, List.of("formation", "promise.new", "partitions/log/1"));
        Map<String, Long> expected = sizesIn(original);
        expected.remove(DataDirectory.LOCK);
        write(original, STAYING);

        for (int moved = 0; moved <= SetAside.entriesToMove(original).size(); moved++) {
            Path directory = folder.resolve("crashed-" + moved);
            DataDirectories.copy(original, directory);
            assertTrue(SetAside.beginIf(directory, old::equals));
            for (Path entry : SetAside.entriesToMove(directory).subList(0, moved)) {
                Files.move(entry, directory.resolve(SetAside.UNFINISHED).resolve(directory.relativize(entry)));
            }

            assertNotEquals(old, openAndClose(directory));
            assertEquals(List.of(directory.resolve("set-aside-1")), SetAside.list(directory));
            assertEquals(expected, sizesIn(directory.resolve("set-aside-1")));
            assertTrue(STAYING.stream().map(directory::resolve).allMatch(Files::exists));
        }
    }

    @Test
    void replacesNoFileThatHasAlreadyMoved() throws IOException {
        openAndClose(folder);
        write(folder.resolve(SetAside.UNFINISHED), List.of("identity", "db/CURRENT"));
        openAndClose(folder);
        assertEquals("identity", Files.readString(folder.resolve("set-aside-1/identity")));
        assertTrue(Files.exists(folder.resolve("set-aside-1/db.2/CURRENT")));
    }

    @Test
    void leavesDirectoryAloneWhileItIsInUseOrTheConditionFails() throws IOException {
        NodeId node;
        try (DataDirectory data = open(folder)) {
            node = data.identity().node();
            assertFalse(SetAside.beginIf(folder, _ -> true));
        }
        assertFalse(SetAside.beginIf(folder, _ -> false));
        assertEquals(node, openAndClose(folder));
        assertEquals(List.of(), SetAside.list(folder));
    }

    @Test
    void numbersDirectoriesInOrder() throws IOException {
        openAndClose(folder);
        write(folder, List.of("set-aside-9/identity", "set-aside-notes/today"));
        assertTrue(SetAside.beginIf(folder, _ -> true));
        openAndClose(folder);
        assertEquals(List.of(folder.resolve("set-aside-9"), folder.resolve("set-aside-10")), SetAside.list(folder));
    }

    @Test
    void copyOmitsOldData() throws IOException {
        Path directory = folder.resolve("data");
        openAndClose(directory);
        assertTrue(SetAside.beginIf(directory, _ -> true));
        openAndClose(directory);
        Path copy = folder.resolve("copy");
        assertInstanceOf(OfflineCopy.Outcome.Intact.class, OfflineCopy.copy(directory, copy));
        assertEquals(List.of(), SetAside.list(copy));
    }

    /// A file that is in neither list would stay, and the blank node would take it for its own.
    @Test
    void knowsEveryDocumentedFile() throws IOException {
        String page = Files.readString(Path.of("src/main/java/io/murmur/storage/FORMATS.md"));
        int start = page.indexOf("\n## Data directory");
        List<String> unknown = new ArrayList<>(Pattern.compile("(?m)^\\| `([a-z-]+)/?` \\|")
                .matcher(page.substring(start, page.indexOf("\n## ", start + 1)))
                .results()
                .map(row -> row.group(1))
                .toList());
        assertTrue(unknown.size() > 20, unknown::toString);
        unknown.removeAll(SetAside.MOVED);
        unknown.removeAll(SetAside.KEPT);
        assertEquals(List.of(), unknown);
    }
}
