package io.murmur.server.redis.leaderless.execution;

import io.murmur.cluster.namespace.Remedy;
import io.murmur.machine.Key;
import io.murmur.resp.CommandState;
import java.util.Collection;
import java.util.List;

/// Counts the commands and transactions that this package refuses, with the change that would let them run.
record RefusalRecorder(ExecutionDependencies dependencies) {

    /// Returns the name of a command that decides on a value, for its error and for the operator.
    static String nameOfDecision(KeyedCommand command) {
        String name = command.facts().name();
        return command.facts().state() == CommandState.CONDITIONAL ? name : name + " with a condition";
    }

    /// Returns the name of a transaction: that of its first decision, or else `MULTI`.
    static String nameOfTransaction(List<KeyedCommand> queued) {
        return queued.stream()
                .filter(command -> command.kind() == CommandKind.DECISION)
                .map(command -> command.facts().name() + " in a transaction")
                .findFirst()
                .orElse("MULTI");
    }

    /// Counts a refusal for lack of conditions.
    ///
    /// @param isSplit whether the keys are in several slots, so that conditions would only change the error
    void needsConditions(String name, Collection<Key> keys, boolean isSplit) {
        keys.stream()
                .filter(key -> !dependencies.namespace(key).hasBestEffortConditions())
                .findFirst()
                .ifPresent(key ->
                        dependencies.refused().record(key, name, isSplit ? Remedy.ONE_GROUP : Remedy.CONDITIONS));
    }

    /// Counts a refusal that only a single Raft group for all keys avoids.
    void needsOneGroup(String name, Collection<Key> keys) {
        keys.stream()
                .filter(key -> dependencies.namespace(key).isLeaderless())
                .findFirst()
                .ifPresent(key -> dependencies.refused().record(key, name, Remedy.ONE_GROUP));
    }
}
