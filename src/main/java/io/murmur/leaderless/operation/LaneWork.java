package io.murmur.leaderless.operation;

import io.murmur.bytes.BytesReader;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an [ExecuteMachine] asks the local replica to do: a program, a query, or a plain write of a large collection.
///
/// @param foundBefore if a first round has already changed the head, the elements that it has found there
record LaneWork(ClientOperation.OfKey operation, @Nullable List<Value> foundBefore) {

    List<Key> keys() {
        return operation instanceof ClientOperation.Execute execute
                ? execute.keys()
                : operation instanceof ClientOperation.Query query ? query.keys() : List.of(operation.key());
    }

    /// Returns whether the operation already has an event, so that no failure means "not executed".
    boolean hasBegun() {
        return foundBefore != null;
    }

    ReplicaRequest toRequest(Routing routing, boolean needsWholeWrites) {
        return switch (operation) {
            case ClientOperation.Execute execute ->
                new ReplicaRequest.Execute(
                        routing, execute.keys(), execute.program(), execute.operation(), needsWholeWrites);
            case ClientOperation.Query query ->
                new ReplicaRequest.Execute(routing, query.keys(), query.program(), OperationId.NONE, needsWholeWrites);
            case ClientOperation.Put put ->
                new ReplicaRequest.ChangeRows(
                        routing, put.key(), put.mutation(), put.past(), put.operation(), foundBefore, needsWholeWrites);
            case ClientOperation.Get _, ClientOperation.InSession _ ->
                throw new InvariantViolation("a lane does not execute " + operation);
        };
    }

    /// @param context the events that the operation has seen or created
    Outcome toOutcome(ReplicaReply.Executed executed, VersionVector context) {
        if (operation instanceof ClientOperation.Put) {
            BytesReader result = new BytesReader(executed.result().bytes());
            return new Outcome.Written(CausalPast.of(context), result.u8() == 1, result.i64());
        }
        return executed.result().length() == 0 && !operation.isWrite()
                ? new Outcome.Read(executed.keys().getFirst().object())
                : new Outcome.Executed(
                        executed.result(), context, executed.keys().stream().anyMatch(ExecutedKey::isChanged));
    }
}
