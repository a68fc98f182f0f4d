package io.murmur.consensus.group;

import io.murmur.engine.keyspace.Surroundings;

/// The time at which the commands of a group run.
///
/// It does not go back when the next leader's clock is a little behind. It does when the log is far ahead of the
/// clocks, or no key would expire until they had caught up. No key comes back then: a key that a client was told is
/// gone has been deleted by an entry of the log.
final class LogTime {

    /// Up to this difference the time stands still until the clocks have caught up.
    static final long AHEAD_MILLIS_MAX = 2_000;

    private LogTime() {}

    /// The time for the next batch.
    ///
    /// @param loggedMillis the time of the last batch
    /// @param clockMillis the time of most clocks of the cluster
    static long now(long loggedMillis, long clockMillis, Surroundings around) {
        boolean turnsBack = loggedMillis - clockMillis > AHEAD_MILLIS_MAX && around.mayTurnTimeBack();
        return turnsBack ? clockMillis : Math.max(loggedMillis, clockMillis);
    }
}
