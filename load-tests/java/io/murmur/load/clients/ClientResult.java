package io.murmur.load.clients;

import java.util.List;
import java.util.Locale;

/// The result of one client program.
///
/// @param name of its folder
/// @param version as the client reports it
/// @param steps how many it has passed, of [#STEPS]
/// @param outage the longest time between two turns while the node was down, in seconds
/// @param comeback the same from when the node served again
/// @param fault why it has not passed; empty if it has
/// @param isInstalled false if it could not start; the fault says what it needs
record ClientResult(
        String name, String version, int steps, double outage, double comeback, String fault, boolean isInstalled) {

    /// Number of steps of a client program.
    static final int STEPS = 13;

    /// What happened to the node meanwhile, by [System#nanoTime]. All are 0 if the client did not get that far.
    record Outage(long killedNanos, long servedNanos, long endNanos) {}

    /// The result of a client that could not start.
    static ClientResult missing(String name, String needs) {
        return new ClientResult(name, "-", 0, 0, 0, needs, false);
    }

    /// Checks the lines that a client printed.
    ///
    /// @param gapMax seconds without a turn that are allowed
    /// @param complaint what went wrong with its process; empty if nothing did
    static ClientResult of(String name, List<ClientProcess.Line> lines, Outage times, double gapMax, String complaint) {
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
        String fault = complaint;
        if (fault.isEmpty() && steps < STEPS) {
            fault = "it ended after " + steps + " steps";
        } else if (fault.isEmpty() && Math.max(outage, comeback) > gapMax) {
            fault = "it stood still for more than " + gapMax + " s";
        }
        return new ClientResult(name, version, steps, outage, comeback, fault, true);
    }

    /// The longest time between two turns that overlaps the interval between `from` and `until`.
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

    /// The head of the table that [#line] continues.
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
