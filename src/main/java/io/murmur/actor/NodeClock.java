package io.murmur.actor;

import io.murmur.machine.Now;

/// The clock that actors read in order to pass the time to their state machines. May be called from any thread.
@FunctionalInterface
public interface NodeClock {

    NodeClock SYSTEM = new NodeClock() {
        @Override
        public Now now() {
            return new Now(System.nanoTime(), System.currentTimeMillis());
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }
    };

    Now now();

    /// Returns only the monotonic time.
    default long nanos() {
        return now().nanos();
    }
}
