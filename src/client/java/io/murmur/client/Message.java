package io.murmur.client;

import io.murmur.client.reply.Reply;

/// A published message.
///
/// @param channel to which it was published
/// @param content use [Reply#asText] or [Reply#asBytes]
public record Message(String channel, Reply content) {}
