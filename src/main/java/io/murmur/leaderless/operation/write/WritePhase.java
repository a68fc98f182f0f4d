package io.murmur.leaderless.operation.write;

import io.murmur.machine.Now;
import io.murmur.machine.Outputs;

/// A phase of a write.
public sealed interface WritePhase permits CatchUp, OperationLookup, Replication, Learning, RefusalCheck, Correction {

    /// The number of this phase in the write's correlations. Late replies to another phase are ignored by it.
    int number();

    /// Sends the phase's requests. When called again, only to replicas that have not answered.
    void send(int waitsMillis, Now now, Outputs<?> out);
}
