package io.murmur.client;

import io.murmur.client.internal.net.Connection;
import io.murmur.client.internal.routing.Address;
import io.murmur.client.internal.routing.Reachability;
import java.util.List;
import java.util.stream.Stream;

/// Whether a client can reach its cluster. See [MurmurClient#health].
///
/// @param detail an explanation for people, which names the nodes that have failed. Its wording may change
public record ClientHealth(Status status, String detail) {

    /// The state of the connection between the client and the cluster.
    public enum Status {
        /// The client reaches a node that reaches a majority of the members.
        UP,

        /// The client reaches only nodes without a majority. Commands that need a quorum may fail, while `passive`
        /// keys and stale reads need only one replica.
        MINORITY,

        /// No node replies.
        UNREACHABLE,

        /// No node is usable, and the login, the database or the TLS handshake has been refused.
        REFUSED,

        /// The client has been closed.
        CLOSED
    }

    static ClientHealth of(Reachability reachability) {
        String failures = reachability.failures();
        String suffix = failures.isEmpty() ? "" : "; " + failures;
        if (reachability.reachesMajority()) {
            return new ClientHealth(Status.UP, "a majority of the nodes is available" + suffix);
        } else if (reachability.reachesNode()) {
            return new ClientHealth(Status.MINORITY, "no reachable node has a majority" + suffix);
        } else if (!refusalCodeIn(failures).isEmpty() || failures.contains(Connection.TLS_REFUSED)) {
            return new ClientHealth(Status.REFUSED, failures);
        }
        return new ClientHealth(Status.UNREACHABLE, failures.isEmpty() ? "no node has answered yet" : failures);
    }

    /// Returns whether the status is [Status#UP].
    public boolean isUp() {
        return status == Status.UP;
    }

    /// Returns the error code with which a node has refused the login or the database, or an empty string.
    String refusalCode() {
        return status == Status.REFUSED ? refusalCodeIn(detail) : "";
    }

    /// Returns whether it is pointless to wait for the other seeds. All nodes have the same users, but one seed alone
    /// may have a bad certificate, or be a port without databases.
    boolean isRefusedForGood(List<Address> seeds) {
        return switch (refusalCode()) {
            case "" -> status == Status.REFUSED && seeds.size() == 1;
            case "ERR" -> seeds.stream().allMatch(seed -> detail.contains(seed + ": ERR"));
            default -> true;
        };
    }

    private static String refusalCodeIn(String failures) {
        return Stream.of("WRONGPASS", "NOAUTH", "NOPERM", "ERR DB index is out of range", "ERR SELECT is not allowed")
                .filter(failures::contains)
                .map(error -> error.split(" ", 2)[0])
                .findFirst()
                .orElse("");
    }
}
