package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the number of lanes is fixed at the first start, regardless of later configuration.
class LayoutFileTest {

    private final DataDirectories dataDirectories = new DataDirectories();

    @TempDir
    private Path folder;

    @Test
    void fixesTheNumberOfLanesAtTheFirstStart() throws Exception {
        assertEquals(new LayoutFile.Verdict.Accepted(4, null), ask(4));
        assertEquals(new LayoutFile.Verdict.Accepted(4, null), ask(4));
    }

    @Test
    void keepsItsNumberWhenAnotherIsConfigured() throws Exception {
        ask(4);
        var kept = assertInstanceOf(LayoutFile.Verdict.Accepted.class, ask(8));
        assertEquals(4, kept.lanes());
        String warning = String.valueOf(kept.warning());
        assertTrue(warning.startsWith("murmur.storage.lanes is 8, but the data directory " + folder), warning);
    }

    /// Follows the advice in the warning for changing the number of lanes.
    @Test
    void acceptsNewLaneCountAfterRebuild() throws Exception {
        ask(4);
        try (DataDirectory dataDirectory = dataDirectories.opened(folder)) {
            DataDirectories.append(dataDirectory, "a", 1).join();
        }
        Files.delete(folder.resolve("layout"));
        Directories.delete(folder.resolve("db"));
        var opened = assertInstanceOf(Opening.Opened.class, dataDirectories.open(folder, true));
        try (DataDirectory dataDirectory = opened.dataDirectory()) {
            assertEquals(new LayoutFile.Verdict.Accepted(8, null), LayoutFile.lanes(dataDirectory, 8));
        }
    }

    @Test
    void refusesNumbersOutOfRange() throws Exception {
        assertTrue(refusal(0).contains("must be from 1 to 1024"));
        assertTrue(refusal(1025).contains("murmur.storage.lanes is 1025"));
        assertTrue(Files.notExists(folder.resolve("layout")));
    }

    @Test
    void refusesALostFileOfADataDirectoryWithJournals() throws Exception {
        ask(4);
        try (DataDirectory dataDirectory = dataDirectories.opened(folder)) {
            DataDirectories.append(dataDirectory, "a", 1).join();
        }
        Files.delete(folder.resolve("layout"));
        assertTrue(refusal(4).contains("is missing. Restore it from a copy"));
    }

    @Test
    void refusesADamagedFileAndOneOfAnotherVersion() throws Exception {
        ask(4);
        DurableFile file = new DurableFile(folder.resolve("layout"));
        byte[] content = Objects.requireNonNull(file.read());
        content[9] = 99;
        file.write(content);
        assertTrue(refusal(4).contains("format 99"));
        byte[] bytes = Files.readAllBytes(folder.resolve("layout"));
        bytes[0] ^= 1;
        Files.write(folder.resolve("layout"), bytes);
        assertTrue(refusal(4).contains("checksum"));
    }

    private LayoutFile.Verdict ask(int lanes) throws Exception {
        try (DataDirectory dataDirectory = dataDirectories.opened(folder)) {
            return LayoutFile.lanes(dataDirectory, lanes);
        }
    }

    private String refusal(int lanes) throws Exception {
        return assertInstanceOf(LayoutFile.Verdict.Refused.class, ask(lanes)).message();
    }
}
