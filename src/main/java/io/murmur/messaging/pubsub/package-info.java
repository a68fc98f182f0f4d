/// Publish and subscribe across nodes (`src/docs/develop/publish-subscribe.md`). [Broker] is the entry point, and the
/// commands are in `server.redis.pubsub`.
///
/// Every node reports to every other node how many subscribers it has for each topic. So a message goes directly from
/// the publisher's node to the nodes that need it, without a leader or a majority. Messages are never stored.
///
/// ```
/// PUBLISH -> Broker -> RemoteBroker -> OutgoingStream ~~> IncomingStream -> Broker of another node
///              |                                                              |
///            FanOut (one for each event loop) -> Subscriber -> its connection FanOut ...
/// ```
///
/// Counts and messages travel in one numbered stream per pair of nodes, which resends lost data. After an outage, a
/// new stream starts with all counts. Each message is compared with every pattern.
///
/// A connection moves to a thread for subscribers on its first subscription. The subscribers of a node share one copy
/// of each message, which is off the heap if it has 4 KiB or more. The kernel buffers up to 256 KiB per subscriber.
@NullMarked
package io.murmur.messaging.pubsub;

import org.jspecify.annotations.NullMarked;
