package io.murmur.load.generator;

/// Decides when the requests of one thread are due. Times are monotonic nanoseconds.
sealed interface Pace {

    /// Returns when the next request is due. The result is `nowNanos` if the request waits only for a free
    /// connection.
    long dueNanos(long nowNanos);

    /// Takes the next request, and returns the time from which its latency is measured.
    long take(long nowNanos);

    /// Returns whether a request was due before `untilNanos` and has not been sent.
    boolean hasOverdue(long untilNanos);

    /// Returns the time that decides whether a request belongs to the recorded part of a round.
    long countedNanos(long dueNanos, long doneNanos);

    /// A closed loop. It sends a new request as soon as a connection is free, so the load falls when the store is
    /// slow.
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
        public boolean hasOverdue(long untilNanos) {
            return false;
        }

        @Override
        public long countedNanos(long dueNanos, long doneNanos) {
            return doneNanos;
        }
    }

    /// An open loop. Requests are due at fixed intervals, regardless of the store's speed. Latency is measured from
    /// the due time even if no connection was free, so a pause of the store shows in all requests that it delayed.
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
        public boolean hasOverdue(long untilNanos) {
            return dueNanos(untilNanos) < untilNanos;
        }

        /// Returns the due time, so that late replies count too. Without them, the highest latencies would be
        /// missing.
        @Override
        public long countedNanos(long dueNanos, long doneNanos) {
            return dueNanos;
        }
    }

    /// An open loop whose rate exceeds the store's capacity. Only replies that arrive during the recorded time
    /// count, because the store produces later replies without load.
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
        public boolean hasOverdue(long untilNanos) {
            return false;
        }

        @Override
        public long countedNanos(long dueNanos, long doneNanos) {
            return doneNanos;
        }
    }
}
