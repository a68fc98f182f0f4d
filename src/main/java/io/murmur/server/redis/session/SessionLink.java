package io.murmur.server.redis.session;

import io.murmur.messaging.pubsub.Subscriber;
import java.util.concurrent.CompletionStage;

/// Controls the connection of a [Session] from outside, for example to close it for `CLIENT KILL`. Thread-safe.
public interface SessionLink {

    /// Closes the connection at once, without further replies.
    void close();

    /// Stops reading commands, sends the replies to the commands already started, and then closes the connection.
    void drain();

    /// Schedules the connection to write its pending invalidations. The connection never runs within this call.
    void wake();

    /// Moves the connection to a thread that serves only subscribers, so that other clients do not wait while
    /// messages are written to thousands of sockets. Must be called on the connection's event loop, when all
    /// earlier commands have their replies.
    CompletionStage<?> moveToSubscribers();

    /// Returns the interface through which a subscriber writes to the connection. Must be called on the connection's
    /// event loop.
    Subscriber.Outlet outlet();

    /// Waits until the connection has no command in flight that can use a moving namespace.
    ///
    /// @param pause the epoch in which the pause of the move began
    /// @return false if that pause has ended first
    CompletionStage<Boolean> drainForMove(long pause);
}
