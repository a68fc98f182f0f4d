package io.murmur.load.generator;

/// Decides when the requests of one thread are due. Times are monotonic nanoseconds.
sealed interface Pace {

    /// When the next request is due. The result is `nowNanos` if the request only waits for a free connection.
    long dueNanos(long nowNanos);

    /// Takes the next request; returns the time from which its latency counts.
    long take(long nowNanos);

    /// Whether a request was due before the end and has not been sent.
    boolean owes(long untilNanos);

    /// The time that decides whether a request belongs to the recorded part of a round.
    long countedNanos(long dueNanos, long doneNanos);

    /// Sends a new request as soon as a connection is free, so the load falls when the store is slow.
    record Closed() implements Pace {
        @Override
        public long dueNanos(long nowNanos) {
            return nowNanos;
        }

        @Override
        public long take(long nowNanos) {
            return nowNanos;
        }

        @Override
        public boolean owes(long untilNanos) {
            return false;
        }

        @Override
        public long countedNanos(long dueNanos, long doneNanos) {
            return doneNanos;
        }
    }

    /// Requests are due at fixed intervals, whatever the store does. The latency of a request counts from its
    /// due time even if no connection was free. So a pause of the store shows in all requests that it delayed.
    final class Open implements Pace {
        private final long startNanos;
        private final double intervalNanos;
        private long taken;

        Open(long startNanos, double perSecond) {
            this.startNanos = startNanos;
            intervalNanos = 1e9 / perSecond;
        }

        @Override
        public long dueNanos(long nowNanos) {
            return startNanos + (long) (taken * intervalNanos);
        }

        @Override
        public long take(long nowNanos) {
            long due = dueNanos(nowNanos);
            taken++;
            return due;
        }

        @Override
        public boolean owes(long untilNanos) {
            return dueNanos(untilNanos) < untilNanos;
        }

        /// Late requests count, too. Without them the highest latencies would be missing.
        @Override
        public long countedNanos(long dueNanos, long doneNanos) {
            return dueNanos;
        }
    }

    /// Requests are due at fixed intervals, at a higher rate than the store can serve. Only requests answered
    /// during the recorded time count, since later ones are answered without load.
    record Flood(Open schedule) implements Pace {
        @Override
        public long dueNanos(long nowNanos) {
            return schedule.dueNanos(nowNanos);
        }

        @Override
        public long take(long nowNanos) {
            return schedule.take(nowNanos);
        }

        @Override
        public boolean owes(long untilNanos) {
            return false;
        }

        @Override
        public long countedNanos(long dueNanos, long doneNanos) {
            return doneNanos;
        }
    }
}
