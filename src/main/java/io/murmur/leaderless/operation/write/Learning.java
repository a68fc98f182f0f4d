package io.murmur.leaderless.operation.write;

import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.List;

/// The phase of a write in which the local replica merges the state that other replicas have reported. Afterwards the
/// local replica executes the write again.
///
/// @param missingState the state of the key that the other replicas have reported
public record Learning(Target target, Key key, StoredObject missingState) implements WritePhase {

    public static final int PHASE_NUMBER = 3;

    @Override
    public int number() {
        return PHASE_NUMBER;
    }

    @Override
    public void send(int timeoutMillis, Now now, Outputs<?> out) {
        out.send(target.self(), new ReplicaRequest.Merge(target.routing(PHASE_NUMBER), key, missingState, List.of()));
    }
}
