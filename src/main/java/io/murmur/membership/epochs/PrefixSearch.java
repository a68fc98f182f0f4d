package io.murmur.membership.epochs;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.plan.Steps;
import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.FeedNames;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Searches for existing keys of a namespace that a plan adds or removes, or whose protocol a plan changes. Such a plan
/// would hide these keys. If there are none, it also reads the last fencing token of the groups that had the
/// namespace's keys, because other groups will issue their next tokens. Thread-safe.
public final class PrefixSearch {

    private static final int PAGE_KEYS = 1_000;
    private static final int CONCURRENT_PAGES = 32;
    private static final long PAGE_TIMEOUT_MILLIS = 5_000;
    private static final long RETRY_MILLIS = 1_000;

    /// The read quorum that stands for the usual one.
    private static final int DEFAULT_QUORUM = 0;

    /// Compares the replicas of all Raft or Paxos groups that a namespace has.
    public interface Comparison {

        /// Starts a comparison, or continues an unfinished one that has the same ticket.
        CompletionStage<List<ComparedReplicas>> compare(String namespace, long ticket);
    }

    /// Reads the fencing tokens of Raft and Paxos groups.
    public interface Tokens {

        /// Returns the highest token of the namespace to which `example` belongs, or 0 if it has issued none. The
        /// result is empty if a group has not replied. Blocks.
        OptionalLong lastTokenOf(Key example);
    }

    /// The result of a search.
    ///
    /// @param lastToken the highest fencing token that the namespace has issued; 0 unless it has no keys
    public record Findings(Steps.KeySearchResult keys, long lastToken) {

        public static final Findings UNKNOWN = new Findings(Steps.KeySearchResult.UNKNOWN, 0);
    }

    private final ClientOperations operations;
    private final Tokens tokens;
    private final Comparison comparison;
    private final Safeguards safeguards;
    private final NamespaceSource namespaces;
    private final int partitionCount;
    private final IntSupplier databaseCount;
    private volatile @Nullable Search lastSearch;

    /// A search and its result.
    ///
    /// @param planEpoch the epoch of the first partition, which the commit of each such plan raises
    private record Search(long planEpoch, CompletableFuture<Findings> result) {}

    /// @param databaseCount the number of databases in use
    public PrefixSearch(
            ClientOperations operations,
            Comparison comparison,
            Tokens tokens,
            NamespaceSource namespaces,
            int partitionCount,
            IntSupplier databaseCount,
            Safeguards safeguards) {
        this.comparison = comparison;
        this.tokens = tokens;
        this.safeguards = safeguards;
        this.namespaces = namespaces;
        this.operations = operations;
        this.partitionCount = partitionCount;
        this.databaseCount = databaseCount;
    }

    /// Returns the result of the search for the running plan, or `UNKNOWN` while there is no result. The first call
    /// starts the search. A call after a failed search starts it again.
    ///
    /// @param commandMillis how long writes that began before the keys were reserved may still be in flight
    public Findings resultFor(FormedCluster formed, long commandMillis) {
        long planEpoch = formed.partitionMap().epochOf(0);
        String name = Objects.requireNonNull(formed.reservedNamespace());
        Search search = lastSearch;
        if (search == null
                || search.planEpoch() != planEpoch
                || (search.result().isDone() && search.result().join().equals(Findings.UNKNOWN))) {
            boolean isFirst = search == null || search.planEpoch() != planEpoch;
            Executor delayed = CompletableFuture.delayedExecutor(
                    isFirst ? commandMillis : RETRY_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
            search = new Search(planEpoch, CompletableFuture.supplyAsync(() -> examine(name, formed), delayed));
            lastSearch = search;
        }
        return search.result().getNow(Findings.UNKNOWN);
    }

    /// Searches a namespace whose writes have stopped, and reads its last token if it has no keys. Blocks.
    Findings examine(String name, FormedCluster formed) {
        Steps.KeySearchResult keys = searchAllReplicas(name, formed);
        if (keys != Steps.KeySearchResult.FREE || !safeguards.has(Safeguard.KEEP_TOKEN_FLOOR)) {
            return new Findings(keys, 0);
        }
        OptionalLong lastToken = tokens.lastTokenOf(Key.of(name + ":"));
        return lastToken.isPresent() ? new Findings(keys, lastToken.getAsLong()) : Findings.UNKNOWN;
    }

    /// Searches a namespace whose writes have stopped. The result is `FREE` only if every replica confirms it.
    /// Each leaderless replica lists its keys. A group lists its keys once, after its replicas have proved equal.
    /// Blocks.
    Steps.KeySearchResult searchAllReplicas(String name, FormedCluster formed) {
        if (!safeguards.has(Safeguard.SEARCH_ALL_REPLICAS)) {
            return search(name, () -> true);
        }
        boolean areEqual = comparison
                .compare(name, formed.partitionMap().epochOf(0))
                .handle((groups, failure) -> failure == null && groups.stream().allMatch(ComparedReplicas::areAllEqual))
                .toCompletableFuture()
                .join();
        Steps.KeySearchResult result = search(name, formed.rules().replicas(), () -> true);
        return areEqual || result == Steps.KeySearchResult.USED ? result : Steps.KeySearchResult.UNKNOWN;
    }

    /// Scans for a key of the namespace, for as long as `shouldContinue` returns true. Blocks.
    ///
    /// Such keys are all in one existing namespace, which is `default` if the namespace is new. Rows are ordered by
    /// hash, so all keys of that namespace have to be read.
    Steps.KeySearchResult search(String name, BooleanSupplier shouldContinue) {
        return search(name, DEFAULT_QUORUM, shouldContinue);
    }

    private Steps.KeySearchResult search(String name, int quorum, BooleanSupplier shouldContinue) {
        return search(name, namespaces.current().whileChanging(name)::isReserved, quorum, shouldContinue);
    }

    /// Searches a namespace for a key that has the name of a stream of its change feed.
    Steps.KeySearchResult searchFeedNames(String name, BooleanSupplier shouldContinue) {
        return search(
                name,
                key -> FeedNames.prefixOf(name).equals(FeedNames.prefixIn(key.name())),
                DEFAULT_QUORUM,
                shouldContinue);
    }

    private Steps.KeySearchResult search(
            String name, Predicate<Key> isWanted, int quorum, BooleanSupplier shouldContinue) {
        Key example = Key.of(name + ":");
        // One loop covers all pairs of database and partition: index = database * partitions + partition. Most pairs
        // are empty, so the first pages of several are requested at once.
        Queue<CompletableFuture<Outcome>> firstPages = new ArrayDeque<>();
        int requested = 0;
        for (int index = 0; index < pairCount(); index++) {
            while (firstPages.size() < CONCURRENT_PAGES && requested < pairCount()) {
                firstPages.add(requestPage(example, requested++, 0, PAGE_KEYS / CONCURRENT_PAGES, quorum));
            }
            Outcome page = firstPages.remove().join();
            if (!(page instanceof Outcome.Listed)) {
                // The concurrent requests may have caused the failure. An empty page with cursor 0 starts over.
                page = new Outcome.Listed(List.of(), 0, false);
            }
            while (true) {
                if (!(page instanceof Outcome.Listed(var keys, var cursor, var isLast, _))
                        || !shouldContinue.getAsBoolean()) {
                    return Steps.KeySearchResult.UNKNOWN;
                } else if (keys.stream().anyMatch(isWanted)) {
                    return Steps.KeySearchResult.USED;
                } else if (isLast) {
                    break;
                }
                page = requestPage(example, index, cursor, PAGE_KEYS, quorum).join();
            }
        }
        return Steps.KeySearchResult.FREE;
    }

    private int pairCount() {
        return partitionCount * databaseCount.getAsInt();
    }

    private CompletableFuture<Outcome> requestPage(Key example, int index, long cursor, int keysMax, int quorum) {
        CompletableFuture<Outcome> reply = new CompletableFuture<>();
        var request = new ClientOperation.List(index % partitionCount, cursor, keysMax, index / partitionCount, quorum);
        operations.listNamespaceOf(example, request, PAGE_TIMEOUT_MILLIS, (outcome, _) -> reply.complete(outcome));
        return reply;
    }
}
