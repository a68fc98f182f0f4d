package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HostNameTest {

    @ParameterizedTest
    @ValueSource(strings = {"db1.example.org", "DB1.Example.ORG", "db1.example.org.", "Db1.example.Org."})
    void ignoresCaseAndTrailingDot(String host) {
        assertEquals("db1.example.org", HostName.canonical(host));
        assertEquals("db1.example.org:7355", HostName.canonical(host + ":7355"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"db1", "DB1.", "10.0.0.1", "murmur-0.murmur-headless", "1a.example.org"})
    void acceptsOrdinaryNames(String host) {
        assertNull(HostName.findProblem(host, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.256", "-db1", "db1..org", "db1,db2", "mühle"})
    void refusesNamesThatRemotingCannotReach(String host) {
        assertEquals("is not a host name or IPv4 address", HostName.findProblem(host, false));
    }

    @Test
    void refusesUnderscores() {
        String flaw = String.valueOf(HostName.findProblem("my_db.example.org", false));
        assertTrue(flaw.contains("underscore"), flaw);
    }

    /// No other node connects to a single node, so only the rules of Pekko remoting apply.
    @Test
    void singleNodeMayHaveAnyNameRemotingAccepts() {
        assertNull(HostName.findProblem("my_db.example.org", true));
        assertNotNull(HostName.findProblem("db_1", true));
    }
}
