package io.murmur.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Collections;
import java.util.Map;

/// The round trip times of this node's links, with one gauge for each measured member. Thread-safe.
final class LinkMetrics {

    private final MultiGauge roundTrips;
    private volatile Map<String, Double> seconds = Collections.emptyMap();

    LinkMetrics(MeterRegistry registry) {
        this.roundTrips = MultiGauge.builder("murmur.link.round.trip")
                .description("Round trip time of the link to another member, without queueing")
                .baseUnit("seconds")
                .register(registry);
    }

    /// Sets the times by the names of the members, and removes the gauges of all other members.
    synchronized void update(Map<String, Double> newSeconds) {
        seconds = newSeconds;
        roundTrips.register(newSeconds.keySet().stream().map(this::rowOf).toList());
    }

    private MultiGauge.Row<LinkMetrics> rowOf(String peer) {
        return MultiGauge.Row.of(
                Tags.of("peer", peer), this, metrics -> metrics.seconds.getOrDefault(peer, Double.NaN));
    }
}
