package io.murmur.load.generator;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/// Chooses the keys that a thread uses.
sealed interface Keys {

    /// Returned when there are no more keys.
    long NONE = -1;

    long next();

    /// An endless sequence of uniformly distributed random keys. Each thread has its own instance.
    record Uniform(SplittableRandom random, long keys) implements Keys {
        @Override
        public long next() {
            return random.nextLong(keys);
        }
    }

    /// A sequence that returns each key once. All threads share one instance.
    record Each(AtomicLong upcoming, long keys) implements Keys {
        @Override
        public long next() {
            long key = upcoming.getAndIncrement();
            return key < keys ? key : NONE;
        }
    }
}
