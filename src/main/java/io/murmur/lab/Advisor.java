package io.murmur.lab;

import io.murmur.lab.probe.Protocol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Recommends a protocol from the results of the lab. It chooses the lowest mean latency among the protocols that
/// meet the user's [Need] and have passed their checks.
///
/// If several protocols are about equally fast, it prefers the one that supports the most commands and gives the
/// strongest guarantees. A protocol that kept keys locked while a node was down is chosen only if there is no
/// alternative.
final class Advisor {

    private static final List<Protocol> PREFERENCE = List.of(
            Protocol.RAFT, Protocol.THREE_PHASE, Protocol.PAXOS, Protocol.ACTIVE, Protocol.TWO_PHASE, Protocol.PASSIVE);

    // Two protocols count as equally fast within this factor plus this margin. Smaller differences do not justify
    // weaker guarantees, and are within the noise of a short run.
    private static final double TIE_FACTOR = 1.1;
    private static final double TIE_MILLIS = 1;

    static final String NAMESPACE = "app";

    private final Network network;
    private final List<LabResult.OfProtocol> measurements;
    private final List<LabResult.Fault> faults;

    Advisor(Network network, List<LabResult.OfProtocol> measurements, List<LabResult.Fault> faults) {
        this.network = network;
        this.measurements = List.copyOf(measurements);
        this.faults = List.copyOf(faults);
    }

    Recommendation recommend(Need need) {
        List<Recommendation.Alternative> alternatives = Stream.of(Need.values())
                .filter(otherNeed -> otherNeed != need)
                .flatMap(otherNeed -> choose(otherNeed).stream()
                        .map(best -> new Recommendation.Alternative(
                                otherNeed, otherNeed.description(), best.protocol(), best.meanMillis())))
                .toList();
        PlacementAdvice placement = PlacementAdvice.forNetwork(network);
        return choose(need)
                .map(best -> new Recommendation(
                        need,
                        best.protocol(),
                        reasons(need, best),
                        best.protocol().hocon(NAMESPACE),
                        "bin/murmur plan namespace " + NAMESPACE + " "
                                + String.join(" ", best.protocol().settings()) + "\nbin/murmur plan commit --move-keys",
                        alternatives,
                        placement))
                .orElseGet(() -> new Recommendation(
                        need,
                        null,
                        List.of("No protocol of this run has passed its checks and suits " + need.description() + "."),
                        null,
                        null,
                        alternatives,
                        placement));
    }

    private Stream<LabResult.UnderFault> underFaults(Protocol protocol) {
        return faults.stream()
                .flatMap(fault -> fault.protocols().stream())
                .filter(result -> result.protocol() == protocol);
    }

    private boolean blockedKeysUntilRestart(Protocol protocol) {
        return underFaults(protocol)
                .anyMatch(result -> result.locked() != null && result.locked().untilRestart());
    }

    /// Returns the protocols that meet the need and have passed their checks, the fastest first.
    private List<LabResult.OfProtocol> candidates(Need need) {
        return measurements.stream()
                .filter(result -> need.isMetBy(result.protocol()))
                .filter(result -> underFaults(result.protocol())
                        .allMatch(fault -> fault.check().passed()))
                .sorted(Comparator.comparingDouble(LabResult.OfProtocol::meanMillis))
                .toList();
    }

    private Optional<LabResult.OfProtocol> choose(Need need) {
        List<LabResult.OfProtocol> candidates = candidates(need);
        List<LabResult.OfProtocol> unblocked = candidates.stream()
                .filter(result -> !blockedKeysUntilRestart(result.protocol()))
                .toList();
        List<LabResult.OfProtocol> usable = unblocked.isEmpty() ? candidates : unblocked;
        // The list is sorted by latency. Among the protocols that tie with the fastest, take the preferred one.
        return usable.stream()
                .filter(result ->
                        result.meanMillis() <= TIE_FACTOR * usable.getFirst().meanMillis() + TIE_MILLIS)
                .min(Comparator.comparingInt(result -> PREFERENCE.indexOf(result.protocol())));
    }

    private List<String> reasons(Need need, LabResult.OfProtocol best) {
        List<String> reasons = new ArrayList<>();
        List<LabResult.OfProtocol> candidates = candidates(need);
        reasons.add("You need " + need.description() + ". The mean latency of your mix is "
                + candidates.stream()
                        .map(result -> Figures.formatBrief(result.meanMillis()) + " ms with "
                                + result.protocol().displayName())
                        .collect(Collectors.joining(", "))
                + ".");
        for (LabResult.OfProtocol faster : candidates.subList(0, candidates.indexOf(best))) {
            reasons.add(faster.protocol().displayName()
                    + (blockedKeysUntilRestart(faster.protocol())
                            ? " is faster, but it blocked keys until the killed node returned."
                            : " is only slightly faster, and " + best.protocol().displayName() + " offers more."));
        }
        reasons.add(tradeOffOf(best));
        return reasons;
    }

    private static String tradeOffOf(LabResult.OfProtocol best) {
        return switch (best.protocol()) {
            case PASSIVE ->
                "Its reads can be stale, and a write that no other replica has fetched is lost with its disk.";
            case ACTIVE -> "It merges concurrent writes, so it has no safe locks or queues, and no streams.";
            case RAFT ->
                "It supports all Redis commands. One leader serves the namespace; in this run it was in "
                        + best.leader() + ".";
            case PAXOS -> "Each command can use only one key, and a key can hold 2 MiB.";
            case TWO_PHASE -> "The keys of an unfinished transaction stay locked while its coordinator is down.";
            case THREE_PHASE -> "It has a leader for each partition. Keys that share a {tag} save the extra round.";
        };
    }
}
