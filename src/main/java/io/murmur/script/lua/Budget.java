package io.murmur.script.lua;

import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.WorkLimits;

/// Counts what scripts use, and throws [Aborted] at a limit.
///
/// A step is the work of one simple instruction. Memory counts when it is allocated. When half of the room is used,
/// the interpreter finds out how much of it is garbage ([LiveValues]).
public final class Budget {
    /// Calls, patterns and nested data recurse on the stack of the thread. A call takes more than 1 KiB of it.
    public static final int DEPTH_MAX = 200;
    private static final int BYTES_PER_STEP = 16;
    static final int OBJECT_BYTES = 40;
    private static final int STEPS_PER_CHECK = 1 << 18;
    private static final int MEASURED_PART = 8;

    private final WorkLimits limits;
    private final Runnable checkTime;
    private long steps;
    /// Beyond this step the limits of steps and time are checked.
    private long checkAt;
    /// Beyond so many bytes the live values are measured.
    private long measureAt;

    private boolean wantsMeasuring;
    private long bytes;
    private long retainedBytes;
    private int depth;
    private int objects;

    /// @param checkTime is called every so many steps, and throws [Aborted] when the script has run for too long
    public Budget(WorkLimits limits, Runnable checkTime) {
        this.limits = limits;
        this.checkTime = checkTime;
        startBatch();
    }

    /// Starts a command or a transaction, whose scripts share the steps.
    public void startBatch() {
        steps = 0;
        checkAt = Math.min(STEPS_PER_CHECK, limits.scriptSteps());
        retainedBytes = 0;
    }

    /// Starts a script. The values of the script before it are garbage.
    public void startScript() {
        bytes = retainedBytes;
        measured(0);
        depth = 0;
        objects = 0;
    }

    public void work(long count) {
        steps += count;
        if (steps > checkAt) {
            check();
        }
    }

    private void check() {
        if (steps > limits.scriptSteps()) {
            throw exceeded(limits.scriptSteps() + " steps (murmur.commands.script-steps-max)");
        }
        checkAt = Math.min(steps + STEPS_PER_CHECK, limits.scriptSteps());
        checkTime.run();
    }

    boolean wantsMeasuring() {
        return wantsMeasuring;
    }

    /// The script holds at most `liveBytes`; the rest of what it has allocated is garbage.
    void measured(long liveBytes) {
        bytes = Math.min(bytes, retainedBytes + liveBytes);
        // Close to the limit the script is aborted, rather than measured again and again.
        measureAt = bytes + Math.max((limits.scriptBytes() - bytes) / 2, limits.scriptBytes() / MEASURED_PART);
        wantsMeasuring = false;
    }

    /// The live values cannot be measured now. The next allocation asks again.
    void postponeMeasuring() {
        wantsMeasuring = false;
    }

    /// Counts the work of comparing or copying `length` bytes.
    public void scan(long length) {
        work(1 + length / BYTES_PER_STEP);
    }

    /// Counts a new object with `length` bytes of content.
    public void allocate(long length) {
        bytes += OBJECT_BYTES + length;
        wantsMeasuring = bytes > measureAt;
        requireRoom(0);
        scan(OBJECT_BYTES + length);
    }

    /// Checks that `length` more bytes fit, which the script will not keep.
    public void requireRoom(long length) {
        if (bytes + length > limits.scriptBytes()) {
            throw exceeded((limits.scriptBytes() >> 20) + " MiB of memory (murmur.commands.script-bytes-max)");
        }
    }

    /// Counts an object that outlives the script: a part of its reply.
    public void retain(long length) {
        retainedBytes += OBJECT_BYTES + length;
        allocate(length);
    }

    /// Counts a new string, and returns it.
    public String counted(String text) {
        allocate(text.length());
        return text;
    }

    /// Goes one level deeper. After an error [Interpreter#call] restores the depth.
    public void enter() {
        if (++depth > DEPTH_MAX) {
            throw exceeded(DEPTH_MAX + " levels of nesting");
        }
    }

    public void leave() {
        depth--;
    }

    int depth() {
        return depth;
    }

    void returnTo(int level) {
        depth = level;
    }

    /// A number in place of the address of a table or a function, the same in each run.
    int nextIdentity() {
        return ++objects;
    }

    private static Aborted exceeded(String limit) {
        return new Aborted("TOOLARGE", "a script has passed its limit of " + limit + "; nothing was done");
    }
}
