/// The commands for publish and subscribe ([PubSubCommands]), and the keyspace events of leaderless namespaces
/// ([KeyEvents]). [io.murmur.messaging.pubsub.Broker] delivers the messages.
@NullMarked
package io.murmur.server.redis.pubsub;

import org.jspecify.annotations.NullMarked;
