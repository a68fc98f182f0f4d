package io.murmur.actor;

import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/// A timer for an actor that needs ticks only while it has work in progress. Otherwise there are none, so that an idle
/// node can sleep. Not thread-safe: it belongs to the actor.
///
/// @param <C> the actor's commands
public final class Ticks<C> {

    private final TimerScheduler<C> timers;
    private final C due;
    private final Duration interval;
    private boolean scheduled;

    /// Creates a timer that is not running.
    ///
    /// @param due the command that the actor receives at each tick
    public Ticks(TimerScheduler<C> timers, C due, Duration interval) {
        this.timers = timers;
        this.due = due;
        this.interval = interval;
    }

    /// Records that a tick has arrived. The next tick is scheduled only by another call of [#keep].
    public void onTick() {
        scheduled = false;
    }

    /// Requests another tick if work is in progress. Must be called after each message.
    public void keep(boolean hasWork) {
        if (hasWork && !scheduled) {
            scheduled = true;
            timers.startSingleTimer(due, interval);
        }
    }
}
