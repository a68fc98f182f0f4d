package io.murmur.leaderless.operation.quorum;

/// Some nodes, and the number of them that must reply.
public record Quorum(Target target, int size) {}
