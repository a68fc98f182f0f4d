package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.Outputs;

/// A request that starts further requests, each for one key. They are in a table of their own, and end when the parent
/// is done.
sealed interface ParentRequest extends RequestMachine permits ScanMachine, ExecuteMachine {

    /// Receives the outcome of the request for one key.
    void onKeyDone(Key key, Outcome outcome, Outputs<Outcome> out);

    /// Returns the correlation id under which this request is in its table.
    long correlation();
}
