package io.murmur.load.clients;

import java.util.List;
import java.util.Locale;

/// The result of one client program. A *turn* is one iteration of the program's loop of writing and reading a key.
///
/// @param name the name of the client's directory
/// @param version the version that the client reports
/// @param steps the number of passed steps, out of [#STEPS]
/// @param outage the longest time between two turns while the node was down, in seconds
/// @param comeback the longest time between two turns after the node was serving again, in seconds
/// @param fault the reason why the client failed; empty if it passed
/// @param isInstalled false if the client could not start, in which case `fault` names the missing prerequisite
record ClientResult(
        String name, String version, int steps, double outage, double comeback, String fault, boolean isInstalled) {

    /// The number of steps of a client program.
    static final int STEPS = 13;

    /// When the node was killed, when it served again, and when the run ended, by [System#nanoTime]. All are 0 if
    /// the client failed earlier.
    record Outage(long killedNanos, long servedNanos, long endNanos) {}

    /// Returns the result for a client that could not start.
    static ClientResult missing(String name, String needs) {
        return new ClientResult(name, "-", 0, 0, 0, needs, false);
    }

    /// Checks the lines that a client printed.
    ///
    /// @param gapMax the longest allowed time between two turns, in seconds
    /// @param processError the error of the client's process; empty if there was none
    static ClientResult of(
            String name, List<ClientProcess.Line> lines, Outage times, double gapMax, String processError) {
        List<String> texts = lines.stream().map(ClientProcess.Line::text).toList();
        String version = texts.stream()
                .filter(text -> text.startsWith("client "))
                .map(text -> text.substring(text.lastIndexOf(' ') + 1))
                .findFirst()
                .orElse("?");
        int steps = (int) texts.stream()
                .filter(text -> text.startsWith("passed "))
                .distinct()
                .count();
        List<Long> turns = lines.stream()
                .filter(line -> line.text().equals("turn"))
                .map(ClientProcess.Line::atNanos)
                .toList();
        double outage = longestGap(turns, times.killedNanos(), times.servedNanos());
        double comeback = longestGap(turns, times.servedNanos(), times.endNanos());
        String fault = processError;
        if (fault.isEmpty() && steps < STEPS) {
            fault = "it ended after " + steps + " steps";
        } else if (fault.isEmpty() && Math.max(outage, comeback) > gapMax) {
            fault = "it stalled for more than " + gapMax + " s";
        }
        return new ClientResult(name, version, steps, outage, comeback, fault, true);
    }

    /// Returns the longest gap between two turns that overlaps the interval from `from` to `until`.
    private static double longestGap(List<Long> turns, long from, long until) {
        long longest = 0;
        long last = from;
        for (long turn : turns) {
            if (turn > from && last < until) {
                longest = Math.max(longest, turn - last);
            }
            last = turn;
        }
        return Math.max(longest, last < until ? until - last : 0) / 1e9;
    }

    boolean hasPassed() {
        return fault.isEmpty();
    }

    /// Returns the header of the table whose rows [#line] formats.
    static String head() {
        return String.format(
                "%-14s %-9s %-6s %14s %14s", "client", "version", "steps", "gap, node dead", "gap, node back");
    }

    String line() {
        if (!isInstalled) {
            return String.format("%-14s %s", name, fault);
        }
        String statistics = String.format(
                Locale.ROOT, "%-14s %-9s %2d/%d  %12.2f s %12.2f s", name, version, steps, STEPS, outage, comeback);
        return hasPassed() ? statistics : statistics + "  FAILED: " + fault;
    }
}
