package io.murmur.protection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.membership.peers.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which configurations [OpenNodeCheck] allows to start. No test binds an address or looks up a name.
final class OpenNodeCheckTest {

    /// A network that resolves only literal addresses.
    private static final Network NETWORK = new Network() {
        @Override
        public List<InetAddress> addressesOf(String host) {
            try {
                return Character.isDigit(host.charAt(0)) ? List.of(InetAddress.getByName(host)) : List.of();
            } catch (UnknownHostException impossible) {
                return List.of();
            }
        }

        @Override
        public String hostNameOf(InetAddress address) {
            return address.getHostAddress();
        }

        @Override
        public boolean isLocalAddress(InetAddress address) {
            return false;
        }
    };

    @TempDir
    private Path folder;

    private List<String> check(String more) throws BadSettings {
        return OpenNodeCheck.check(NodeSettings.read(ConfigFactory.parseString("""
            murmur.node { name = n1, data = "%s" }
            murmur.cluster { nodes = ["n1=10.0.0.1:7355"], replicas = 1 }
            %s
            """.formatted(folder, more))), NETWORK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "10.0.0.1", "db1"})
    void refusesNewUnprotectedNodeOnNetwork(String bind) {
        String sentence = refusal("murmur.node.bind = \"" + bind + "\"");
        for (String setting : List.of(
                "murmur.node.bind is " + bind,
                "murmur.tls.nodes = required",
                "murmur.access.users",
                "murmur.access.dangerously-open-to-the-network = true")) {
            assertTrue(sentence.contains(setting), sentence);
        }
    }

    @Test
    void startsOnLoopbackOrWhenTheDangerIsAccepted() throws Exception {
        assertEquals(List.of(), check(""));
        assertEquals(List.of(), check("murmur.node.bind = 127.0.0.2"));
        assertEquals(List.of(), check("murmur { node.bind = 0.0.0.0, access.dangerously-open-to-the-network = true }"));
    }

    @Test
    void errorListsOnlyMissingSettings() {
        String locked = "murmur { node.bind = 0.0.0.0, access.users.default { %s } }";
        for (String closed : List.of("password = sesame", "rules = off", "rules = \"nopass ~* +@read\"")) {
            assertFalse(refusal(locked.formatted(closed)).contains("murmur.access.users"), closed);
        }
        assertTrue(refusal(locked.formatted("rules = \"nopass ~* +@all\"")).contains("murmur.access.users"));
    }

    private String refusal(String more) {
        return assertThrows(BadSettings.class, () -> check(more)).problems().getFirst();
    }

    @Test
    void warnsWhenTheNodeHasData() throws IOException, BadSettings {
        Files.createFile(folder.resolve("identity"));
        List<String> warnings = check("murmur.node.bind = 0.0.0.0");
        assertEquals(1, warnings.size());
        assertTrue(warnings.getFirst().contains("murmur.tls.nodes"), warnings::toString);
    }
}
