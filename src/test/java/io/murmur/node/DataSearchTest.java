package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.BadSettings;
import io.murmur.config.settings.DataLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests where a node with `data = data/n1` finds its data directory. The path is relative to the directory of the
/// configuration file. In earlier versions it was relative to the working directory.
final class DataSearchTest {

    @TempDir
    private Path folder = Path.of("");

    private Path byFile = Path.of("");
    private Path byStart = Path.of("");
    private DataLocation written = new DataLocation(byFile, byStart);

    @BeforeEach
    void name() {
        byFile = folder.resolve("etc/data/n1");
        byStart = folder.resolve("home/data/n1");
        written = new DataLocation(byFile, byStart);
    }

    private static void fill(Path dataDirectory) throws IOException {
        Files.createDirectories(dataDirectory.resolve("db"));
    }

    @Test
    void placesNewDirectoryRelativeToFile() throws Exception {
        assertEquals(byFile, DataSearch.find(written));
        assertFalse(Files.exists(folder.resolve("home")));
    }

    @Test
    void findsDataOfEarlierVersions() throws Exception {
        fill(byStart);
        assertEquals(byStart, DataSearch.find(written));
        DataLocation elsewhere = new DataLocation(byFile, folder.resolve("tmp/data/n1"));
        assertEquals(byStart.toRealPath(), DataSearch.find(elsewhere).toRealPath());
        assertTrue(Files.exists(DataSearch.find(written).resolve("db")));
    }

    @Test
    void refusesDataInBothPlaces() throws Exception {
        fill(byStart);
        fill(byFile);
        String said =
                assertThrows(BadSettings.class, () -> DataSearch.find(written)).getMessage();
        assertTrue(said.contains(byFile.toString()) && said.contains(byStart.toString()), said);
    }

    /// The path where the search would create a link is already taken by a file, or by a link to an empty disk.
    @Test
    void doesNotOverwriteExistingPathWithLink() throws Exception {
        fill(byStart);
        Files.createDirectories(byFile.getParent());
        Files.writeString(byFile, "notes");
        assertEquals(byStart, DataSearch.find(written));
        assertEquals("notes", Files.readString(byFile));
        Files.delete(byFile);
        Path disk = Files.createDirectory(folder.resolve("disk"));
        Files.createSymbolicLink(byFile, disk);
        assertEquals(byStart, DataSearch.find(written));
        assertEquals(disk, Files.readSymbolicLink(byFile));
    }

    /// The data directory was found through the configuration of another node, so it belongs to that node.
    @Test
    void ignoresDataOfOtherNode() throws Exception {
        fill(byStart);
        DataLocation ofOther = new DataLocation(byStart, folder.resolve("tmp/data/n1"));
        DataSearch.markAsLocated(ofOther, DataSearch.find(ofOther));
        assertEquals(byFile, DataSearch.find(written));
    }

    @Test
    void usesAbsolutePathUnchanged() throws Exception {
        fill(byFile);
        DataLocation whole = new DataLocation(byFile, null);
        assertEquals(byFile, DataSearch.find(whole));
        DataSearch.markAsLocated(whole, byFile);
        assertFalse(Files.exists(byFile.resolve("located")));
    }
}
