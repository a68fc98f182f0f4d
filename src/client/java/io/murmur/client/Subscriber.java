package io.murmur.client;

/// Receives the messages of a [Subscription], one at a time and in order. Its methods may block, and may use the
/// client.
@FunctionalInterface
public interface Subscriber {
    /// Called for each message.
    void onMessage(Message message);

    /// Called when messages may have been missed, because a connection was lost or this subscriber was too slow.
    ///
    /// The subscription is active again by this time, so this is the place to reread the current state from keys.
    default void onGap() {}
}
