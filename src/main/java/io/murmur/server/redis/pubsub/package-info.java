/// The commands of publish and subscribe. [io.murmur.pubsub.Broker] carries the messages. Entry: [PubSubCommands].
@NullMarked
package io.murmur.server.redis.pubsub;

import org.jspecify.annotations.NullMarked;
