package io.murmur.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegionOptionsTest {

    @ParameterizedTest
    @CsvSource({"false, murmur-data, murmur-regions, add", "true, murmur-regions, murmur-data, leave out"})
    void namesTheOtherDefaultDirectoryWhileOnlyItHasData(
            boolean isOn, String own, String other, String advice, @TempDir Path parent) throws IOException {
        RegionOptions options = new RegionOptions();
        options.isOn = isOn;
        assertEquals("", noteOf(options, parent, own));

        createCluster(parent.resolve(other));
        assertEquals(
                "Your earlier data is in " + parent.resolve(other) + ". To use it, " + advice + " --two-regions.",
                noteOf(options, parent, own));

        createCluster(parent.resolve(own));
        assertEquals("", noteOf(options, parent, own));
    }

    private static void createCluster(Path directory) throws IOException {
        Files.createFile(Files.createDirectory(directory).resolve("murmur-1.conf"));
    }

    private static String noteOf(RegionOptions options, Path parent, String expectedDirectory) {
        StringWriter out = new StringWriter();
        assertEquals(
                parent.resolve(expectedDirectory),
                options.defaultDirectory(parent, new PrintWriter(out)).root());
        return out.toString().strip();
    }
}
