package io.murmur.cli.status;

import io.murmur.tool.Address;
import io.murmur.server.http.status.NodeStatus;

/// The result of a request to one address.
sealed interface Answer {

    Address address();

    /// A node answered.
    record Told(Address address, NodeStatus status) implements Answer {}

    /// There was no status.
    ///
    /// @param reason a few words, such as "connection refused"
    /// @param isThere whether something answered
    record Silent(Address address, String reason, boolean isThere) implements Answer {}
}
