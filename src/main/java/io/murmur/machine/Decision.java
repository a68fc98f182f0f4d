package io.murmur.machine;

import java.util.List;

/// The result of a [Decider].
///
/// @param events to be written atomically
/// @param sendNow outputs that need not wait for the events
/// @param afterDurable outputs that must wait until the events are durable
public record Decision<E, A>(List<E> events, List<Output<A>> sendNow, List<Output<A>> afterDurable) {

    public Decision {
        events = List.copyOf(events);
        sendNow = List.copyOf(sendNow);
        afterDurable = List.copyOf(afterDurable);
    }
}
