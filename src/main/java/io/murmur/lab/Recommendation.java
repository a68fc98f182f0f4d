package io.murmur.lab;

import io.murmur.lab.probe.Protocol;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The protocol to use for a need.
///
/// @param protocol null if none of those that were measured meets the need
/// @param reasons sentences
/// @param hocon the configuration of a namespace `app`; null without a protocol, as is `plan`
/// @param plan the commands that add that namespace to a running cluster
/// @param alternatives the choice for each other need
record Recommendation(
        Need need,
        @Nullable Protocol protocol,
        List<String> reasons,
        @Nullable String hocon,
        @Nullable String plan,
        List<Alternative> alternatives) {

    /// @param description of the need
    record Alternative(Need need, String description, Protocol protocol, double meanMillis) {}
}
