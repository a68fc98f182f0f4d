package io.murmur.protection;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.murmur.access.rules.UserTable;
import io.murmur.access.rules.WholeUser;
import io.murmur.bytes.BytesWriter;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.machine.NodeId;
import io.murmur.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a data directory that was protected cannot accidentally be opened without protection.
final class LostProtectionTest {

    private static final String PASSWORD = "access.users.default.password = sesame";
    private static final String TLS = "tls { certificate = c, key = k, authorities = a, clients = required,"
            + " client-certificates = required, nodes = required }";

    @TempDir
    private Path folder;

    private NodeSettings settings(String more) throws BadSettings {
        Config config = ConfigFactory.parseString("""
            murmur.node { name = n1, data = "%s" }
            murmur.cluster { nodes = ["n1=10.0.0.1:7355"], replicas = 1 }
            murmur { %s }
            """.formatted(folder, more));
        return NodeSettings.read(config);
    }

    /// Runs the check that precedes a start on a network, and records the protection as a start does.
    private void start(String more) throws BadSettings, IOException {
        NodeSettings settings = settings(more);
        LostProtectionCheck.check(settings, false);
        ProtectionFile.update(new DurableFile(folder.resolve("protection")), settings.protection());
    }

    private String refusal(String more) {
        return String.valueOf(
                assertThrows(BadSettings.class, () -> start(more), more).getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "access.users.default.connections-max = 5", "access.users.ann.rules = \"nopass +get\""})
    void refusesConfigurationThatHasLostItsPassword(String later) throws Exception {
        start(PASSWORD);
        start(PASSWORD);
        String said = refusal(later);
        assertTrue(said.startsWith("the data directory " + folder + " was protected"), said);
        assertTrue(said.contains("its clients needed a password"), said);
        assertFalse(said.contains("tls"), said);
        start("access.users.default.rules = off");
        refusal(later);
    }

    @Test
    void refusesConfigurationThatHasLostItsCertificates() throws Exception {
        start(TLS);
        String said = refusal("");
        assertTrue(said.contains("tls.clients = off"), said);
        assertTrue(said.contains("tls.client-certificates = off"), said);
        assertTrue(said.contains("tls.nodes = off"), said);
        LostProtectionCheck.check(settings(""), true);
    }

    /// Follows the advice exactly as it is printed.
    @ParameterizedTest
    @ValueSource(strings = {PASSWORD, TLS, PASSWORD + ", " + TLS})
    void startsUnprotectedWithTheSuggestedSettings(String before) throws Exception {
        start(before);
        String said = refusal("");
        String advice = said.substring(said.indexOf("write: ") + "write: ".length());
        start(Pattern.compile("\\bmurmur\\.").matcher(advice).replaceAll(""));
        start("");
    }

    /// These are the steps by which a running cluster returns to unencrypted connections, node by node.
    @Test
    void allowsDisablingEncryptionInSteps() throws Exception {
        start("tls { certificate = c, key = k, authorities = a, nodes = required }");
        start("tls { certificate = c, key = k, authorities = a, nodes = optional }");
        start("");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "on nopass ~* +@all | false",
                "on ~* +@all | true",
                "off | true",
            })
    void considersUsersSetByAclCommands(String rules, boolean isClosed) throws Exception {
        byte[] table = UserTable.EMPTY
                .withChange("default", new WholeUser(rules, 1, new NodeId(1)))
                .encoded();
        new DurableFile(folder.resolve("users"))
                .write(new BytesWriter(100).u8(1).raw(table).toByteArray());
        // A configured user without rules or password would override the user that ACL commands have protected.
        String hiding = "access.users.default.connections-max = 5";
        if (isClosed) {
            refusal(hiding);
        } else {
            assertDoesNotThrow(() -> start(hiding));
        }
        // The password may move from the configuration to the users that all nodes share.
        start(PASSWORD);
        if (isClosed) {
            start("");
        } else {
            refusal("");
        }
    }

    @Test
    void refusesStartWhenProtectionFileIsUnreadable() throws Exception {
        start(PASSWORD);
        Path file = folder.resolve("protection");
        Files.write(file, new byte[] {1, 2, 3, 4, 5, 6});
        String said = refusal("");
        assertTrue(said.contains("delete the file"), said);
        Files.delete(file);
        start("");
        assertEquals(0, Files.exists(file) ? 1 : 0, "there is nothing to remember");
    }
}
