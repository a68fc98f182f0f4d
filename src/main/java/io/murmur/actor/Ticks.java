package io.murmur.actor;

import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/// A timer for an actor that needs ticks only while it has work in progress. Otherwise there are none, so that an idle
/// node can sleep. Not thread-safe: it belongs to the actor.
///
/// @param <C> the actor's commands
public final class Ticks<C> {

    private final TimerScheduler<C> timers;
    private final C tickCommand;
    private final Duration interval;
    private boolean isScheduled;

    /// Creates a timer that is not running.
    ///
    /// @param tickCommand the command that the actor receives at each tick
    public Ticks(TimerScheduler<C> timers, C tickCommand, Duration interval) {
        this.timers = timers;
        this.tickCommand = tickCommand;
        this.interval = interval;
    }

    /// Records that a tick has arrived. The next tick is scheduled only by another call of [#scheduleIfNeeded].
    public void onTick() {
        isScheduled = false;
    }

    /// Requests another tick if work is in progress. Must be called after each message.
    public void scheduleIfNeeded(boolean hasWork) {
        if (hasWork && !isScheduled) {
            isScheduled = true;
            timers.startSingleTimer(tickCommand, interval);
        }
    }
}
