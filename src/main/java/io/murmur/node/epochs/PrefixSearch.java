package io.murmur.node.epochs;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.Steps;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// Searches for existing keys of a namespace that a plan adds, or whose protocol a plan changes. Such a plan would
/// hide these keys. Thread-safe.
public final class PrefixSearch {

    private static final int PAGE_KEYS = 1_000;
    private static final long PAGE_MILLIS = 5_000;
    private static final long RETRY_MILLIS = 1_000;

    private final ClientOperations operations;
    private final NamespaceSource namespaces;
    private final int partitions;
    private final IntSupplier databases;
    private volatile @Nullable Search last;

    /// A search and its result.
    ///
    /// @param plan the start time of the plan for which the search runs
    private record Search(long plan, CompletableFuture<Steps.Prefix> found) {}

    /// @param databases the number of databases in use
    public PrefixSearch(
            ClientOperations operations, NamespaceSource namespaces, int partitions, IntSupplier databases) {
        this.namespaces = namespaces;
        this.operations = operations;
        this.partitions = partitions;
        this.databases = databases;
    }

    /// Returns the result of the search for the running plan, or `UNKNOWN` while there is no result. The first call
    /// starts the search. A call after a failed search starts it again.
    ///
    /// @param commandMillis how long writes that began before the keys were reserved may still be in flight
    public Steps.Prefix of(FormedCluster formed, long commandMillis) {
        long plan = Objects.requireNonNull(formed.planning().plan()).begunMillis();
        String name = Objects.requireNonNull(formed.reservedNamespace());
        Search search = last;
        if (search == null
                || search.plan() != plan
                || (search.found().isDone() && search.found().join() == Steps.Prefix.UNKNOWN)) {
            boolean isFirst = search == null || search.plan() != plan;
            Executor later = CompletableFuture.delayedExecutor(
                    isFirst ? commandMillis : RETRY_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
            search = new Search(plan, CompletableFuture.supplyAsync(() -> search(name, () -> true), later));
            last = search;
        }
        return search.found().getNow(Steps.Prefix.UNKNOWN);
    }

    /// Scans all keys for a key of the namespace, for as long as `shouldContinue` returns true. Blocks.
    Steps.Prefix search(String name, BooleanSupplier shouldContinue) {
        Namespaces reserving = namespaces.current().changing(name);
        // One loop covers all pairs of database and partition: index = database * partitions + partition.
        for (int at = 0; at < partitions * databases.getAsInt(); at++) {
            // An empty page with cursor 0 starts the scan of this partition.
            Outcome page = new Outcome.Listed(List.of(), 0, false);
            while (page instanceof Outcome.Listed(_, var from, var isLast) && !isLast) {
                CompletableFuture<Outcome> reply = new CompletableFuture<>();
                var list = new ClientOperation.List(at % partitions, from, PAGE_KEYS, at / partitions);
                operations.submit(list, PAGE_MILLIS, (outcome, _) -> reply.complete(outcome));
                page = reply.join();
                if (!(page instanceof Outcome.Listed(var keys, _, _)) || !shouldContinue.getAsBoolean()) {
                    return Steps.Prefix.UNKNOWN;
                } else if (keys.stream().anyMatch(reserving::isReserved)) {
                    return Steps.Prefix.USED;
                }
            }
        }
        return Steps.Prefix.FREE;
    }
}
