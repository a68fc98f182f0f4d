package io.murmur.lab.proxy;

import java.util.random.RandomGenerator;

/// What the proxy does to the messages in one direction between two nodes.
///
/// @param roundTripMillis each message is delayed by half of it
/// @param jitterMillis the most by which a round trip is longer or shorter
/// @param loss the share of lost packets, from 0 to 1
/// @param isCut whether all messages are dropped
public record LinkQuality(double roundTripMillis, double jitterMillis, double loss, boolean isCut) {

    /// Adds no delay and loses nothing.
    public static final LinkQuality PERFECT = new LinkQuality(0, 0, 0, false);

    private static final double PACKET_BYTES = 1460;

    /// Linux retransmits a lost packet after the round trip time plus at least this long.
    private static final double RETRANSMIT_MILLIS = 200;

    private static final double NANOS_PER_MILLI = 1e6;

    /// The same link, cut or connected.
    public LinkQuality cut(boolean cut) {
        return new LinkQuality(roundTripMillis, jitterMillis, loss, cut);
    }

    /// Draws the delay of a message. Nodes talk over TCP, where a lost packet arrives late.
    long delayNanos(int bytes, RandomGenerator random) {
        double millis = Math.max(0, roundTripMillis + jitterMillis * random.nextDouble(-1, 1)) / 2;
        double arrives = Math.pow(1 - loss, Math.ceil(bytes / PACKET_BYTES));
        if (random.nextDouble() >= arrives) {
            millis += roundTripMillis + RETRANSMIT_MILLIS;
        }
        return Math.round(millis * NANOS_PER_MILLI);
    }
}
