package io.murmur.client;

import io.murmur.client.internal.net.Connection;
import io.murmur.client.internal.net.EventLoopClient;
import io.murmur.client.internal.routing.Call;
import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Identity;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.ReadMode;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.internal.routing.Sequencer;
import io.murmur.client.internal.routing.Topology;
import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Starts calls within the client's [Limits], and converts their outcomes into replies or exceptions. It sits between
/// the public API, such as [MurmurClient], and the [EventLoopClient]. Thread-safe.
///
/// A `CompletableFuture<Outcome>` never fails. It completes on the network thread, so it must never be returned to
/// the application.
final class Caller {
    /// How long the application may retry a write whose outcome is unknown. Nodes keep an operation id for an hour,
    /// which covers this time plus the longest timeout of both the first call and the retry.
    private static final long RETRY_WINDOW_NANOS = TimeUnit.MINUTES.toNanos(30);

    /// How long [#close] waits for blocking commands and for callbacks, which might otherwise never end.
    private static final long SHORT_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final EventLoopClient loop;
    private final NearCache cache;
    private final Meters meters;
    private final long timeoutNanos;
    private final Limits limits;
    private final int database;
    /// The blocking commands in flight, by the id of their exclusive connection.
    private final Map<Integer, Call> blockingCalls = new ConcurrentHashMap<>();
    /// The pool that runs the application's callbacks. It is never shut down, because failing calls may still add
    /// tasks. Its threads are daemons, and exit when they are idle.
    private final ForkJoinPool callbackPool = new ForkJoinPool(
            Math.max(2, Runtime.getRuntime().availableProcessors()),
            ForkJoinPool.defaultForkJoinWorkerThreadFactory,
            null,
            true);

    Caller(EventLoopClient loop, NearCache cache, Meters meters, ClientSettings settings) {
        this.loop = loop;
        this.cache = cache;
        this.meters = meters;
        this.timeoutNanos = settings.timeout.toNanos();
        this.limits = new Limits(settings.maxInFlight);
        this.database = settings.database;
    }

    int database() {
        return database;
    }

    EventLoopClient loop() {
        return loop;
    }

    ClientHealth health() {
        return loop.isClosed()
                ? new ClientHealth(ClientHealth.Status.CLOSED, "the client is closed")
                : ClientHealth.of(loop.reachability());
    }

    /// Returns the members of the cluster, or none if the client has not connected yet.
    List<Topology.Node> members() {
        Topology topology = loop.topology();
        return topology == null ? List.of() : topology.nodes();
    }

    /// Returns the latest topology. If the client has not connected yet, it waits until the deadline and then throws.
    Topology awaitTopology(long deadlineNanos) {
        Topology topology = loop.topology();
        for (int round = 0; topology == null; round++) {
            if (loop.isClosed() || !backOff(round, deadlineNanos)) {
                String reason = "the client has not connected; " + health().detail();
                throw new NotExecutedException("the call", reason, "");
            }
            topology = loop.topology();
        }
        return topology;
    }

    Limits limits() {
        return limits;
    }

    long timeoutNanos() {
        return timeoutNanos;
    }

    /// Returns the deadline for a call that starts now.
    long deadline() {
        return System.nanoTime() + timeoutNanos;
    }

    /// Executes a command for the application. The reply comes from the near cache if possible.
    Reply call(Command command, long timeoutNanos) {
        Reply cached = cached(command);
        Request request = Request.of(command);
        return cached != null ? cached : replyOrThrow(request, await(request, System.nanoTime() + timeoutNanos));
    }

    CompletableFuture<Reply> callAsync(Command command, long timeoutNanos) {
        Reply cached = cached(command);
        return cached != null
                ? CompletableFuture.completedFuture(cached)
                : callAsync(Request.of(command), timeoutNanos);
    }

    /// Executes a request without the near cache.
    Reply call(Request request) {
        return replyOrThrow(request, await(request, deadline()));
    }

    CompletableFuture<Reply> callAsync(Request request, long timeoutNanos) {
        CompletableFuture<Reply> result = new CompletableFuture<>();
        start(request, System.nanoTime() + timeoutNanos, null, outcome -> deliver(request, outcome, result));
        return result;
    }

    /// Returns a request with a read mode. A cluster without local reads does not know `KV.READS`, but all its reads
    /// are linearizable anyway.
    Request requestOf(Command command, ReadMode mode) {
        Topology topology = loop.topology();
        boolean isImplied = mode.kind() == ReadMode.Kind.LINEARIZABLE && topology != null && !topology.hasLocalReads();
        return isImplied ? Request.of(command) : Request.of(command, mode);
    }

    /// Returns a request that overrides `reads = stale`. It costs nothing in other namespaces, but it notices a change
    /// of that setting only with the next topology.
    Request requestAvoidingStaleness(Command command) {
        Topology topology = loop.topology();
        boolean mayReadStale = topology == null || topology.mayReadStale(command);
        return mayReadStale ? Request.of(command, ReadMode.LINEARIZABLE) : Request.of(command);
    }

    /// Throws unless the cluster supports local reads.
    ///
    /// @param purpose the plural name of what the application has asked for
    void requireLocalReads(String purpose) {
        // The known topology may be from before the end of an upgrade, so ask again before refusing.
        if (!awaitTopology(deadline()).hasLocalReads()
                && !Topology.parse(call(Request.of(Command.of("KV.TOPOLOGY")))).hasLocalReads()) {
            throw new NotExecutedException(
                    "this cluster does not support " + purpose + ". Upgrade all its nodes to a release with the"
                            + " feature local-reads",
                    "NOTSUPPORTED");
        }
    }

    private @Nullable Reply cached(Command command) {
        if (!cache.isCacheable(command)) {
            return null;
        }
        Reply reply = cache.find(command, System.nanoTime());
        meters.recordCacheLookup(reply != null);
        return reply;
    }

    Outcome await(Request request, long deadlineNanos) {
        return await(request, deadlineNanos, null);
    }

    private Outcome await(Request request, long deadlineNanos, @Nullable Identity retriedIdentity) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        return awaitEnd(start(request, deadlineNanos, retriedIdentity, outcome::complete), outcome);
    }

    /// Executes a request for which the caller already holds a permit or an exclusive connection of the [Limits].
    Outcome awaitAdmitted(Request request, long deadlineNanos) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        Call call = createCall(request, deadlineNanos, outcome::complete);
        loop.submit(call);
        return awaitEnd(call, outcome);
    }

    private Outcome awaitEnd(Call call, CompletableFuture<Outcome> outcome) {
        try {
            return outcome.get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            loop.cancel(call, "the thread was interrupted");
            return outcome.join();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// Starts a call as soon as the [Limits] allow it. This may block, so it must not run on the network thread.
    private Call start(
            Request request, long deadlineNanos, @Nullable Identity retriedIdentity, Consumer<Outcome> completion) {
        boolean isBlocking = !request.isTransaction() && request.command().mayBlock();
        boolean needsExclusive =
                request.connectionId() == Request.ANY_CONNECTION && (isBlocking || request.isTransaction());
        int connectionId = needsExclusive ? limits.acquireConnection(deadlineNanos) : request.connectionId();
        // A call on an exclusive connection needs no further permit, because those connections are limited too.
        boolean isAdmitted =
                needsExclusive ? connectionId != Request.ANY_CONNECTION : limits.acquirePermit(deadlineNanos);
        Call call = createCall(
                request.onConnection(connectionId),
                deadlineNanos + (isBlocking ? BlockingTime.nanosOf(request.command()) : 0),
                outcome -> {
                    if (isAdmitted && needsExclusive) {
                        blockingCalls.remove(connectionId);
                        limits.releaseConnection(connectionId);
                    } else if (isAdmitted) {
                        limits.releasePermit();
                    }
                    completion.accept(outcome);
                });
        // A retry reuses the operation id of the call whose outcome was unknown.
        if (retriedIdentity != null) {
            call.asRetryOf(retriedIdentity);
        }
        if (isAdmitted && needsExclusive && isBlocking) {
            blockingCalls.put(connectionId, call);
        }
        if (isAdmitted) {
            loop.submit(call);
        } else {
            call.refuse(limits.rejectionReason());
        }
        return call;
    }

    /// Sends a request immediately, bypassing the [Limits]. May be called from any thread.
    void send(Request request, long deadlineNanos, Consumer<Outcome> completion) {
        loop.submit(createCall(request, deadlineNanos, completion));
    }

    /// Sends a request of a pipeline when it is its turn. The caller must hold a permit of the [Limits].
    void sendInOrder(Request request, Sequencer pipeline, Consumer<Outcome> completion) {
        loop.submit(createCall(request, deadline(), completion).inPipeline(pipeline));
    }

    private Call createCall(Request request, long deadlineNanos, Consumer<Outcome> completion) {
        long startNanos = System.nanoTime();
        // The near cache stores the reply only if this ticket is still valid when the reply arrives.
        Object ticket = cache.beforeRequest(request);
        return new Call(request, deadlineNanos, outcome -> {
            Connection source = ticket == null ? null : loop.replyingConnection();
            cache.afterRequest(request, ticket, outcome, source == null ? null : source::isTrustedAt);
            meters.recordCall(request, outcome, members(), System.nanoTime() - startNanos);
            completion.accept(outcome);
        });
    }

    /// Waits like [#backOff], but treats the last fifth of the timeout as expired. A write that started so late could
    /// time out with an unknown outcome even though no node has failed.
    boolean backOffBeforeWrite(int round, long deadlineNanos) {
        return backOff(round, deadlineNanos - timeoutNanos / 5);
    }

    /// Waits a random time before the next round of a contended operation. Returns false if the deadline has passed
    /// or the thread was interrupted.
    static boolean backOff(int round, long deadlineNanos) {
        // Exponential backoff with jitter: the upper bound doubles from 1 ms to 128 ms.
        long maxDelayNanos = TimeUnit.MILLISECONDS.toNanos(1L << Math.min(round, 7));
        LockSupport.parkNanos(
                Math.min(ThreadLocalRandom.current().nextLong(maxDelayNanos), deadlineNanos - System.nanoTime()));
        return deadlineNanos - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted();
    }

    Reply replyOrThrow(Request request, Outcome outcome) {
        if (outcome.kind() != Outcome.Kind.ANSWERED) {
            throw toException(request, outcome);
        }
        return outcome.reply();
    }

    /// Completes the application's future on the callback pool, so that its callbacks cannot block the network
    /// thread.
    void deliver(Request request, Outcome outcome, CompletableFuture<Reply> result) {
        runCallback(
                outcome.kind() == Outcome.Kind.ANSWERED
                        ? () -> result.complete(outcome.reply())
                        : () -> result.completeExceptionally(toException(request, outcome)));
    }

    void runCallback(Runnable task) {
        callbackPool.execute(task);
    }

    MurmurException toException(Request request, Outcome outcome) {
        return toException(request, outcome, System.nanoTime() + RETRY_WINDOW_NANOS);
    }

    private MurmurException toException(Request request, Outcome outcome, long retryDeadlineNanos) {
        String operation =
                request.isTransaction() ? "the transaction" : request.command().name();
        String code = outcome.reply().errorCode();
        if (outcome.kind() == Outcome.Kind.NOT_EXECUTED) {
            return new NotExecutedException(operation, outcome.reason(), code);
        } else if (outcome.kind() == Outcome.Kind.FAILED) {
            return new ScriptFailedException(operation, outcome.reason(), code);
        }
        Identity identity = outcome.retry();
        // No retry is offered in a session, whose token would miss the write, or for a lock, which would not be
        // renewed.
        if (identity == null || request.session() != null || operation.equals("KV.LOCK")) {
            return new OutcomeUnknownException(operation, outcome.reason(), code, null);
        }
        return new OutcomeUnknownException(operation, outcome.reason(), code, () -> {
            if (System.nanoTime() - retryDeadlineNanos > 0) {
                throw new OutcomeUnknownException(operation, "it is too late to retry it safely", code, null);
            }
            Outcome retryOutcome = await(request.onConnection(Request.ANY_CONNECTION), deadline(), identity);
            if (retryOutcome.kind() != Outcome.Kind.ANSWERED) {
                throw toException(request, retryOutcome, retryDeadlineNanos);
            }
            return retryOutcome.reply();
        });
    }

    /// Refuses new calls, gives the calls under way time to finish, and then closes all connections.
    void close(long graceNanos) {
        loop.schedule(
                () -> blockingCalls.values().forEach(call -> loop.cancel(call, "the client was closed")),
                SHORT_GRACE_NANOS);
        limits.drain(System.nanoTime() + graceNanos);
        loop.close();
        cache.clear();
        awaitCallbacks();
    }

    /// Waits until the futures of the ended calls are complete, because the program may exit next. A callback that
    /// closes the client would only wait for itself.
    private void awaitCallbacks() {
        long deadlineNanos = System.nanoTime() + SHORT_GRACE_NANOS;
        boolean mayWait = !callbackPool.equals(ForkJoinTask.getPool());
        for (int round = 0; mayWait && !callbackPool.isQuiescent(); round++) {
            mayWait = backOff(round, deadlineNanos);
        }
    }
}
