package io.murmur.consensus.raft;

/// The role of a replica, as reported in log lines and test transcripts.
public enum RaftRole {
    FOLLOWER,
    /// A replica that asks for pre-votes, and has not started a new term yet.
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
}
