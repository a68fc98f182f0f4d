package io.murmur.load.generator;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/// Chooses the keys that a thread uses.
sealed interface Keys {

    /// Returned when there are no more keys.
    long NONE = -1;

    long next();

    /// Uniformly distributed random keys, without end. One per thread.
    record Uniform(SplittableRandom random, long keys) implements Keys {
        @Override
        public long next() {
            return random.nextLong(keys);
        }
    }

    /// Each key once. Shared by all threads.
    record Each(AtomicLong upcoming, long keys) implements Keys {
        @Override
        public long next() {
            long key = upcoming.getAndIncrement();
            return key < keys ? key : NONE;
        }
    }
}
