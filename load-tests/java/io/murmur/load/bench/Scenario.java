package io.murmur.load.bench;

import java.util.Locale;

/// One kind of load. The report has a row for each scenario and store.
///
/// @param readPercent 0 for writes only, 100 for reads only
/// @param loose whether a single server may reply to a read without asking the others
/// @param depth the maximum number of requests in flight on a connection
/// @param perSecond the request rate of an open loop, or 0 for a closed loop
/// @param flood whether the rate exceeds the store's capacity, in which case only timely replies count
/// @param command the Redis command that is sent instead of `SET` and `GET`, or empty; see `CommandCodec`
public record Scenario(
        int readPercent, boolean loose, int connections, int depth, double perSecond, boolean flood, String command) {

    public Scenario(int readPercent, boolean loose, int connections, int depth, double perSecond, boolean flood) {
        this(readPercent, loose, connections, depth, perSecond, flood, "");
    }

    /// Returns a closed loop that sends one command.
    static Scenario ofCommand(String command, int connections) {
        return new Scenario(0, false, connections, 1, 0, false, command);
    }

    /// Creates a scenario with one request at a time on each connection.
    public Scenario(int readPercent, boolean loose, int connections, double perSecond) {
        this(readPercent, loose, connections, 1, perSecond, false);
    }

    public String name() {
        String what = (readPercent == 0 ? "set" : readPercent == 100 ? "get" : readPercent + " % get")
                + (loose ? " from one" : "");
        String loop = perSecond == 0 ? "closed" : String.format(Locale.ROOT, "open %,.0f/s", perSecond);
        return (command.isEmpty() ? what : command) + ", " + connections + " connections, "
                + (depth == 1 ? "" : depth + " deep, ") + loop;
    }
}
