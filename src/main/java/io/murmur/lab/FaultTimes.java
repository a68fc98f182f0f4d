package io.murmur.lab;

/// The timeline of a fault. All times come from [System#nanoTime].
///
/// @param victim the index of the node that was cut off or killed
/// @param start when the clients started
/// @param from when the fault began
/// @param until when the network was healed or the node was restarted
/// @param ready when all nodes were ready again
record FaultTimes(int victim, long start, long from, long until, long ready) {

    static double seconds(long nanos) {
        return Figures.round(nanos / 1e9);
    }

    boolean isDuring(long nanos) {
        return nanos >= from && nanos < until;
    }
}
