package io.murmur.lab;

/// The timeline of a fault. All times come from [System#nanoTime].
///
/// @param victim the index of the node that was cut off or killed
/// @param startNanos when the clients started
/// @param faultStartNanos when the fault began
/// @param faultEndNanos when the network was healed or the node was restarted
/// @param readyNanos when all nodes were ready again
record FaultTimes(int victim, long startNanos, long faultStartNanos, long faultEndNanos, long readyNanos) {

    static double toSeconds(long nanos) {
        return Figures.round(nanos / 1e9);
    }

    boolean isDuringFault(long nanos) {
        return nanos >= faultStartNanos && nanos < faultEndNanos;
    }
}
