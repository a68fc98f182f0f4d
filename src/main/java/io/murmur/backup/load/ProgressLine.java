package io.murmur.backup.load;

import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Displays the progress of a long-running command. On a terminal, it redraws a single line. Otherwise it prints a
/// new line every ten seconds. Thread-safe.
public final class ProgressLine {

    /// A carriage return, followed by the ANSI code that erases the rest of the line.
    private static final String CLEAR_LINE = "\r\u001b[K";
    private static final long TERMINAL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final PrintWriter out;
    private final boolean isTerminal;
    private long lastShownNanos = System.nanoTime();

    public ProgressLine(PrintWriter out, boolean isTerminal) {
        this.out = out;
        this.isTerminal = isTerminal;
    }

    /// Displays the text, unless the previous update was too recent. This method is cheap enough to call for every
    /// key.
    public synchronized void show(Supplier<String> text) {
        long now = System.nanoTime();
        if (now - lastShownNanos >= (isTerminal ? TERMINAL_INTERVAL_NANOS : LOG_INTERVAL_NANOS)) {
            lastShownNanos = now;
            out.print(isTerminal ? CLEAR_LINE + text.get() : text.get() + "\n");
            out.flush();
        }
    }

    /// Prints a permanent line, which later updates do not overwrite.
    public synchronized void printLine(String line) {
        clear();
        out.println(line);
        out.flush();
    }

    /// Removes the progress line from the terminal. Must be called before any other output is printed.
    public synchronized void clear() {
        out.print(isTerminal ? CLEAR_LINE : "");
        out.flush();
    }
}
