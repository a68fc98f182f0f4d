package io.murmur.membership.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.plan.PlannedCluster;
import io.murmur.cluster.plan.Steps.KeySearchResult;
import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.ComparedReplicas.DifferingKey;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class PrefixSearchTest {

    private static final int PARTITIONS = 16;
    private static final int DATABASES = 5;
    private static final Outcome EMPTY = new Outcome.Listed(List.of(), 0, true);
    private static final Outcome FAILED = new Outcome.Failed(Failure.OVERLOADED);

    private final List<ClientOperation.List> requests = new ArrayList<>();

    private KeySearchResult search(Function<ClientOperation.List, Outcome> pages, BooleanSupplier shouldContinue) {
        requests.clear();
        var search = new PrefixSearch(
                (operation, _, receiver) -> {
                    requests.add((ClientOperation.List) operation);
                    receiver.onOutcome(pages.apply(requests.getLast()), null);
                },
                (_, _) -> CompletableFuture.completedFuture(List.of()),
                _ -> OptionalLong.of(0),
                new Namespaces(TestNamespace.active("default", 2, 2), List.of()),
                PARTITIONS,
                () -> DATABASES,
                Safeguards.ALL);
        return search.search("new", shouldContinue);
    }

    private static boolean isLastPair(ClientOperation.List request) {
        return request.partition() == PARTITIONS - 1 && request.database() == DATABASES - 1;
    }

    @Test
    void listsEveryPartitionOfEveryDatabaseOnceAndSeveralAtATime() {
        assertEquals(KeySearchResult.FREE, search(_ -> EMPTY, () -> true));
        assertEquals(PARTITIONS * DATABASES, requests.size());
        assertEquals(PARTITIONS * DATABASES, requests.stream().distinct().count());

        assertEquals(KeySearchResult.UNKNOWN, search(_ -> EMPTY, () -> false));
        assertTrue(requests.size() > 1 && requests.size() < PARTITIONS * DATABASES, requests::toString);
    }

    @Test
    void findsAKeyOnALaterPage() {
        Outcome first = new Outcome.Listed(List.of(Key.of("old:a")), 7, false);
        Outcome second = new Outcome.Listed(List.of(Key.of("new:a")), 0, true);
        Function<ClientOperation.List, Outcome> pages = request -> request.fromHash() == 7 ? second : first;
        assertEquals(
                KeySearchResult.USED,
                search(request -> isLastPair(request) ? pages.apply(request) : EMPTY, () -> true));
    }

    @Test
    void retriesAFailedFirstPageAndNeverTakesItForEmpty() {
        assertEquals(KeySearchResult.FREE, search(_ -> requests.size() == 1 ? FAILED : EMPTY, () -> true));
        assertEquals(PARTITIONS * DATABASES + 1, requests.size());
        assertEquals(KeySearchResult.UNKNOWN, search(request -> isLastPair(request) ? FAILED : EMPTY, () -> true));
    }

    private static KeySearchResult searchAfter(
            CompletableFuture<List<ComparedReplicas>> compared, Safeguards safeguards) {
        return new PrefixSearch(
                        (_, _, receiver) -> receiver.onOutcome(EMPTY, null),
                        (_, _) -> compared,
                        _ -> OptionalLong.of(0),
                        new Namespaces(Namespace.raft("default", 2, true), List.of()),
                        PARTITIONS,
                        () -> 1,
                        safeguards)
                .searchAllReplicas("default", PlannedCluster.history().getFirst());
    }

    private static CompletableFuture<List<ComparedReplicas>> compared(
            State state, boolean isFinished, DifferingKey... keys) {
        var replicas = new TreeMap<>(Map.of(new NodeId(1), new ComparedReplicas.Replica(state, 1)));
        return CompletableFuture.completedFuture(
                List.of(new ComparedReplicas(new GroupId(0), replicas, 1, List.of(keys), isFinished)));
    }

    @Test
    void trustsAnEmptyGroupOnlyIfAllItsReplicasAreEqual() {
        assertEquals(KeySearchResult.FREE, searchAfter(compared(State.COMPARED, true), Safeguards.ALL));
        List<CompletableFuture<List<ComparedReplicas>>> doubts = List.of(
                compared(State.SILENT, true),
                compared(State.COMPARED, false),
                compared(State.COMPARED, true, new DifferingKey(Key.of("k"), new TreeMap<>())),
                CompletableFuture.failedFuture(new IllegalStateException("too many audits")));
        for (var doubt : doubts) {
            assertEquals(KeySearchResult.UNKNOWN, searchAfter(doubt, Safeguards.ALL));
            assertEquals(KeySearchResult.FREE, searchAfter(doubt, Safeguards.without(Safeguard.SEARCH_ALL_REPLICAS)));
        }
    }
}
