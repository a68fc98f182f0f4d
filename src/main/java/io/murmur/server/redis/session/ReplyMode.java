package io.murmur.server.redis.session;

/// The setting of `CLIENT REPLY`, which determines whether a client is sent replies.
public enum ReplyMode {
    ON,
    OFF,
    /// Skip the reply to the next command.
    SKIP_NEXT,
    /// Skip the reply to the current command.
    SKIP_THIS
}
