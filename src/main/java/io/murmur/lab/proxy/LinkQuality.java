package io.murmur.lab.proxy;

import java.util.random.RandomGenerator;

/// The delay and loss that the proxy applies to the messages in one direction between two nodes.
///
/// @param roundTripMillis the round-trip time. Each message is delayed by half of it
/// @param jitterMillis the maximum deviation of a round trip, in either direction
/// @param loss the share of lost packets, from 0 to 1
/// @param isCut whether all messages are dropped
public record LinkQuality(double roundTripMillis, double jitterMillis, double loss, boolean isCut) {

    /// A link without delay or loss.
    public static final LinkQuality PERFECT = new LinkQuality(0, 0, 0, false);

    private static final double PACKET_BYTES = 1460;

    /// Linux retransmits a lost packet after the round-trip time plus at least this delay.
    private static final double RETRANSMIT_MILLIS = 200;

    private static final double NANOS_PER_MILLI = 1e6;

    /// Returns a copy of this link that is cut or connected.
    public LinkQuality cut(boolean cut) {
        return new LinkQuality(roundTripMillis, jitterMillis, loss, cut);
    }

    /// Returns a random delay for a message. Nodes communicate over TCP, so a lost packet is modelled as a
    /// retransmission delay.
    public long delayNanos(int bytes, RandomGenerator random) {
        double millis = Math.max(0, roundTripMillis + jitterMillis * random.nextDouble(-1, 1)) / 2;
        // The probability that none of the message's packets is lost.
        double deliveryProbability = Math.pow(1 - loss, Math.ceil(bytes / PACKET_BYTES));
        if (random.nextDouble() >= deliveryProbability) {
            millis += roundTripMillis + RETRANSMIT_MILLIS;
        }
        return Math.round(millis * NANOS_PER_MILLI);
    }
}
