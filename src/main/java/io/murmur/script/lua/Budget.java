package io.murmur.script.lua;

import io.murmur.engine.keyspace.Aborted;

/// Counts what scripts use, and throws [Aborted] at a limit. No clock is read, so a busy machine aborts no script.
///
/// A step is the work of one simple instruction. Memory counts when it is allocated, and until the script ends.
public final class Budget {
    public static final long STEPS_MAX = 20_000_000;
    public static final long BYTES_MAX = 64L << 20;
    /// Calls, patterns and nested data recurse on the stack of the thread. A call takes more than 1 KiB of it.
    public static final int DEPTH_MAX = 200;
    private static final int BYTES_PER_STEP = 16;
    private static final int OBJECT_BYTES = 40;

    private long steps;
    private long bytes;
    private long retainedBytes;
    private int depth;
    private int objects;

    /// Starts a command or a transaction, whose scripts share the steps.
    public void startBatch() {
        steps = 0;
        retainedBytes = 0;
    }

    /// Starts a script. The values of the script before it are garbage.
    public void startScript() {
        bytes = retainedBytes;
        depth = 0;
        objects = 0;
    }

    public void work(long count) {
        steps += count;
        if (steps > STEPS_MAX) {
            throw exceeded(STEPS_MAX + " steps");
        }
    }

    /// Counts the work of comparing or copying `length` bytes.
    public void scan(long length) {
        work(1 + length / BYTES_PER_STEP);
    }

    /// Counts a new object with `length` bytes of content.
    public void allocate(long length) {
        bytes += OBJECT_BYTES + length;
        requireRoom(0);
        scan(OBJECT_BYTES + length);
    }

    /// Checks that `length` more bytes fit, which the script will not keep.
    public void requireRoom(long length) {
        if (bytes + length > BYTES_MAX) {
            throw exceeded((BYTES_MAX >> 20) + " MiB of memory");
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
