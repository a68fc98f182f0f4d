package io.murmur.server.redis.leaderless.execution;

import io.murmur.cluster.namespace.Remedy;
import io.murmur.machine.Key;
import io.murmur.resp.CommandState;
import java.util.Collection;
import java.util.List;

/// Counts the commands and transactions that this package refuses, with the change that would let them run.
record RefusalRecorder(ExecutionDependencies dependencies) {

    /// Returns the name under which a command that depends on a stored value appears in its error and in the
    /// reports for operators.
    static String nameOfDecision(KeyedCommand command) {
        String name = command.facts().name();
        return command.facts().state() == CommandState.CONDITIONAL ? name : name + " with a condition";
    }

    /// Returns the name under which a transaction is reported. It is named after its first command that depends on
    /// a stored value, or `MULTI` if it has none.
    static String nameOfTransaction(List<KeyedCommand> queued) {
        return queued.stream()
                .filter(command -> command.kind() == CommandKind.DECISION)
                .map(command -> command.facts().name() + " in a transaction")
                .findFirst()
                .orElse("MULTI");
    }

    /// Counts a refusal in a namespace that does not have `conditions = best-effort`.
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
