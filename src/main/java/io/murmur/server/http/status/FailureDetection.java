package io.murmur.server.http.status;

import java.util.List;

/// The state of one node's failure detector, as a part of its status.
///
/// @param watched the members to which the node sends regular heartbeats
/// @param stopping the members that have announced an orderly shutdown, and have not started again
/// @param suspicions those of the node itself, and those that other members have reported to it recently
/// @param ownDelaySeconds how late the node has recently handled messages. It waits that much longer for others
public record FailureDetection(
        List<String> watched, List<String> stopping, List<Suspicion> suspicions, double ownDelaySeconds) {

    /// A member that does not reply to the heartbeats of another one.
    ///
    /// @param phi the strength of the suspicion, from 0 to 99
    /// @param unreachable whether the observer has stopped sending requests to the suspect
    /// @param refuted whether the suspect replies to other nodes, so that only the link is at fault
    public record Suspicion(String observer, String suspect, int phi, boolean unreachable, boolean refuted) {}

    public FailureDetection {
        watched = List.copyOf(watched);
        stopping = List.copyOf(stopping);
        suspicions = List.copyOf(suspicions);
    }
}
