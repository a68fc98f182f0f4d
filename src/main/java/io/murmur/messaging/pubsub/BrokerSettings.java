package io.murmur.messaging.pubsub;

/// The publish/subscribe settings, from `murmur.redis.pubsub` in the configuration.
///
/// @param events the keyspace events that are published until a command changes the setting
/// @param threads the number of event loops that serve subscribers
/// @param unreadBytesMax the memory limit for the messages that the subscribers of one event loop have not read
/// @param subscriptionBytesMax the memory limit for the subscriptions of this node's clients
public record BrokerSettings(EventClasses events, int threads, long unreadBytesMax, long subscriptionBytesMax) {

    public static final BrokerSettings DEFAULT = new BrokerSettings(EventClasses.NONE, 1, 32L << 20, 32L << 20);
}
