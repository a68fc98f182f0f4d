package io.murmur.pubsub;

import java.util.concurrent.atomic.LongAdder;

/// Counters of one node since its start. Thread-safe.
///
/// @param published messages that this node took from `PUBLISH` and `SPUBLISH`
/// @param delivered messages queued for subscribers of this node, once for each
/// @param dropped messages given up on their way to a node or an event loop
/// @param subscriptions of this node's clients, now
/// @param unreadBytes memory of the messages that subscribers have not read, now
public record BrokerStatistics(
        LongAdder published, LongAdder delivered, LongAdder dropped, LongAdder subscriptions, LongAdder unreadBytes) {

    BrokerStatistics() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }
}
