package io.murmur.lab;

import io.murmur.lab.probe.Protocol;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The protocol that the [Advisor] recommends for a [Need].
///
/// @param protocol the recommended protocol; null if no measured protocol meets the need
/// @param reasons the sentences that explain the choice
/// @param hocon the configuration of a namespace `app` with this protocol; null if there is no protocol
/// @param plan the commands that add or change that namespace in a running cluster; null if there is no protocol
/// @param alternatives the best protocol for each other need
/// @param placement where leaders and proposers should be
record Recommendation(
        Need need,
        @Nullable Protocol protocol,
        List<String> reasons,
        @Nullable String hocon,
        @Nullable String plan,
        List<Alternative> alternatives,
        PlacementAdvice placement) {

    /// The best protocol for another need.
    ///
    /// @param description a description of that need
    record Alternative(Need need, String description, Protocol protocol, double meanMillis) {}
}
