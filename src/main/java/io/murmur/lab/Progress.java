package io.murmur.lab;

import java.io.PrintWriter;

/// Shows the progress of the lab: as a bar on a terminal, and otherwise as one line for each step. Not thread-safe.
public final class Progress {

    private static final int WIDTH = 24;
    private static final String CLEAR_LINE = "\r\u001b[K";

    private final PrintWriter out;
    private final boolean isTerminal;
    private final int steps;
    private int done;

    public Progress(PrintWriter out, boolean isTerminal, int steps) {
        this.out = out;
        this.isTerminal = isTerminal;
        this.steps = steps;
    }

    /// Reports that the next step has begun.
    void step(String text) {
        int filled = WIDTH * done / steps;
        done++;
        String line = "[" + "#".repeat(filled) + "-".repeat(WIDTH - filled) + "] " + done + "/" + steps + " " + text;
        out.print(isTerminal ? CLEAR_LINE + line : line + "\n");
        out.flush();
    }

    /// Removes the bar.
    public void clear() {
        out.print(isTerminal ? CLEAR_LINE : "");
        out.flush();
    }
}
