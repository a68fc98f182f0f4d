package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.FirstRound;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.leaderless.value.type.collection.ElementChange;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an [ExecuteMachine] asks the local replica to do: a program, a query or a plain write.
///
/// @param firstRound null unless the write has created events on the fast route
record LaneWork(ClientOperation.OfKey operation, @Nullable FirstRound firstRound) {

    List<Key> keys() {
        return operation instanceof ClientOperation.Execute execute
                ? execute.keys()
                : operation instanceof ClientOperation.Query query ? query.keys() : List.of(operation.key());
    }

    /// Returns whether the operation already has an event. If so, a failure must not be reported as "not executed".
    boolean hasBegun() {
        return firstRound != null;
    }

    ReplicaRequest toRequest(Routing routing, boolean waits, boolean mayAsk, boolean hasAskedAll) {
        return switch (operation) {
            case ClientOperation.Execute(var keys, var program, var id) ->
                new ReplicaRequest.Execute(routing, keys, program, id, waits, null, mayAsk, hasAskedAll);
            case ClientOperation.Query(var keys, var program, _, _, _) ->
                new ReplicaRequest.Execute(routing, keys, program, OperationId.NONE, waits, null, mayAsk, hasAskedAll);
            case ClientOperation.Put put ->
                new ReplicaRequest.ExecuteWrite(
                        routing, put.key(), put.mutation(), put.past(), put.operation(), firstRound, waits, mayAsk);
            case ClientOperation.Get _, ClientOperation.InSession _ ->
                throw new InvariantViolation("a lane does not execute " + operation);
        };
    }

    /// Returns the causal past that the client of a write receives. For a change of elements, this is only the
    /// context. The totals of all elements would be as large as the key, and clients do not send the past of such a
    /// change back.
    static CausalPast pastForClient(ClientOperation.Put put, StoredObject object) {
        return put.mutation() instanceof ElementChange ? CausalPast.of(object.context()) : object.past();
    }

    /// @param context the events that the operation has seen or created
    Outcome toOutcome(ReplicaReply.Executed executed, VersionVector context) {
        if (operation instanceof ClientOperation.Put put) {
            WriteResult result = WriteResult.decode(executed.result());
            return new Outcome.Written(
                    pastForClient(put, executed.keys().getFirst().object()), result.existed(), result.number());
        }
        return executed.result().length() == 0 && !operation.isWrite()
                ? new Outcome.Read(executed.keys().getFirst().object())
                : new Outcome.Executed(
                        executed.result(), context, executed.keys().stream().anyMatch(ExecutedKey::isChanged));
    }
}
