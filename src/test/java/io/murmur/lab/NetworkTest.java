package io.murmur.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.lab.proxy.LinkQuality;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the profiles, jitter and zone names of simulated networks.
final class NetworkTest {

    static Stream<String> profiles() {
        return Stream.of(Network.PROFILES.split(", ", -1));
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void hasTheSameRoundTripInBothDirections(String profile) throws Exception {
        Network network = Network.requireProfile(profile);
        for (int from = 0; from < network.size(); from++) {
            for (int to = 0; to < network.size(); to++) {
                assertEquals(from == to ? 0 : network.roundTrip(to, from), network.roundTrip(from, to));
            }
        }
    }

    @Test
    void scalesRelativeJitterWithEachLink() throws Exception {
        Network network = Network.requireProfile("europe").withJitter(0, 20);
        assertEquals(new LinkQuality(10, 2, 0, false), network.quality(0, 1));
        assertEquals(new LinkQuality(15, 3, 0, false), network.quality(1, 2));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        New York;São Paulo;(eu-1) | New-York;Sao-Paulo;eu-1
        a b;a-b;c                 | site-1;site-2;site-3
        東京;Ohio;Oregon           | site-1;site-2;site-3
        """)
    void derivesValidAndDistinctZones(String locations, String zones) {
        Network network = new Network(
                "", List.of(locations.split(";", -1)), Network.uniform(1).roundTripMillis());
        assertEquals(zones, String.join(";", network.zones()));
    }
}
