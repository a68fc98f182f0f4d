package io.murmur.machine;

import java.util.List;

/// The result of [Decider#decide].
///
/// @param events the events, which must be written atomically
/// @param sendNow the outputs that need not wait for the events
/// @param afterDurable the outputs that must wait until the events are durable
public record Decision<E, A>(List<E> events, List<Output<A>> sendNow, List<Output<A>> afterDurable) {

    public Decision {
        events = List.copyOf(events);
        sendNow = List.copyOf(sendNow);
        afterDurable = List.copyOf(afterDurable);
    }
}
