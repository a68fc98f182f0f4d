package io.murmur.client;

import io.murmur.client.internal.routing.Outcome;

/// Receives what the client measures. By default it is ignored, which works without Micrometer.
interface Meters {
    static Meters of(ClientSettings settings) {
        try {
            Class.forName("io.micrometer.core.instrument.MeterRegistry", false, Meters.class.getClassLoader());
        } catch (ClassNotFoundException absent) {
            return new Meters() {};
        }
        return MicrometerMeters.create(settings);
    }

    default void ended(Outcome outcome, long nanos) {}

    default void lookedUp(boolean isHit) {}
}
