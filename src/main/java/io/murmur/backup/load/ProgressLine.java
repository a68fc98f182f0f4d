package io.murmur.backup.load;

import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Shows how far a long command is: as one line that changes on a terminal, and otherwise as a new line every ten
/// seconds. Thread-safe.
public final class ProgressLine {

    private static final String CLEAR_LINE = "\r\u001b[K";
    private static final long TERMINAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final PrintWriter out;
    private final boolean isTerminal;
    private long shownNanos = System.nanoTime();

    public ProgressLine(PrintWriter out, boolean isTerminal) {
        this.out = out;
        this.isTerminal = isTerminal;
    }

    /// Shows the text unless one was shown a moment ago. It is cheap enough to be called for every key.
    public synchronized void show(Supplier<String> text) {
        long now = System.nanoTime();
        if (now - shownNanos >= (isTerminal ? TERMINAL_NANOS : LOG_NANOS)) {
            shownNanos = now;
            out.print(isTerminal ? CLEAR_LINE + text.get() : text.get() + "\n");
            out.flush();
        }
    }

    /// Prints a line that stays.
    public synchronized void say(String line) {
        clear();
        out.println(line);
        out.flush();
    }

    /// Removes the line from a terminal. Call it before anything else is printed.
    public synchronized void clear() {
        out.print(isTerminal ? CLEAR_LINE : "");
        out.flush();
    }
}
