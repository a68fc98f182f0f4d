package io.murmur.server.redis.command;

import io.murmur.actor.coordinator.ClientOperations;

/// What a mover's connection uses instead of the commands of its port, to write to the hidden copy of a namespace. It
/// never changes, so a late command cannot reach the keys that clients use.

public record HiddenTarget(long run, CommandRegistry registry, ClientOperations operations) {}
