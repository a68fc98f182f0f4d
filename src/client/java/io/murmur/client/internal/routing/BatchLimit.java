package io.murmur.client.internal.routing;

import java.util.concurrent.TimeUnit;

/// Decides how many commands the next [Batch] may have. Mutable.
///
/// Other clients of a leader wait while it executes a batch, and the batch's replies are stored for retries. The client
/// cannot know the cost of a command in advance. So the limit starts small, and follows the time and the size of the
/// replies of the previous batch.
final class BatchLimit {

    static final int COMMANDS_MIN = 8;
    static final int COMMANDS_FIRST = 32;

    /// Half of the default `max-in-flight`, so that the application can fill the next batch meanwhile.
    static final int COMMANDS_MAX = 2_048;

    /// The limit for the commands of a batch, and the goal for its replies.
    static final long BYTES_MAX = 1 << 20;

    /// How much longer than the fastest batch a batch should take.
    private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    /// Below this time per command, a batch was more likely delayed by a busy machine or network than by its work.
    private static final long SLOW_COMMAND_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

    /// The limit that such delays cannot lower.
    private static final int QUICK_COMMANDS_MIN = 256;

    private static final int GROWTH_FACTOR = 4;

    private int commands = COMMANDS_FIRST;

    /// An estimate of the time that a batch needs without any work: the round trips and the sync.
    private long fastestNanos = Long.MAX_VALUE;

    private boolean wasLate;

    int commands() {
        return commands;
    }

    void recordReply(int size, long elapsedNanos, long replyBytes) {
        // The smallest batches measure the estimate anew, because the leader may have moved farther away.
        fastestNanos = size <= COMMANDS_MIN ? elapsedNanos : Math.min(fastestNanos, elapsedNanos);
        long workNanos = Math.max(1, elapsedNanos - fastestNanos);
        boolean isLate = workNanos > WORK_NANOS;
        // A single late batch only stops the growth, because a garbage collection or a slow sync can be its cause.
        long fittingTime = isLate && !wasLate ? commands : size * WORK_NANOS / workNanos;
        if (workNanos < size * SLOW_COMMAND_NANOS) {
            fittingTime = Math.max(fittingTime, QUICK_COMMANDS_MIN);
        }
        wasLate = isLate;
        long fittingBytes = size * BYTES_MAX / Math.max(1, replyBytes);
        // A batch that was far from full says little about a larger one.
        long grown = Math.max(commands, (long) GROWTH_FACTOR * size);
        limitTo(Math.min(grown, Math.min(fittingTime, fittingBytes)));
    }

    void recordRefusal(int size) {
        limitTo(size / GROWTH_FACTOR);
    }

    private void limitTo(long wanted) {
        commands = (int) Math.max(COMMANDS_MIN, Math.min(wanted, COMMANDS_MAX));
    }
}
