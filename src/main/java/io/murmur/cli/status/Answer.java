package io.murmur.cli.status;

import io.murmur.tool.Address;
import io.murmur.server.http.status.NodeStatus;

/// The result of requesting the status from one address.
sealed interface Answer {

    Address address();

    /// A node returned its status.
    record Told(Address address, NodeStatus status) implements Answer {}

    /// The request did not return a status.
    ///
    /// @param reason a short description of the failure, such as "connection refused"
    /// @param isThere whether any server responded at the address
    record Silent(Address address, String reason, boolean isThere) implements Answer {}
}
