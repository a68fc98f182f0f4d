package io.murmur.pubsub;

/// Settings of publish and subscribe, `murmur.redis.pubsub` in the configuration.
///
/// @param events published until a command sets others
/// @param unreadBytesMax memory of the messages that the subscribers of one event loop have not read
/// @param subscriptionBytesMax memory of the subscriptions of this node's clients
public record BrokerSettings(EventClasses events, long unreadBytesMax, long subscriptionBytesMax) {

    public static final BrokerSettings DEFAULT = new BrokerSettings(EventClasses.NONE, 32L << 20, 32L << 20);
}
