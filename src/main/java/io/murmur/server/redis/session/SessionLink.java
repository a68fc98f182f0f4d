package io.murmur.server.redis.session;

import io.murmur.pubsub.Subscriber;
import java.util.concurrent.CompletionStage;

/// Lets other connections close this one (`CLIENT KILL`). Thread-safe.
public interface SessionLink {

    /// Closes the connection at once, without further replies.
    void close();

    /// Reads no more commands, answers those received, then closes.
    void drain();

    /// Makes the connection write its waiting invalidations soon. Never runs the connection on the caller's stack.
    void wake();

    /// Hands the connection to a thread that serves subscribers, so that other clients do not wait for the sockets
    /// of thousands. Called on its event loop, when all earlier commands are answered.
    CompletionStage<?> moveToSubscribers();

    /// The connection as a subscriber needs it. Called on its event loop.
    Subscriber.Outlet outlet();
}
