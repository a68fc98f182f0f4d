package io.murmur.client;

import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.internal.routing.Topology;
import java.util.List;

/// Receives the client's measurements. The default methods ignore them, so the client works without Micrometer.
interface Meters {
    static Meters of(ClientSettings settings) {
        try {
            Class.forName("io.micrometer.core.instrument.MeterRegistry", false, Meters.class.getClassLoader());
        } catch (ClassNotFoundException absent) {
            return new Meters() {};
        }
        return MicrometerMeters.create(settings);
    }

    /// Records that a call has ended, and how long it took.
    default void recordCall(Request request, Outcome outcome, List<Topology.Node> members, long durationNanos) {}

    /// Records a lookup in the near cache.
    default void recordCacheLookup(boolean isHit) {}
}
