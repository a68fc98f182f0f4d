package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import org.jspecify.annotations.Nullable;

/// A request that makes the local replica create events. Once they exist, the request must never start again.
sealed interface EventCreator extends RequestMachine permits WriteMachine, ExecuteMachine {

    /// Returns whether the request has created its events, or has found those of an earlier attempt.
    boolean hasEvent();

    /// Returns the last event that this request has created and made durable, or null if there is none.
    @Nullable
    Dot storedEvent();

    /// Returns the request that continues in another epoch, which may be this one. Call this only if [#hasEvent] is
    /// true, and then call [#resume] on the result.
    EventCreator inEpoch(Target next, Level nextLevel);

    /// Sends the events to the replicas of the new epoch.
    void resume(Now now, Outputs<Outcome> out);

    /// Returns the operation to forward, including its session if it has one.
    ClientOperation.OfKey operation();

    @Override
    Ticket ticket();
}
