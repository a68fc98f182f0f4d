package io.murmur.load.bench;

import java.util.Locale;

/// One kind of load, which is a row of the report for each store.
///
/// @param readPercent 0 for writes only, 100 for reads only
/// @param loose whether one server may answer reads alone
/// @param depth requests that may be under way on a connection
/// @param perSecond requests per second of an open loop, 0 for a closed one
/// @param flood whether that is more than the store can serve, so that only requests answered in time count
public record Scenario(int readPercent, boolean loose, int connections, int depth, double perSecond, boolean flood) {

    /// One request at a time on each connection.
    public Scenario(int readPercent, boolean loose, int connections, double perSecond) {
        this(readPercent, loose, connections, 1, perSecond, false);
    }

    public String name() {
        String what = (readPercent == 0 ? "set" : readPercent == 100 ? "get" : readPercent + " % get")
                + (loose ? " from one" : "");
        String loop = perSecond == 0 ? "closed" : String.format(Locale.ROOT, "open %,.0f/s", perSecond);
        return what + ", " + connections + " connections, " + (depth == 1 ? "" : depth + " deep, ") + loop;
    }
}
