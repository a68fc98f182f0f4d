package io.murmur.client;

import io.murmur.client.reply.Reply;

/// A message that a [Subscriber] receives.
///
/// @param channel the channel to which the message was published
/// @param content the payload, which you can read with [Reply#asText] or [Reply#asBytes]
public record Message(String channel, Reply content) {}
