/// Publish and subscribe across nodes (`src/docs/publish-subscribe.md`).
///
/// Every node tells every other one how many subscribers it has for each topic. So a message goes straight from
/// the node of its publisher to the nodes that need it, without a leader or a majority.
///
/// ```
/// PUBLISH -> Broker -> RemoteBroker -> OutgoingStream ~~> IncomingStream -> Broker of another node
///              |                                                              |
///            FanOut (one for each event loop) -> Subscriber -> its connection FanOut ...
/// ```
///
/// Messages are never stored. The commands are in `server.redis.pubsub`. Entry: [Broker].
@NullMarked
package io.murmur.pubsub;

import org.jspecify.annotations.NullMarked;
