package io.murmur.consensus.group;

import io.murmur.machine.NodeId;

/// Who has answered a command, and how long it was there: until a majority had on disk what it changed, or had
/// confirmed that the leader still led.
public record Served(NodeId leader, long nanos) {}
