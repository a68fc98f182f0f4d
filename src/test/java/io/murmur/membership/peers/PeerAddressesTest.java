package io.murmur.membership.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.settings.NodeAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class PeerAddressesTest {

    /// A network in which db1 and db1.example.org are the same machine. Every other name is a different machine.
    private static final Network NETWORK = new Network() {
        @Override
        public List<InetAddress> addressesOf(String host) {
            if (host.equals("10")) {
                return List.of();
            }
            byte last = (byte) (host.toLowerCase(Locale.ROOT).startsWith("db1") || host.equals("10.0.0.1") ? 1 : 2);
            try {
                return List.of(InetAddress.getByAddress(new byte[] {10, 0, 0, last}));
            } catch (UnknownHostException impossible) {
                throw new AssertionError(impossible);
            }
        }

        @Override
        public String hostNameOf(InetAddress address) {
            return address.getHostAddress().equals("10.0.0.1") ? "db1.example.org" : "db2.example.org";
        }

        @Override
        public boolean isLocalAddress(InetAddress address) {
            return false;
        }
    };

    private static PeerAddresses with(String host) {
        return new PeerAddresses(List.of(new NodeAddress("n1", host, 7355)), NETWORK, Runnable::run);
    }

    @Test
    void usesAddressThatNodeAdvertises() {
        PeerAddresses peers = with("db1");
        assertEquals("db1:7355", peers.remotingAddressOf("db1:7355"));
        for (String itself : List.of("DB1:7355", "db1.:7355", "db1.example.org:7355")) {
            peers.addressReported("n1", itself);
            assertEquals(itself, peers.remotingAddressOf("db1:7355"));
            assertEquals(List.of(itself), peers.addressesForGreeting("db1:7355"));
        }
        peers.hostReported("n1", "Db1");
        assertEquals("Db1:7355", peers.remotingAddressOf("db1:7355"));
        assertNull(peers.mismatchOf("n1"));
    }

    /// Otherwise two nodes that spell each other's names differently would never connect.
    @Test
    void triesAllNamesOfNodeBeforeFirstContact() {
        for (String host : List.of("db1", "DB1", "db1.example.org", "10.0.0.1")) {
            PeerAddresses peers = with(host);
            Set<String> tried = new TreeSet<>();
            for (int greeting = 0; greeting < 8; greeting++) {
                tried.addAll(peers.addressesForGreeting(host + ":7355"));
            }
            assertTrue(tried.containsAll(List.of(host + ":7355", "db1:7355", "db1.example.org:7355")), tried::toString);
            assertTrue(tried.stream().noneMatch(address -> address.startsWith("10:")), tried::toString);
        }
    }

    @Test
    void repliesToAddressThatSenderAdvertises() {
        PeerAddresses peers = with("db1");
        for (int greeting = 0; greeting < 8; greeting++) {
            assertEquals(List.of("DB9:7355"), peers.addressesForGreeting("DB9:7355"));
        }
    }

    @Test
    void reportsNodeWithOtherAddress() {
        PeerAddresses peers = with("db1");
        for (String itself : List.of("db2:7355", "db1.example.org:7356")) {
            peers.addressReported("n1", itself);
            assertEquals("db1:7355", peers.remotingAddressOf("db1:7355"));
            String said = String.valueOf(peers.mismatchOf("n1"));
            assertTrue(said.contains("reports the address " + itself) && said.contains("n1=db1:7355"), said);
        }
        peers.addressReported("n1", "db1:7355");
        assertNull(peers.mismatchOf("n1"));
    }

    @Test
    void ignoresUnknownNodes() {
        PeerAddresses peers = with("db1");
        peers.addressReported("n7", "db7:7355");
        assertNull(peers.mismatchOf("n7"));
    }
}
