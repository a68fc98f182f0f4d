package io.murmur.leaderless.operation.write;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.List;

/// The phase of a write that follows a [RefusalCheck] if the local replica was out of date. It sends the missing
/// state to the local replica, so that the write can be tried again.
///
/// @param missingState the merged object of the replicas that were asked
/// @param refusal the reason why the local replica refused the write
public record Correction(Target target, Key key, StoredObject missingState, Failure refusal) implements WritePhase {

    public static final int PHASE_NUMBER = 5;

    @Override
    public int number() {
        return PHASE_NUMBER;
    }

    @Override
    public void send(int timeoutMillis, Now now, Outputs<?> out) {
        out.send(target.self(), new ReplicaRequest.Merge(target.routing(PHASE_NUMBER), key, missingState, List.of()));
    }
}
