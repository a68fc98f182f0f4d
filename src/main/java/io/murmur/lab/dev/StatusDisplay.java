package io.murmur.lab.dev;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/// Prints messages and one status line per node for `murmur dev`.
///
/// On a terminal, the status lines stay below the messages and are redrawn when they change. In a file or pipe, a
/// status line is printed again whenever it changes. Not thread-safe.
public final class StatusDisplay {

    private static final String ESCAPE = "\u001b[";
    private static final String CURSOR_UP = "A";
    private static final String CLEAR_BELOW = ESCAPE + "J";
    private static final String NO_WRAP = ESCAPE + "?7l";
    private static final String WRAP = ESCAPE + "?7h";

    private final PrintWriter out;
    private final boolean isTerminal;
    private List<String> shownLines = new ArrayList<>();

    public StatusDisplay(PrintWriter out, boolean isTerminal) {
        this.out = out;
        this.isTerminal = isTerminal;
    }

    /// Shows the status lines, one per node, always in the same order.
    void show(List<String> lines) {
        if (lines.equals(shownLines)) {
            return;
        }
        if (isTerminal) {
            erase();
            draw(lines);
        } else {
            for (int index = 0; index < lines.size(); index++) {
                if (index >= shownLines.size() || !lines.get(index).equals(shownLines.get(index))) {
                    out.println(lines.get(index));
                }
            }
        }
        shownLines = List.copyOf(lines);
        out.flush();
    }

    /// Prints a message above the status lines.
    void printMessage(String text) {
        if (isTerminal) {
            erase();
        }
        out.println(text);
        if (isTerminal) {
            draw(shownLines);
        }
        out.flush();
    }

    /// Moves the cursor up to the first status line, and clears the screen from there.
    private void erase() {
        if (!shownLines.isEmpty()) {
            out.print("\r" + ESCAPE + shownLines.size() + CURSOR_UP + CLEAR_BELOW);
        }
    }

    /// Turns off line wrapping while drawing: a wrapped line would take up two lines and break the next redraw.
    private void draw(List<String> lines) {
        out.print(NO_WRAP);
        lines.forEach(out::println);
        out.print(WRAP);
    }
}
