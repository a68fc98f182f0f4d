package io.murmur.lab.linear;

import java.util.List;

/// Formats the counterexample of a [Verdict.NotLinearizable] as a table.
final class WrongText {

    private static final int STATES_MAX = 5;
    private static final int ROWS_MAX = 50;

    private WrongText() {}

    static String of(Verdict.NotLinearizable wrong) {
        StringBuilder text = new StringBuilder("wrong: ");
        boolean isSingleOperation = wrong.counterexample().size() == 1;
        text.append(
                isSingleOperation
                        ? "this answer is impossible"
                        : "no order of these operations gives every client its answer");
        text.append("\n\n");
        int omittedRows = Math.max(0, wrong.counterexample().size() - ROWS_MAX);
        List<String[]> rows = wrong.counterexample().stream()
                .skip(omittedRows)
                .map(operation -> row(operation, operation.equals(wrong.failingOperation()) && !isSingleOperation))
                .toList();
        int[] widths = new int[4];
        for (String[] row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row[i].length());
            }
        }
        // Each column is at least as wide as its heading.
        String format = "  %" + Math.max(4, widths[0]) + "s  %" + Math.max(8, widths[1]) + "s  %-"
                + Math.max(6, widths[2]) + "s  %-" + Math.max(7, widths[3]) + "s  %s%n";
        text.append(format.formatted("sent", "answered", "client", "command", "answer"));
        text.append(omittedRows > 0 ? "  (" + omittedRows + " earlier ones)\n" : "");
        rows.forEach(row -> text.append(format.formatted((Object[]) row)));
        text.append("\nWhen ")
                .append(Texts.format(wrong.failingOperation()))
                .append(" was answered, there could only be:");
        wrong.possibleStates().stream()
                .limit(STATES_MAX)
                .forEach(state -> text.append("\n  ").append(state));
        int omittedStates = wrong.possibleStates().size() - STATES_MAX;
        text.append(omittedStates > 0 ? "\n  and " + omittedStates + " more" : "");
        Operation fitting = wrong.fittingPredecessor();
        if (fitting != null) {
            text.append("\nIts answer would fit right after: ").append(Texts.format(fitting));
            text.append(" (")
                    .append(fitting.client())
                    .append(", sent at ")
                    .append(fitting.sentNanos())
                    .append(')');
        }
        if (wrong.otherFailingGroups() > 0) {
            text.append("\n\nOther groups of keys that are also wrong: ").append(wrong.otherFailingGroups());
        }
        return text.toString();
    }

    private static String[] row(Operation operation, boolean isMarked) {
        String answer = operation.outcome() instanceof Operation.Outcome.Answered(_, var reply)
                ? Texts.format(reply)
                : "no answer";
        return new String[] {
            Long.toString(operation.sentNanos()),
            operation.isAnswered() ? Long.toString(operation.endNanos()) : "-",
            operation.client(),
            Texts.format(operation),
            answer + (isMarked ? "   <- fits nowhere" : "")
        };
    }
}
