package io.murmur.consensus.raft;

/// A voter's statement of its current term and epoch. It proves that the voter had not voted in a later term when it
/// made the statement. If that voter and the leader are a majority, the two can serve a command without a third
/// message, see [RaftReplica#isMajorityWith].
public record Witness(long term, long epoch) {}
