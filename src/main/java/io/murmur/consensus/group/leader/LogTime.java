package io.murmur.consensus.group.leader;

import io.murmur.engine.keyspace.CommandEnvironment;

/// Chooses the wall-clock time at which a group executes its commands. This time decides which keys have expired, and
/// each log entry records it.
///
/// The time does not go back if the next leader's clock is slightly behind. It does go back if the log is far ahead
/// of the clocks, because otherwise no key would expire until the clocks had caught up. Going back cannot revive a
/// key: before a client learns that a key has expired, a log entry deletes the key.
public final class LogTime {

    /// The maximum amount by which the logged time may be ahead of the clocks. Up to this difference, the group's
    /// time pauses until the clocks have caught up.
    static final long AHEAD_MILLIS_MAX = 2_000;

    private LogTime() {}

    /// Returns the time for the next batch.
    ///
    /// @param loggedMillis the time of the last batch
    /// @param clockMillis the time on which most clocks of the cluster agree
    public static long now(long loggedMillis, long clockMillis, CommandEnvironment environment) {
        boolean turnsBack = loggedMillis - clockMillis > AHEAD_MILLIS_MAX && environment.mayTurnTimeBack();
        return turnsBack ? clockMillis : Math.max(loggedMillis, clockMillis);
    }
}
