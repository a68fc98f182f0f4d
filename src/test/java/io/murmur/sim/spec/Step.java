package io.murmur.sim.spec;

/// One command in the history of a key.
///
/// @param index its position in the history, which is also the order of time
/// @param seen a bit for the index of each command that the replica had
record Step(int index, int replica, long millis, long seen, Command command) {
    boolean hasSeen(Step other) {
        return other.isIn(seen);
    }

    boolean isIn(long steps) {
        return (steps >> index & 1) != 0;
    }

    Verb verb() {
        return command.verb();
    }
}
