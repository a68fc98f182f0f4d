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

/// Looks for keys of a namespace that is to be added or to change its protocol. The change would hide them.
/// Thread-safe.
public final class PrefixSearch {

    private static final int PAGE_KEYS = 1_000;
    private static final long PAGE_MILLIS = 5_000;
    private static final long AGAIN_MILLIS = 1_000;

    private final ClientOperations operations;
    private final NamespaceSource namespaces;
    private final int partitions;
    private final IntSupplier databases;
    private volatile @Nullable Search last;

    /// @param plan when the plan began that it is for
    private record Search(long plan, CompletableFuture<Steps.Prefix> found) {}

    /// @param databases how many of them are in use
    public PrefixSearch(
            ClientOperations operations, NamespaceSource namespaces, int partitions, IntSupplier databases) {
        this.namespaces = namespaces;
        this.operations = operations;
        this.partitions = partitions;
        this.databases = databases;
    }

    /// What the search for the running plan has come to. The first call begins it, and so does one after it failed.
    ///
    /// @param commandMillis how long writes may still be under way that began before the keys were refused
    public Steps.Prefix of(FormedCluster formed, long commandMillis) {
        long plan = Objects.requireNonNull(formed.planning().plan()).begunMillis();
        String name = Objects.requireNonNull(formed.reservedNamespace());
        Search search = last;
        if (search == null
                || search.plan() != plan
                || (search.found().isDone() && search.found().join() == Steps.Prefix.UNKNOWN)) {
            boolean isFirst = search == null || search.plan() != plan;
            Executor later = CompletableFuture.delayedExecutor(
                    isFirst ? commandMillis : AGAIN_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
            search = new Search(plan, CompletableFuture.supplyAsync(() -> search(name, () -> true), later));
            last = search;
        }
        return search.found().getNow(Steps.Prefix.UNKNOWN);
    }

    /// Goes through all keys while `goesOn` says so. Blocks.
    Steps.Prefix search(String name, BooleanSupplier goesOn) {
        Namespaces reserving = namespaces.current().changing(name);
        for (int at = 0; at < partitions * databases.getAsInt(); at++) {
            Outcome page = new Outcome.Listed(List.of(), 0, false);
            while (page instanceof Outcome.Listed(_, var from, var isLast) && !isLast) {
                CompletableFuture<Outcome> answer = new CompletableFuture<>();
                var list = new ClientOperation.List(at % partitions, from, PAGE_KEYS, at / partitions);
                operations.submit(list, PAGE_MILLIS, (outcome, _) -> answer.complete(outcome));
                page = answer.join();
                if (!(page instanceof Outcome.Listed(var keys, _, _)) || !goesOn.getAsBoolean()) {
                    return Steps.Prefix.UNKNOWN;
                } else if (keys.stream().anyMatch(reserving::isReserved)) {
                    return Steps.Prefix.USED;
                }
            }
        }
        return Steps.Prefix.FREE;
    }
}
