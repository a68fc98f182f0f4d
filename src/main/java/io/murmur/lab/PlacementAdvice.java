package io.murmur.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Where the leaders and proposers of a network are fastest, according to the [Prediction].
///
/// @param best the best location, followed by those that are about as good
/// @param candidates all locations, the best first
/// @param reasons the sentences that explain the advice
/// @param plan the commands that fix the choice in a running cluster; null if the leaders should stay spread
record PlacementAdvice(
        List<String> best,
        List<Candidate> candidates,
        List<String> reasons,
        @Nullable String plan) {

    /// A possible location of the leaders.
    ///
    /// @param meanMillis the predicted latency of `raft` with the leader there, as the mean over all clients
    record Candidate(String location, double meanMillis) {}

    static PlacementAdvice forNetwork(Network network) {
        Prediction prediction = new Prediction(network);
        List<String> best =
                prediction.bestLeaders().stream().map(network.locations()::get).toList();
        List<Candidate> candidates = prediction.leaderRanking().stream()
                .map(leader -> new Candidate(
                        network.locations().get(leader), Figures.round(prediction.meanMillisViaLeader(leader))))
                .toList();
        List<String> reasons = new ArrayList<>();
        if (best.size() == network.size()) {
            reasons.add("All locations are about equally fast, so leave the leaders spread over them.");
            return new PlacementAdvice(best, candidates, reasons, null);
        }
        reasons.add(
                "Leaders are fastest in " + String.join(" or ", best) + ". The cluster moves them there by itself.");
        reasons.add("The round trips predict a mean of "
                + candidates.stream()
                        .map(one -> Figures.formatBrief(one.meanMillis()) + " ms with the leader in " + one.location())
                        .collect(Collectors.joining(", "))
                + ".");
        List<String> zones = prediction.leaderRanking().stream()
                .limit(2)
                .map(network.zones()::get)
                .toList();
        reasons.add("To fix the choice, name the nodes' zones after their locations, and give the namespace: leaders = "
                + zones.stream().map(zone -> '"' + zone + '"').toList());
        return new PlacementAdvice(
                best,
                candidates,
                reasons,
                "bin/murmur plan namespace " + Advisor.NAMESPACE + " leaders=" + String.join(",", zones)
                        + "\nbin/murmur plan commit");
    }
}
