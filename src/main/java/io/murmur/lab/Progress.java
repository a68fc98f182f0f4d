package io.murmur.lab;

import java.io.PrintWriter;

/// Shows the progress of the lab: as a bar on a terminal, and otherwise as one line for each step. Not thread-safe.
public final class Progress {

    private static final int BAR_WIDTH = 24;
    private static final String CLEAR_LINE = "\r\u001b[K";

    private final PrintWriter out;
    private final boolean isTerminal;
    private final int stepCount;
    private int startedSteps;

    public Progress(PrintWriter out, boolean isTerminal, int stepCount) {
        this.out = out;
        this.isTerminal = isTerminal;
        this.stepCount = stepCount;
    }

    /// Reports that the next step has begun.
    void beginStep(String text) {
        int filled = BAR_WIDTH * startedSteps / stepCount;
        startedSteps++;
        String line = "[" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "] " + startedSteps + "/" + stepCount
                + " " + text;
        out.print(isTerminal ? CLEAR_LINE + line : line + "\n");
        out.flush();
    }

    /// Removes the bar.
    public void clear() {
        out.print(isTerminal ? CLEAR_LINE : "");
        out.flush();
    }
}
