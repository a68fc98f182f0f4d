package io.murmur.server.redis.session;

import io.murmur.pubsub.Subscriber;

/// Lets other connections close this one (`CLIENT KILL`). Thread-safe.
public interface SessionLink {

    /// Closes the connection at once, without further replies.
    void close();

    /// Reads no more commands, answers those received, then closes.
    void drain();

    /// The connection as a subscriber needs it. Called on its event loop.
    Subscriber.Outlet outlet();
}
