package io.murmur.membership.epochs;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.server.redis.leaderless.data.OperationIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the leaderless keys of the hidden copy of a move. Groups need no sweep, because a new run gets new ones, and
/// nodes delete those that the epoch no longer has. Thread-safe.
public final class HiddenKeySweep {

    private static final Logger LOG = LoggerFactory.getLogger(HiddenKeySweep.class);

    private static final int PAGE_KEYS = 128;

    /// How many partitions are swept at once. Each step mostly waits for the replicas.
    private static final int WORKERS = 4;

    private static final long RETRY_MILLIS = 1_000;

    /// @param sinceEpoch the phase that the sweep belongs to
    /// @param emptyPartitions those that a pass has found empty. Nothing writes to them in this phase
    private record Sweep(long sinceEpoch, Set<Integer> emptyPartitions, CompletableFuture<?> pass) {}

    private final ClientOperations leaderless;
    private final NamespaceSource namespaces;
    private final OperationIds ids;
    private final long commandMillis;
    private volatile @Nullable Sweep lastSweep;

    /// @param leaderless executes operations on the leaderless replicas
    /// @param commandMillis the timeout of a command
    public HiddenKeySweep(
            ClientOperations leaderless, NamespaceSource namespaces, OperationIds ids, long commandMillis) {
        this.leaderless = leaderless;
        this.namespaces = namespaces;
        this.ids = ids;
        this.commandMillis = commandMillis;
    }

    /// Returns whether all replicas have confirmed in this phase that the hidden copy has no leaderless key. Otherwise
    /// starts a pass that deletes such keys, unless one is running.
    public boolean isDone(FormedCluster formed) {
        KeyMove move = Objects.requireNonNull(formed.keyMove());
        Sweep sweep = lastSweep;
        if (!namespaces.current().hasHiddenLeaderless()) {
            return true;
        }
        if (sweep == null || sweep.sinceEpoch() != move.sinceEpoch()) {
            // The first pass waits for writes and deletes that were in flight when the phase began.
            lastSweep = startPass(formed, move, ConcurrentHashMap.newKeySet(), commandMillis);
            return false;
        }
        boolean hasEnded = sweep.pass().isDone();
        boolean isEmpty = sweep.emptyPartitions().size() == formed.terms().partitions();
        if (hasEnded && !isEmpty) {
            lastSweep = startPass(formed, move, sweep.emptyPartitions(), RETRY_MILLIS);
        }
        return isEmpty;
    }

    private Sweep startPass(FormedCluster formed, KeyMove move, Set<Integer> empty, long delayMillis) {
        Executor delayed =
                CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
        AtomicInteger next = new AtomicInteger();
        Runnable worker = () -> {
            for (int partition = next.getAndIncrement();
                    partition < formed.terms().partitions();
                    partition = next.getAndIncrement()) {
                if (!empty.contains(partition)
                        && sweep(move, partition, formed.rules().replicas())) {
                    empty.add(partition);
                }
            }
        };
        CompletableFuture<?> pass =
                CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(worker, delayed))
                        .limit(WORKERS)
                        .toArray(CompletableFuture<?>[]::new));
        return new Sweep(move.sinceEpoch(), empty, pass.whenComplete((_, failure) -> logIfFailed(failure)));
    }

    private static void logIfFailed(@Nullable Throwable failure) {
        if (failure != null && !(failure.getCause() instanceof CancellationException)) {
            LOG.warn("The unused copy of a namespace could not be deleted, so this is tried again", failure);
        }
    }

    /// Deletes the keys of a partition, and returns whether it has found none.
    private boolean sweep(KeyMove move, int partition, int replicas) {
        // Most databases are empty, so their first pages are requested at once.
        List<ClientOperation.List> requests = new ArrayList<>();
        for (int database = 0; database < Key.DATABASES; database++) {
            requests.add(new ClientOperation.List(partition, 0, PAGE_KEYS, database, replicas));
        }
        List<CompletableFuture<Outcome>> pages =
                requests.stream().map(this::submit).toList();
        boolean isEmpty = true;
        for (int database = 0; database < Key.DATABASES; database++) {
            isEmpty &= sweep(move, requests.get(database), pages.get(database).join());
        }
        return isEmpty;
    }

    private boolean sweep(KeyMove move, ClientOperation.List first, Outcome firstPage) {
        boolean isEmpty = true;
        Outcome page = firstPage;
        while (page instanceof Outcome.Listed(var keys, var nextHash, var isLast, _)) {
            Namespaces current = namespaces.current();
            if (!move.equals(current.move())) {
                throw new CancellationException();
            }
            List<CompletableFuture<Outcome>> deletes = keys.stream()
                    .filter(key -> current.of(key).name().equals(move.namespace()))
                    .map(key -> submit(new ClientOperation.Put(
                            key, new Mutation.Delete(), null, ids.next(), AttemptCount.ONLY, 0)))
                    .toList();
            deletes.forEach(CompletableFuture::join);
            isEmpty &= deletes.isEmpty();
            if (isLast) {
                return isEmpty;
            }
            page = submit(new ClientOperation.List(
                            first.partition(), nextHash, PAGE_KEYS, first.database(), first.readQuorum()))
                    .join();
        }
        return false;
    }

    private CompletableFuture<Outcome> submit(ClientOperation operation) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        leaderless.submit(operation, commandMillis, (result, _) -> outcome.complete(result));
        return outcome;
    }
}
