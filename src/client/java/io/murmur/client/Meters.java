package io.murmur.client;

import io.murmur.client.internal.routing.Outcome;

/// Receives what the client measures. This class ignores it, and works without Micrometer.
class Meters {
    static Meters of(ClientSettings settings) {
        try {
            Class.forName("io.micrometer.core.instrument.MeterRegistry", false, Meters.class.getClassLoader());
        } catch (ClassNotFoundException absent) {
            return new Meters();
        }
        return MicrometerMeters.create(settings);
    }

    void ended(Outcome outcome, long nanos) {}

    void lookedUp(boolean isHit) {}
}
