package io.murmur.messaging.pubsub;

import java.util.concurrent.atomic.LongAdder;

/// The publish/subscribe counters of one node since it started. Thread-safe.
///
/// @param published the messages that this node accepted from `PUBLISH` and `SPUBLISH`
/// @param delivered the messages queued for subscribers of this node, counted once per subscriber
/// @param dropped the messages dropped on their way to another node or an event loop
/// @param subscriptions the current number of subscriptions of this node's clients
/// @param unreadBytes the current memory of the messages that subscribers have not read
public record BrokerStatistics(
        LongAdder published, LongAdder delivered, LongAdder dropped, LongAdder subscriptions, LongAdder unreadBytes) {

    BrokerStatistics() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }
}
