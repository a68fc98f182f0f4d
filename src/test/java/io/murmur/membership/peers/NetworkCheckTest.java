package io.murmur.membership.peers;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.NodeSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks configurations on a machine called db1 with the address 10.0.0.1. Another machine is called db2 and
/// has 10.0.0.2.
final class NetworkCheckTest {

    private static final String DB1 = "db1";

    /// The network as db1 sees it.
    ///
    /// @param ownName the address that the name db1 resolves to on db1 itself. On Debian this is 127.0.1.1.
    private record Machine(String ownName) implements Network {

        @Override
        public List<InetAddress> addressesOf(String host) {
            String address = Map.of(DB1, ownName, "db2", "10.0.0.2", "localhost", "127.0.0.1")
                    .getOrDefault(host, host);
            try {
                return address.matches("[0-9.]+") ? List.of(InetAddress.getByName(address)) : List.of();
            } catch (UnknownHostException impossible) {
                throw new AssertionError(impossible);
            }
        }

        @Override
        public String hostNameOf(InetAddress address) {
            return address.getHostAddress();
        }

        @Override
        public boolean isLocalAddress(InetAddress address) {
            return address.isLoopbackAddress() || address.getHostAddress().equals("10.0.0.1");
        }
    }

    private static void check(String ownName, String nodes, String more) throws BadSettings, InterruptedException {
        NetworkCheck.validate(
                NodeSettings.read(ConfigFactory.parseString("""
                    murmur.node { name = n1, data = "/data" }
                    murmur.cluster { nodes = [%s], replicas = 1 }
                    murmur.%s
                    """.formatted(nodes, more))), new Machine(ownName));
    }

    private static String refusal(String ownName, String nodes, String more) {
        List<String> problems = assertThrows(BadSettings.class, () -> check(ownName, nodes, more))
                .problems();
        assertEquals(1, problems.size(), problems::toString);
        return problems.getFirst();
    }

    @Test
    void requiresBindAddressForNodesOnOtherMachines() {
        String said = refusal("10.0.0.1", "\"n1=db1:7355\", \"n2=db2:7355\"", "log.level = info");
        assertTrue(said.startsWith("murmur.node.bind is 127.0.0.1, where only this machine"), said);
        assertTrue(said.contains("n2=db2:7355") && said.contains("0.0.0.0"), said);
    }

    @Test
    void refusesBindNameThatResolvesToLoopback() {
        String said = refusal("127.0.1.1", "\"n1=db1:7355\", \"n2=db2:7355\"", "node.bind = db1");
        assertTrue(said.startsWith("murmur.node.bind is db1 (127.0.1.1 on this machine)"), said);
    }

    @Test
    void requiresBindAddressThatOthersConnectTo() {
        String said = refusal("127.0.1.1", "\"n1=db1:7355\", \"n2=db1:7356\"", "log.level = info");
        assertTrue(said.contains("has this node at db1 (127.0.1.1 on this machine)"), said);
    }

    @Test
    void refusesNameOfOtherNode() {
        String said = refusal("10.0.0.1", "\"n1=db2:7355\", \"n2=db1:7355\"", "node.bind = 0.0.0.0");
        assertTrue(said.contains("n2=db1:7355, which leads to this node itself"), said);
        assertTrue(said.contains("murmur.node.name is n1"), said);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10.0.0.1  | 'n1=db1:7355','n2=db2:7355'             | node.bind = 0.0.0.0",
                "127.0.1.1 | 'n1=db1:7355','n2=db2:7355'             | node.bind = 0.0.0.0",
                "127.0.1.1 | 'n1=db1:7355','n2=db2:7355'             | node.bind = 10.0.0.1",
                // The address is set explicitly, so a tunnel or a proxy may be in between.
                "10.0.0.1  | 'n1=db1:7355','n2=db2:7355'             | node.bind = 127.0.0.1",
                // The name does not resolve yet, like the name of a pod before the pod starts.
                "murmur-0  | 'n1=db1:7355','n2=murmur-1:7355'        | node.bind = 0.0.0.0",
                "10.0.0.1  | 'n1=127.0.0.1:7355','n2=127.0.0.1:7356' | log.level = info",
                // No other node connects to this node.
                "10.0.0.1  | 'n1=db1:7355'                           | log.level = info",
            },
            quoteCharacter = '`')
    void acceptsWorkingConfigurations(String ownName, String nodes, String more) {
        assertDoesNotThrow(() -> check(ownName, nodes.replace('\'', '"'), more));
    }
}
