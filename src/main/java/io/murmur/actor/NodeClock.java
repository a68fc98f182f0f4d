package io.murmur.actor;

import io.murmur.machine.Now;

/// The clock from which actors take the time that they pass to state machines. Safe to call from any thread.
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

    /// Only the monotonic time.
    default long nanos() {
        return now().nanos();
    }
}
