package io.murmur.client;

/// A change of the cluster's membership. See [MurmurClient#watchMembers].
///
/// @param name the name of the member
/// @param zone the zone of the member, or an empty text
public record MemberEvent(Kind kind, String name, String zone) {

    /// What has happened to the member.
    public enum Kind {
        /// The node is a member. It is reachable unless an [#UNREACHABLE] event follows.
        JOINED,
        /// The member does not serve: it has failed, was stopped, is cut off, or is rebuilding its data.
        UNREACHABLE,
        /// The member serves again.
        REACHABLE,
        /// The node was removed from the cluster.
        LEFT
    }
}
