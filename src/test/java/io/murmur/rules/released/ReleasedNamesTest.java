package io.murmur.rules.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Fails if a released flag, JSON field, route, metric, configuration key or chart value has disappeared.
///
/// The golden file has the [PublicNames] of the releases. Add those of a later release, and never change or remove one.
final class ReleasedNamesTest {

    private static final Path RELEASED = Path.of("src/test/resources/golden/released-names.txt");

    @Test
    void everyReleasedNameStillExists() throws IOException, ReflectiveOperationException {
        List<String> released = Files.readAllLines(RELEASED);
        Set<String> current = PublicNames.all();

        assertEquals(
                List.of("command", "flag", "json", "label", "metric", "route", "setting", "value"),
                released.stream().map(line -> line.split(" ", 2)[0]).distinct().toList());
        assertEquals(
                List.of(),
                released.stream().filter(line -> !current.contains(line)).toList());
    }
}
