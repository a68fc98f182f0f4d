package io.murmur.backup.load;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Displays the progress of a long-running command. On a terminal, it redraws a single line. Otherwise it prints a
/// new line every ten seconds. Thread-safe.
public final class ProgressLine {

    /// A carriage return, followed by the ANSI code that erases the rest of the line.
    private static final String CLEAR_LINE = "\r\u001b[K";
    private static final Duration TERMINAL_INTERVAL = Duration.ofMillis(200);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

    /// A step of the command whose progress is displayed until it is closed.
    public interface Step extends AutoCloseable {

        @Override
        void close();
    }

    private final PrintWriter out;
    private final boolean isTerminal;
    private final long intervalNanos;
    private long lastShownNanos = System.nanoTime();

    public ProgressLine(PrintWriter out, boolean isTerminal) {
        this(out, isTerminal, isTerminal ? TERMINAL_INTERVAL : LOG_INTERVAL);
    }

    ProgressLine(PrintWriter out, boolean isTerminal, Duration interval) {
        this.out = out;
        this.isTerminal = isTerminal;
        this.intervalNanos = interval.toNanos();
    }

    /// Displays the text, unless the previous update was too recent. This method is cheap enough to call for every
    /// key.
    public void show(Supplier<String> text) {
        if (takeTurn()) {
            draw(text.get());
        }
    }

    /// Displays the text regularly, even while the calling thread waits for the cluster or for an archive.
    ///
    /// @param text called on another thread
    public Step showDuring(Supplier<String> text) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().factory());
        var _ = timer.scheduleWithFixedDelay(() -> show(text), 0, TERMINAL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
        return () -> {
            timer.close();
            clear();
        };
    }

    /// The text is computed outside this lock, because its source may call [#printLine] while it holds its own lock.
    private synchronized boolean takeTurn() {
        long now = System.nanoTime();
        boolean isDue = now - lastShownNanos >= intervalNanos;
        lastShownNanos = isDue ? now : lastShownNanos;
        return isDue;
    }

    private synchronized void draw(String text) {
        out.print(isTerminal ? CLEAR_LINE + text : text + "\n");
        out.flush();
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
