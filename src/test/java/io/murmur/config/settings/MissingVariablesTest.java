package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.BadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what happens when a variable such as `${?NAME}` is not set at a later start.
final class MissingVariablesTest {

    private static final String SINCE = ", since the variable X is not set or empty";

    @TempDir
    private Path folder;

    private NodeSettings load(String more, Map<String, String> environment) throws BadSettings, IOException {
        return NodeSettings.load(Files.writeString(folder.resolve("murmur.conf"), """
            murmur.node { name = a, data = "/srv/a" }
            murmur.cluster.nodes = ["a=10.0.0.1:7355", "b=10.0.0.2:7355", "c=10.0.0.3:7355"]
            """ + more), environment);
    }

    private List<String> problems(String more) {
        return assertThrows(BadSettings.class, () -> load(more, Map.of())).problems();
    }

    /// Otherwise every client would have all permissions, or the node would start empty in another directory.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "murmur.access.users.default.password = ${?X} | murmur.access.users.default.password is not set",
                "murmur.access.users.default { password = ${?X}, rules = \"nopass +@all ~*\" }"
                        + " | murmur.access.users.default.password is not set",
                "murmur.access.users.default.passwords = [${?X}, ${?Y}] | murmur.access.users.default.passwords is",
                "murmur.access.users.default.passwords = ${?X} | murmur.access.users.default.passwords is",
                "murmur.access.users.default.password = ${?X}2026 | murmur.access.users.default.password is",
                "murmur.access.users.default { password = a, rules = ${?X} } | murmur.access.users.default.rules is",
                "murmur.access.users.default = ${?X} | murmur.access.users.default is",
                "murmur.access.users.ann { password = ${?X}, rules = \"+get\" }"
                        + " | murmur.access.users.ann.password is not set",
                "p = ${?X}, murmur.access.users.default.password = ${?p}"
                        + " | murmur.access.users.default.password is not set",
                "murmur.node.data = ${?X}/murmur | murmur.node.data is \"/murmur\"",
                "murmur.node.data = null, murmur.node.data = ${?X} | murmur.node.data is not set",
            })
    void rejectsMissingValueThatRemovesProtectionOrChangesDataDirectory(String more, String start) {
        List<String> found = problems(more);
        assertEquals(1, found.size(), found::toString);
        assertTrue(found.getFirst().startsWith(start), found::toString);
        assertTrue(found.getFirst().contains(SINCE), found::toString);
    }

    /// Operators use such lists to rotate passwords.
    @Test
    void warnsOfMissingPasswordInList() throws Exception {
        String users = "murmur.access.users.default.passwords = [one, ${?X}]";
        assertEquals(
                List.of("murmur.access.users.default.passwords lacks an element" + SINCE),
                load(users, Map.of()).warnings());
        assertEquals(List.of(), load(users, Map.of("X", "two")).warnings());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "murmur.tls.clients = ${?X}",
                "murmur.tls.nodes = ${?X}",
                "murmur.cluster.nodes = ${murmur.cluster.nodes} [${?X}]"
            })
    void warnsOfDisabledProtectionAndOmittedNodes(String more) throws Exception {
        List<String> warnings = load(more, Map.of()).warnings();
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().endsWith(SINCE), warnings::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "murmur.ports.redis = ${?X}",
                "murmur.access.users.default { password = a, connections-max = ${?X} }",
                "murmur.tls.clients = off, murmur.tls.clients = ${?X}",
                "murmur.access.users.default { password = a, password = ${?X} }"
            })
    void acceptsIntendedDefaults(String more) throws Exception {
        assertEquals(List.of(), load(more, Map.of()).warnings());
    }

    @Test
    void acceptsPasswordFromDedicatedVariable() throws Exception {
        String user = "murmur.access.users.default.password = ${?X}";
        assertEquals(
                1,
                load(user, Map.of("MURMUR_ACCESS_USERS_DEFAULT_PASSWORD", "a"))
                        .access()
                        .users()
                        .size());
    }

    @Test
    void refusesEmptyVariables() {
        for (String user : List.of("password = ${X}", "passwords = [${X}]", "password = ${?X}")) {
            BadSettings bad = assertThrows(
                    BadSettings.class, () -> load("murmur.access.users.default." + user, Map.of("X", "")), user);
            assertEquals(1, bad.problems().size(), bad::getMessage);
        }
        BadSettings elsewhere =
                assertThrows(BadSettings.class, () -> load("murmur.node.data = ${X}/murmur", Map.of("X", "")));
        assertTrue(elsewhere.getMessage().contains(SINCE), elsewhere::getMessage);
    }
}
