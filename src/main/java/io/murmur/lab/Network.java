package io.murmur.lab;

import io.murmur.lab.proxy.FaultProxy;
import io.murmur.lab.proxy.LinkQuality;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The simulated network: the locations of the nodes, and the quality of the links between them.
///
/// @param name the name of the profile or file
/// @param roundTripMillis the round-trip time between each pair of locations, by their indexes
/// @param jitterMillis the maximum deviation of a round trip, in either direction
/// @param jitterPercent a further deviation, as a share of the round trip of each link
/// @param lossPercent the share of packets that are lost
public record Network(
        String name,
        List<String> locations,
        List<List<Double>> roundTripMillis,
        double jitterMillis,
        double jitterPercent,
        double lossPercent) {

    /// The longest supported round-trip time. On slower links, nodes resend requests and suspect each other of
    /// having failed, so the lab would measure their timeouts.
    static final double ROUND_TRIP_MILLIS_MAX = 500;

    public static final String PROFILES = "room, zones, europe, usa, atlantic, five";

    public Network {
        locations = List.copyOf(locations);
        roundTripMillis = roundTripMillis.stream().map(List::copyOf).toList();
        int size = locations.size();
        if (roundTripMillis.size() != size || roundTripMillis.stream().anyMatch(row -> row.size() != size)) {
            throw new IllegalArgumentException("a network needs a round trip for each pair of locations");
        }
    }

    /// Creates a network without jitter and loss.
    Network(String name, List<String> locations, List<List<Double>> roundTripMillis) {
        this(name, locations, roundTripMillis, 0, 0, 0);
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
            case "five" ->
                new Network(
                        name,
                        List.of("Virginia", "Ohio", "Oregon", "Ireland", "Frankfurt"),
                        List.of(
                                List.of(0.0, 11.0, 73.0, 71.0, 86.0),
                                List.of(11.0, 0.0, 49.0, 85.0, 96.0),
                                List.of(73.0, 49.0, 0.0, 127.0, 158.0),
                                List.of(71.0, 85.0, 127.0, 0.0, 24.0),
                                List.of(86.0, 96.0, 158.0, 24.0, 0.0)));
            default -> null;
        };
    }

    /// Returns the profile that the user has named with `--profile`.
    public static Network requireProfile(String name) throws CommandFailed {
        Network network = profile(name.toLowerCase(Locale.ROOT));
        if (network == null) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--profile is \"" + name + "\"; it must be one of " + PROFILES + ". For a file, use --round-trips");
        }
        return network;
    }

    /// Three locations with the same round trip between all of them.
    public static Network uniform(double millis) {
        return of(Figures.formatExact(millis) + " ms", List.of("site A", "site B", "site C"), millis, millis, millis);
    }

    /// Creates a network of three locations A, B and C from the round trips between each pair, in milliseconds.
    private static Network of(String name, List<String> locations, double ab, double bc, double ac) {
        return new Network(name, locations, List.of(List.of(0.0, ab, ac), List.of(ab, 0.0, bc), List.of(ac, bc, 0.0)));
    }

    /// Returns a copy whose round trips deviate by up to `millis` plus `percent` of their time.
    public Network withJitter(double millis, double percent) {
        return new Network(name, locations, roundTripMillis, millis, percent, lossPercent);
    }

    public Network withLoss(double percent) {
        return new Network(name, locations, roundTripMillis, jitterMillis, jitterPercent, percent);
    }

    public int size() {
        return locations.size();
    }

    public double roundTrip(int from, int to) {
        return roundTripMillis.get(from).get(to);
    }

    /// Returns a valid and distinct zone name for each location, such as `New-York` for "New York".
    public List<String> zones() {
        List<String> zones = locations.stream()
                .map(location -> Normalizer.normalize(location, Normalizer.Form.NFD)
                        .replaceAll("\\p{M}", "")
                        .replaceAll("[^A-Za-z0-9._]+", "-")
                        .replaceAll("^-|-$", ""))
                .toList();
        return zones.contains("") || zones.stream().distinct().count() < size()
                ? IntStream.rangeClosed(1, size())
                        .mapToObj(number -> "site-" + number)
                        .toList()
                : zones;
    }

    /// Returns the round trips as text, such as "Virginia - Ohio 11 ms, Virginia - Oregon 73 ms".
    public String describeRoundTrips() {
        List<String> links = new ArrayList<>();
        for (int one = 0; one < size(); one++) {
            for (int other = one + 1; other < size(); other++) {
                links.add(locations.get(one) + " - " + locations.get(other) + " "
                        + Figures.formatExact(roundTrip(one, other)) + " ms");
            }
        }
        return String.join(", ", links);
    }

    public double longestRoundTrip() {
        return roundTripMillis.stream().flatMap(List::stream).reduce(0.0, Math::max);
    }

    /// Returns the quality of the link between two locations.
    public LinkQuality quality(int from, int to) {
        double millis = roundTrip(from, to);
        return new LinkQuality(millis, jitterMillis + millis * jitterPercent / 100, lossPercent / 100, false);
    }

    /// Gives all links of the proxy the quality of this network, which also restores those that were cut.
    public void applyTo(FaultProxy proxy) {
        for (int from = 0; from < size(); from++) {
            for (int to = 0; to < from; to++) {
                proxy.setQuality(from, to, quality(from, to));
            }
        }
    }
}
