package io.murmur.sim.raft;

import io.murmur.sim.Verdicts;
import java.util.List;
import java.util.stream.Collectors;

/// The result of a simulated run with Raft.
///
/// @param test the test that replays its seed
/// @param verdicts how many cases its checkers judged, and which situations it reached
public record RaftResult(
        long seed, String test, String options, long traceHash, List<String> violations, Verdicts verdicts) {

    /// The name of the counter for moves that reached their joint stage.
    static final String MOVES = "moves";

    /// The name of the counter for epochs that changed the placement of leaders.
    static final String PLACEMENTS = "placements of leaders";

    static final String EARLY_REPLIES = "early replies that a follower delivered";

    public RaftResult {
        violations = List.copyOf(violations);
    }

    /// Returns the text that a failed run prints.
    public String report() {
        return "seed " + seed + " broke a promise\n  "
                + violations.stream().distinct().limit(6).collect(Collectors.joining("\n  ")) + "\n  " + options
                + "\n  replay: mvn -q test -Dtest=" + test + " -Dmurmur.seed=" + seed;
    }
}
