package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.murmur.access.ConfiguredUser;
import io.murmur.access.UserLimits;
import io.murmur.config.BadSettings;
import io.murmur.config.ConfigReader;
import io.murmur.config.ConfigurationFile;
import io.murmur.config.Problems;
import io.murmur.tool.NodeHttp;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AccessReaderTest {

    private static final String HASH = "#" + "0a".repeat(32);

    private final Problems problems = new Problems();

    private List<ConfiguredUser> read(String users) {
        Config reference = ConfigurationFile.reference();
        Config config = ConfigFactory.parseString("murmur.access.users { " + users + " }")
                .withFallback(reference);
        return AccessReader.users(ConfigReader.of(config, reference, problems).at("murmur.access.users"));
    }

    @Test
    void readsNoUsersByDefault() {
        assertEquals(List.of(), read(""));
        assertTrue(problems.isEmpty());
    }

    @Test
    void givesDefaultAllPermissionsIfOnlyItsPasswordIsSet() {
        List<String> words = List.of("on", "nopass", "~*", "&*", "+@all", ">a b");
        assertEquals(List.of(new ConfiguredUser("default", words)), read("default.password = \"a b\""));
        assertTrue(problems.isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"sesame\n", "sesame\r\n", " sesame"})
    void keepsWhiteSpaceAroundAPasswordAndWarns(String password) {
        List<ConfiguredUser> users = read("default.password = \"a b\", app { rules = \"+get\", passwords = [old, "
                + ConfigUtil.quoteString(password) + "] }");
        assertTrue(users.stream().anyMatch(user -> user.rules().contains(">" + password)));
        List<String> warnings = AccessReader.warningsOf(users);
        assertEquals(1, warnings.size());
        assertTrue(warnings.getFirst().startsWith("murmur.access.users.app: a password begins or ends with a line"));
        assertFalse(warnings.getFirst().contains("sesame"));
        String advice = NodeHttp.withLogin(null, "app", password).adviceFor(401);
        assertTrue(advice.contains("line break"), advice);
    }

    @Test
    void acceptsPasswordsAndHashes() {
        String ann = "ann { password = 12345, passwords = [old, \"" + HASH + "\"], rules = \" ~app:*  +@read \" }";
        List<String> words = List.of("on", "~app:*", "+@read", ">12345", ">old", HASH);
        String bob = "bob.rules = \"on " + HASH + " +get\"";
        assertEquals(
                List.of(new ConfiguredUser("ann", words), new ConfiguredUser("bob", List.of("on", "on", HASH, "+get"))),
                read(ann + ", " + bob));
        assertTrue(problems.isEmpty());
    }

    @Test
    void readsLimits() {
        List<ConfiguredUser> found =
                read("default { connections-max = 5 }, ann { rules = nopass, commands-max = 6, bytes-max = 7 KiB }");
        assertEquals(new UserLimits(1_000_000, 6, 7 << 10), found.getFirst().limits());
        assertEquals(5, found.getLast().limits().connectionsMax());
        assertTrue(problems.isEmpty());
        read("ann { rules = nopass, commands-max = none }");
        assertEquals(1, problems.count());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ann.password = hidden1 | murmur.access.users.ann.rules is not set",
                "ann.rules = \"+get\" | murmur.access.users.ann.password is not set",
                "ann { password = hidden1, rules = \"~a +gett\" } | murmur.access.users.ann: Error in ACL SETUSER"
                        + " modifier '+gett' of user ann: Unknown command",
                "ann { password = hidden1, rules = \"~a read\" } | murmur.access.users.ann: Error in ACL SETUSER"
                        + " modifier '...' (rule 2) of user ann: allowed are on, off",
                "ann.rules = \">a hidden1\" | murmur.access.users.ann: Error in ACL SETUSER modifier '...' (rule 2)",
                "ann.rules = \">a -hidden1\" | murmur.access.users.ann: Error in ACL SETUSER modifier '...' (rule 2)",
                "ann.rules = \"off (>hidden1\" | murmur.access.users.ann: Error in ACL SETUSER modifier '...' (rule 2)",
                "ann.rules = \"off %hidden1\" | murmur.access.users.ann: Error in ACL SETUSER modifier '...' (rule 2)",
                "ann.rules = \"off <hidden1\" | murmur.access.users.ann: Error in ACL SETUSER modifier '<...' (rule 2)",
                "ann.rules = \"off !hidden1\" | murmur.access.users.ann: Error in ACL SETUSER modifier '!...' (rule 2)",
                "ann.rules = \"#hidden1\" | murmur.access.users.ann: Error in ACL SETUSER modifier '#...': a password",
                "ann { password = hidden1, passwords = hidden2, rules = \"+get\" }"
                        + " | murmur.access.users.ann.passwords is \"(hidden)\"",
                "\"a b\" { password = hidden1, rules = \"+get\" } | murmur.access.users.\"a b\": Usernames can't",
            })
    void errorNamesUserAndInvalidRule(String users, String start) {
        read(users);
        List<String> found =
                assertThrows(BadSettings.class, problems::throwIfAny).problems();
        assertEquals(1, found.size(), found::toString);
        assertTrue(found.getFirst().startsWith(start), found::toString);
        assertFalse(found.getFirst().contains("hidden1") || found.getFirst().contains("hidden2"), found::toString);
    }
}
