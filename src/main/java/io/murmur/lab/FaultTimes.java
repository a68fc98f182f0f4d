package io.murmur.lab;

/// The course of a fault, by [System#nanoTime].
///
/// @param victim the node that was cut off or killed
/// @param start when the clients began
/// @param until when the network was healed, or the node was started again
/// @param ready when all nodes were ready again
record FaultTimes(int victim, long start, long from, long until, long ready) {

    static double seconds(long nanos) {
        return Figures.round(nanos / 1e9);
    }

    boolean isDuring(long nanos) {
        return nanos >= from && nanos < until;
    }
}
