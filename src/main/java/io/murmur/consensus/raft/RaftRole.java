package io.murmur.consensus.raft;

/// The role of a replica, for logs and transcripts.
public enum RaftRole {
    FOLLOWER,
    /// Asks for pre-votes, and has not begun a term yet.
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
}
