package io.murmur.leaderless.operation.write;

import io.murmur.machine.Now;
import io.murmur.machine.Outputs;

/// One phase of a write. `WriteMachine` runs one phase at a time and chooses the next.
public sealed interface WritePhase permits CatchUp, OperationLookup, Replication {

    /// Returns the number of this phase, which is part of the correlation id of its requests. The write uses it to
    /// ignore late replies to other phases.
    int number();

    /// Sends the requests of this phase. A further call resends them only to the replicas that have not replied.
    void send(int timeoutMillis, Now now, Outputs<?> out);
}
