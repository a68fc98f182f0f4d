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
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the leaderless keys of the hidden copy of a move. Groups need no sweep, because a new run gets new ones, and
/// nodes delete those that the epoch no longer has. Thread-safe.
public final class HiddenKeySweep {

    private static final Logger LOG = LoggerFactory.getLogger(HiddenKeySweep.class);

    private static final int PAGE_KEYS = 256;
    private static final long RETRY_MILLIS = 1_000;

    /// @param sinceEpoch the phase that the sweep belongs to
    private record Sweep(long sinceEpoch, CompletableFuture<Boolean> isEmpty) {}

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
        boolean isFirst = sweep == null || sweep.sinceEpoch() != move.sinceEpoch();
        if (sweep == null || isFirst || !sweep.isEmpty().getNow(true)) {
            // The first pass waits for writes and deletes that were in flight when the phase began.
            Executor delayed = CompletableFuture.delayedExecutor(
                    isFirst ? commandMillis : RETRY_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
            sweep = new Sweep(
                    move.sinceEpoch(),
                    CompletableFuture.supplyAsync(() -> sweep(formed, move), delayed)
                            .exceptionally(HiddenKeySweep::onFailure));
            lastSweep = sweep;
        }
        return sweep.isEmpty().getNow(false);
    }

    private static boolean onFailure(Throwable failure) {
        if (!(failure.getCause() instanceof CancellationException)) {
            LOG.warn("The unused copy of a namespace could not be deleted, so this is tried again", failure);
        }
        return false;
    }

    /// Makes one pass, and returns whether it has found nothing to delete.
    private boolean sweep(FormedCluster formed, KeyMove move) {
        boolean isEmpty = true;
        for (int partition = 0; partition < formed.terms().partitions(); partition++) {
            // Most databases are empty, so their first pages are requested at once.
            List<ClientOperation.List> requests = new ArrayList<>();
            for (int database = 0; database < Key.DATABASES; database++) {
                requests.add(new ClientOperation.List(
                        partition, 0, PAGE_KEYS, database, formed.rules().replicas()));
            }
            List<CompletableFuture<Outcome>> pages =
                    requests.stream().map(this::submit).toList();
            for (int database = 0; database < Key.DATABASES; database++) {
                isEmpty &=
                        sweep(move, requests.get(database), pages.get(database).join());
            }
        }
        return isEmpty;
    }

    private boolean sweep(KeyMove move, ClientOperation.List first, Outcome firstPage) {
        boolean isEmpty = true;
        Outcome page = firstPage;
        while (page instanceof Outcome.Listed(var keys, var nextHash, var isLast)) {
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
