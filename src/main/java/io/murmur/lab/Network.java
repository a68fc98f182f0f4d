package io.murmur.lab;

import io.murmur.lab.proxy.FaultProxy;
import io.murmur.lab.proxy.LinkQuality;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The simulated network: the locations of the nodes, and the quality of the links between them.
///
/// @param name the name of the profile or file
/// @param roundTripMillis the round-trip time between each pair of locations, by their indexes
/// @param jitterMillis the maximum deviation of a round trip, in either direction
/// @param lossPercent the share of packets that are lost
public record Network(
        String name,
        List<String> locations,
        List<List<Double>> roundTripMillis,
        double jitterMillis,
        double lossPercent) {

    /// The longest supported round-trip time. On slower links, nodes resend requests and suspect each other of
    /// having failed, so the lab would measure their timeouts.
    static final double ROUND_TRIP_MILLIS_MAX = 500;

    public static final String PROFILES = "room, zones, europe, usa, atlantic";

    public Network {
        locations = List.copyOf(locations);
        roundTripMillis = roundTripMillis.stream().map(List::copyOf).toList();
    }

    /// Returns the built-in profile with this name, or null if there is none.
    ///
    /// The times between regions are mean ping times between AWS regions in June 2020, published with the fantoch
    /// framework (`vitorenesduarte/fantoch`, `latency_aws`).
    public static @Nullable Network profile(String name) {
        return switch (name) {
            case "room" -> of(name, List.of("rack A", "rack B", "rack C"), 0, 0, 0);
            case "zones" -> of(name, List.of("zone A", "zone B", "zone C"), 1, 1, 1);
            case "europe" -> of(name, List.of("Ireland", "London", "Frankfurt"), 10, 15, 24);
            case "usa" -> of(name, List.of("Virginia", "Ohio", "Oregon"), 11, 49, 73);
            case "atlantic" -> of(name, List.of("Virginia", "Ireland", "Oregon"), 71, 127, 73);
            default -> null;
        };
    }

    /// Three locations with the same round trip between all of them.
    public static Network uniform(double millis) {
        return of(Figures.formatExact(millis) + " ms", List.of("site A", "site B", "site C"), millis, millis, millis);
    }

    /// Creates a network of three locations A, B and C from the round trips between each pair, in milliseconds.
    private static Network of(String name, List<String> locations, double ab, double bc, double ac) {
        return new Network(
                name, locations, List.of(List.of(0.0, ab, ac), List.of(ab, 0.0, bc), List.of(ac, bc, 0.0)), 0, 0);
    }

    public Network withJitterAndLoss(double jitter, double loss) {
        return new Network(name, locations, roundTripMillis, jitter, loss);
    }

    int size() {
        return locations.size();
    }

    double roundTrip(int from, int to) {
        return roundTripMillis.get(from).get(to);
    }

    /// Returns the time until a node has replies from a majority, counting the node itself.
    double roundTripToMajority(int node) {
        // The sorted row starts with the node's own zero, so the middle entry completes a majority.
        return roundTripMillis.get(node).stream().sorted().toList().get(size() / 2);
    }

    double longestRoundTrip() {
        return roundTripMillis.stream().flatMap(List::stream).reduce(0.0, Math::max);
    }

    void applyTo(FaultProxy proxy) {
        for (int from = 0; from < size(); from++) {
            for (int to = 0; to < from; to++) {
                proxy.setQuality(
                        from, to, new LinkQuality(roundTrip(from, to), jitterMillis, lossPercent / 100, false));
            }
        }
    }
}
