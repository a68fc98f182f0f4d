package io.murmur.cli.status;

import io.murmur.server.http.status.NodeStatus;
import io.murmur.tool.Address;

/// The result of requesting the status from one address.
sealed interface StatusResult {

    Address address();

    /// A node returned its status.
    record Received(Address address, NodeStatus status) implements StatusResult {}

    /// The request did not return a status.
    ///
    /// @param reason a short description of the failure, such as "connection refused"
    /// @param hasResponded whether any server responded at the address
    record Failed(Address address, String reason, boolean hasResponded) implements StatusResult {}
}
