package io.murmur.script.lua;

import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.WorkLimits;

/// Counts the steps, the memory and the nesting depth that scripts use, and throws [Aborted] when a limit is
/// exceeded.
///
/// A step is the work of one simple instruction. Memory is counted when it is allocated. When half of the remaining
/// memory has been used, the interpreter measures the [LiveValues], so that garbage stops counting.
public final class Budget {
    /// The maximum nesting depth. Calls, patterns and nested data recurse on the thread's stack, and one call takes
    /// more than 1 KiB of it.
    public static final int DEPTH_MAX = 200;
    private static final int BYTES_PER_STEP = 16;
    static final int OBJECT_BYTES = 40;
    private static final int STEPS_PER_CHECK = 1 << 18;
    private static final int MEASURE_INTERVAL_DIVISOR = 8;

    private final WorkLimits limits;
    private final Runnable checkTime;
    private long steps;
    /// The step count after which the step limit and the time limit are checked next.
    private long nextCheckSteps;
    /// The allocated size after which the live values are measured next.
    private long nextMeasurementBytes;

    private boolean isMeasurementDue;
    private long allocatedBytes;
    private long retainedBytes;
    private int depth;
    private int lastIdentity;

    /// @param checkTime is called periodically, and throws [Aborted] if the script has exceeded its time limit
    public Budget(WorkLimits limits, Runnable checkTime) {
        this.limits = limits;
        this.checkTime = checkTime;
        startBatch();
    }

    /// Starts a command or a transaction. All its scripts share one step limit.
    public void startBatch() {
        steps = 0;
        nextCheckSteps = Math.min(STEPS_PER_CHECK, limits.scriptSteps());
        retainedBytes = 0;
    }

    /// Starts a script. The values of the previous script no longer count, except for its reply.
    public void startScript() {
        allocatedBytes = retainedBytes;
        recordLiveBytes(0);
        depth = 0;
        lastIdentity = 0;
    }

    public void chargeSteps(long count) {
        steps += count;
        if (steps > nextCheckSteps) {
            checkLimits();
        }
    }

    private void checkLimits() {
        if (steps > limits.scriptSteps()) {
            throw limitExceeded(limits.scriptSteps() + " steps (" + limits.section() + ".script-steps-max)");
        }
        nextCheckSteps = Math.min(steps + STEPS_PER_CHECK, limits.scriptSteps());
        checkTime.run();
    }

    boolean isMeasurementDue() {
        return isMeasurementDue;
    }

    /// Records that the script holds at most `liveBytes`. The rest of its allocations is garbage.
    void recordLiveBytes(long liveBytes) {
        allocatedBytes = Math.min(allocatedBytes, retainedBytes + liveBytes);
        // Keep a minimum distance between measurements. Close to the limit, the script is aborted instead of being
        // measured repeatedly.
        nextMeasurementBytes = allocatedBytes
                + Math.max(
                        (limits.scriptBytes() - allocatedBytes) / 2, limits.scriptBytes() / MEASURE_INTERVAL_DIVISOR);
        isMeasurementDue = false;
    }

    /// Cancels a measurement that is not possible at the moment. The next allocation requests it again.
    void postponeMeasuring() {
        isMeasurementDue = false;
    }

    /// Counts the work of comparing or copying `length` bytes.
    public void chargeScan(long length) {
        chargeSteps(1 + length / BYTES_PER_STEP);
    }

    /// Counts a new object with `length` bytes of content.
    public void allocate(long length) {
        allocatedBytes += OBJECT_BYTES + length;
        isMeasurementDue = allocatedBytes > nextMeasurementBytes;
        checkFits(0);
        chargeScan(OBJECT_BYTES + length);
    }

    /// Checks that a temporary allocation of `length` bytes would fit, without counting it.
    public void checkFits(long length) {
        if (allocatedBytes + length > limits.scriptBytes()) {
            throw limitExceeded((limits.scriptBytes() >> 20) + " MiB of memory (murmur.commands.script-bytes-max)");
        }
    }

    /// Counts an object that outlives the script because it is part of the reply.
    public void retain(long length) {
        retainedBytes += OBJECT_BYTES + length;
        allocate(length);
    }

    /// Counts a new string, and returns it.
    public String chargeString(String text) {
        allocate(text.length());
        return text;
    }

    /// Increases the nesting depth. After an error, [Interpreter#call] restores the depth.
    public void enter() {
        if (++depth > DEPTH_MAX) {
            throw limitExceeded(DEPTH_MAX + " levels of nesting");
        }
    }

    public void leave() {
        depth--;
    }

    int depth() {
        return depth;
    }

    void restoreDepth(int level) {
        depth = level;
    }

    /// Returns a number that stands in for the address of a table or function. Unlike an address, it is the same in
    /// each run.
    int nextIdentity() {
        return ++lastIdentity;
    }

    int lastIdentity() {
        return lastIdentity;
    }

    /// Counts values that an earlier script has created, without the work of creating them.
    ///
    /// @param highestIdentity the highest number that [#nextIdentity] has returned for one of them
    void adopt(long bytes, int highestIdentity) {
        allocatedBytes += bytes;
        lastIdentity = Math.max(lastIdentity, highestIdentity);
    }

    private static Aborted limitExceeded(String limit) {
        return new Aborted("TOOLARGE", "a script has exceeded its limit of " + limit + "; nothing was done");
    }
}
