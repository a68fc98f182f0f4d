package io.murmur.client;

/// Receives the messages of a [Subscription], one at a time and in order. It may block, and may use the client.
@FunctionalInterface
public interface Subscriber {
    /// A message has arrived.
    void onMessage(Message message);

    /// Messages may have been missed, because a connection was lost or this subscriber was too slow.
    ///
    /// The subscription works again when this is called, so this is the place to read the current state from keys.
    default void onGap() {}
}
