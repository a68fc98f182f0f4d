package io.murmur.node.epochs;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.Steps;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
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
    private static final int CONCURRENT_PAGES = 32;
    private static final long PAGE_TIMEOUT_MILLIS = 5_000;
    private static final long RETRY_MILLIS = 1_000;

    private final ClientOperations operations;
    private final NamespaceSource namespaces;
    private final int partitionCount;
    private final IntSupplier databaseCount;
    private volatile @Nullable Search lastSearch;

    /// A search and its result.
    ///
    /// @param planStartMillis the start time of the plan for which the search runs
    private record Search(long planStartMillis, CompletableFuture<Steps.KeySearchResult> result) {}

    /// @param databaseCount the number of databases in use
    public PrefixSearch(
            ClientOperations operations, NamespaceSource namespaces, int partitionCount, IntSupplier databaseCount) {
        this.namespaces = namespaces;
        this.operations = operations;
        this.partitionCount = partitionCount;
        this.databaseCount = databaseCount;
    }

    /// Returns the result of the search for the running plan, or `UNKNOWN` while there is no result. The first call
    /// starts the search. A call after a failed search starts it again.
    ///
    /// @param commandMillis how long writes that began before the keys were reserved may still be in flight
    public Steps.KeySearchResult resultFor(FormedCluster formed, long commandMillis) {
        long planStartMillis = Objects.requireNonNull(formed.planning().plan()).begunMillis();
        String name = Objects.requireNonNull(formed.reservedNamespace());
        Search search = lastSearch;
        if (search == null
                || search.planStartMillis() != planStartMillis
                || (search.result().isDone() && search.result().join() == Steps.KeySearchResult.UNKNOWN)) {
            boolean isFirst = search == null || search.planStartMillis() != planStartMillis;
            Executor delayed = CompletableFuture.delayedExecutor(
                    isFirst ? commandMillis : RETRY_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
            search =
                    new Search(planStartMillis, CompletableFuture.supplyAsync(() -> search(name, () -> true), delayed));
            lastSearch = search;
        }
        return search.result().getNow(Steps.KeySearchResult.UNKNOWN);
    }

    /// Scans for a key of the namespace, for as long as `shouldContinue` returns true. Blocks.
    ///
    /// Such keys are all in one existing namespace, which is `default` if the namespace is new. Rows are ordered by
    /// hash, so all keys of that namespace have to be read.
    Steps.KeySearchResult search(String name, BooleanSupplier shouldContinue) {
        Namespaces withReservation = namespaces.current().whileChanging(name);
        Key example = Key.of(name + ":");
        // One loop covers all pairs of database and partition: index = database * partitions + partition. Most pairs
        // are empty, so the first pages of several are requested at once.
        Queue<CompletableFuture<Outcome>> firstPages = new ArrayDeque<>();
        int requested = 0;
        for (int index = 0; index < pairCount(); index++) {
            while (firstPages.size() < CONCURRENT_PAGES && requested < pairCount()) {
                firstPages.add(requestPage(example, requested++, 0, PAGE_KEYS / CONCURRENT_PAGES));
            }
            Outcome page = firstPages.remove().join();
            if (!(page instanceof Outcome.Listed)) {
                // The concurrent requests may have caused the failure. An empty page with cursor 0 starts over.
                page = new Outcome.Listed(List.of(), 0, false);
            }
            while (true) {
                if (!(page instanceof Outcome.Listed(var keys, var cursor, var isLast))
                        || !shouldContinue.getAsBoolean()) {
                    return Steps.KeySearchResult.UNKNOWN;
                } else if (keys.stream().anyMatch(withReservation::isReserved)) {
                    return Steps.KeySearchResult.USED;
                } else if (isLast) {
                    break;
                }
                page = requestPage(example, index, cursor, PAGE_KEYS).join();
            }
        }
        return Steps.KeySearchResult.FREE;
    }

    private int pairCount() {
        return partitionCount * databaseCount.getAsInt();
    }

    private CompletableFuture<Outcome> requestPage(Key example, int index, long cursor, int keysMax) {
        CompletableFuture<Outcome> reply = new CompletableFuture<>();
        var request = new ClientOperation.List(index % partitionCount, cursor, keysMax, index / partitionCount);
        operations.listNamespaceOf(example, request, PAGE_TIMEOUT_MILLIS, (outcome, _) -> reply.complete(outcome));
        return reply;
    }
}
