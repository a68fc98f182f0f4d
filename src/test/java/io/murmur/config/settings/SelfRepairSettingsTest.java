package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.BadSettings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the settings of self-repair, and the warning about namespaces that keep it from acting.
final class SelfRepairSettingsTest {

    private static List<String> warningsOf(String change) throws BadSettings {
        return Configurations.read(change).warnings().stream()
                .filter(warning -> warning.contains("expendable"))
                .toList();
    }

    @Test
    void spacesReplacementsByADayUnlessThatIsOff() throws BadSettings {
        assertEquals(86_400_000, Configurations.read("").selfRepair().replaceSpacingMillis());
        assertEquals(
                0,
                Configurations.read("murmur.self-repair.replace-spacing = off")
                        .selfRepair()
                        .replaceSpacingMillis());
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol = passive", "write-quorum = 1", "durability = os"})
    void warnsOfANamespaceThatBlocksEveryRepair(String weakness) throws BadSettings {
        String namespace = "murmur.namespaces.cache { " + weakness + " }\n";
        String enabled = namespace + "murmur.self-repair.enabled = on\n";
        List<String> warnings = warningsOf(enabled);
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().endsWith("murmur plan namespace cache expendable=on"), warnings::toString);
        assertEquals(List.of(), warningsOf(enabled + "murmur.namespaces.cache.expendable = on"));
        assertEquals(List.of(), warningsOf(enabled + "murmur.cluster.replicas = 1"));
        assertEquals(List.of(), warningsOf(namespace));
    }
}
