package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import io.murmur.config.BadSettings;
import io.murmur.config.ConfigurationFile;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Tests how durations may be written.
final class DurationsTest {

    @Test
    void warnsOfEveryDurationWithoutAUnit() throws BadSettings {
        Config reference = ConfigurationFile.reference();
        List<String> keys = reference.entrySet().stream()
                .filter(entry ->
                        entry.getValue().unwrapped().toString().matches("[1-9]\\d* ?(ms|s|minutes?|h|hours?|d|days?)"))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        assertTrue(keys.size() > 20, keys::toString);
        String bare = keys.stream()
                .map(key -> key + " = " + reference.getDuration(key).toMillis())
                .collect(Collectors.joining("\n"));
        assertEquals(
                keys,
                Configurations.read(bare).warnings().stream()
                        .map(warning -> warning.split(" ", 2)[0])
                        .sorted()
                        .toList());
    }

    @Test
    void numberKeepsMeaningMilliseconds() throws BadSettings {
        NodeSettings settings =
                Configurations.read("murmur { self-repair.rebuild-after = \"7200\", consensus.far-link = 0 }");
        assertEquals(7_200, settings.selfRepair().rebuildAfterMillis());
        assertEquals(1, settings.warnings().size(), settings.warnings()::toString);
        assertTrue(settings.warnings().getFirst().contains("has no unit and so means 7200 ms"));
    }

    @Test
    void acceptsMinAlsoWhereADefaultFollowsIt() throws BadSettings {
        NodeSettings settings = Configurations.read("""
            murmur.self-repair { rebuild-after = 30 min, replace-after = 1.5min }
            murmur.formation.round-min = 1 min
            """);
        assertEquals(1_800_000, settings.selfRepair().rebuildAfterMillis());
        assertEquals(90_000, settings.selfRepair().replaceAfterMillis());
        assertEquals(List.of(), settings.warnings());
    }

    @Test
    void refusalNamesTheUnits() {
        String problem = Configurations.problemsOf("murmur.self-repair.rebuild-after = 2 hrs")
                .getFirst();
        assertTrue(problem.endsWith("with one of the units ms, s, min, h and d"), problem);
    }
}
