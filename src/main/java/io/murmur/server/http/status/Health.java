package io.murmur.server.http.status;

/// The response to `GET /health/ready`. It describes only this node, regardless of the state of the other nodes.
///
/// @param ready whether the node serves requests
/// @param state `forming`, `recovering`, `ready`, `stopping` or `refused`
/// @param detail a message that explains the state
public record Health(boolean ready, String state, String detail) {}
