package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Sends each call to a node, and retries it until it has a final reply or its deadline has passed. This is the core
/// of the client: a state machine that the event loop drives, and that sends through a [Transport]. Not thread-safe.
///
/// It guarantees the following:
///
/// - After an unknown outcome, a write is retried only with its [Identity], so it takes effect at most once.
/// - A call ends as not executed only if no attempt can have taken effect.
/// - A write has one attempt in flight at a time. For a leaderless write, this includes later calls that retry it.
/// - The calls of a pipeline take effect in order on each key; see [Sequencer].
/// - Every call ends, as long as [#tick] is called.
public final class Dispatcher {

    private static final long BACKOFF_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int DOUBLINGS_MAX = 4;
    private static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// The number of `UNKNOWN` replies after which a leaderless write is abandoned. Its outcome stays unknown while
    /// replicas that may have it are down, which can take a long time.
    private static final int LEADERLESS_UNKNOWN_MAX = 3;

    /// How often a call is repeated while the client may have yet to learn of a namespace's new protocol.
    private static final int STALE_PROTOCOL_ATTEMPTS_MAX = 20;

    private final Transport transport;
    private final RandomGenerator random;
    private final LongSupplier wallMillis;
    private final Monitor monitor;
    private final Router router;
    private final Identities identities;
    private final Hedging hedging;
    /// Local reads are much faster than others, so they have their own average.
    private final Hedging localHedging;

    private final long silenceNanos;
    private final OpenAttempts openAttempts = new OpenAttempts();
    private final Set<Call> calls = new LinkedHashSet<>();
    /// The pipelines that have new calls, or whose calls have ended.
    private final Set<Sequencer> duePipelines = new LinkedHashSet<>();

    /// Creates a dispatcher. The first [#tick] contacts the seeds.
    ///
    /// @param random generates the operation ids, so its sequence must differ between clients
    /// @param wallMillis the wall clock, whose time is part of the ids of leaderless writes
    public Dispatcher(
            RoutingSettings settings,
            Transport transport,
            RandomGenerator random,
            LongSupplier wallMillis,
            long nowNanos) {
        this.transport = transport;
        this.random = random;
        this.wallMillis = wallMillis;
        this.monitor = new Monitor(settings, transport, nowNanos);
        this.router = new Router(settings, monitor, openAttempts, random.nextInt(1 << 30));
        this.identities = new Identities(random);
        this.silenceNanos = settings.silenceTimeoutNanos();
        this.hedging = new Hedging(settings.hedgeDelayNanos());
        this.localHedging = new Hedging(settings.hedgeDelayNanos());
    }

    /// Returns the latest topology, or null if no node has returned one yet.
    public @Nullable Topology topology() {
        return monitor.topology();
    }

    public Reachability reachability() {
        return monitor.reachability();
    }

    /// Returns whether calls may be sent to this address.
    public boolean usesAddress(Address address) {
        return monitor.peer(address) != null;
    }

    public boolean isIdle() {
        return calls.isEmpty() && duePipelines.isEmpty();
    }

    /// Starts a call. A call of a pipeline waits at least until [#advancePipelines].
    public void submit(Call call, long nowNanos) {
        if (call.pipeline != null) {
            call.pipeline.add(call);
            duePipelines.add(call.pipeline);
            return;
        }
        calls.add(call);
        call.nextAttemptNanos = nowNanos;
        call.timeoutNanos = call.deadlineNanos - nowNanos;
        advance(call, nowNanos);
    }

    /// Returns whether [#advancePipelines] should be called soon.
    public boolean hasDuePipelines() {
        return !duePipelines.isEmpty();
    }

    /// Lets the pipelines end their finished calls and send the next ones. This is a separate step, so that the calls
    /// and replies that arrive together lead to one batch.
    public void advancePipelines(long nowNanos) {
        if (hasDuePipelines()) {
            List<Sequencer> due = List.copyOf(duePipelines);
            duePipelines.clear();
            due.forEach(pipeline -> pipeline.advance(monitor.topology(), nowNanos, call -> submit(call, nowNanos)));
        }
    }

    /// Runs health checks, retries and timeouts. While there are calls, it should be called about every 10 ms.
    public void tick(long nowNanos) {
        monitor.tick(nowNanos);
        for (Call call : List.copyOf(calls)) {
            advance(call, nowNanos);
        }
        advancePipelines(nowNanos);
        for (Attempt oldest : openAttempts.oldestPerConnection()) {
            long waitedNanos = nowNanos - oldest.waitingSinceNanos;
            if (waitedNanos > silenceNanos && isStuck(oldest, waitedNanos)) {
                oldest.waitingSinceNanos = nowNanos;
                avoidNode(oldest, nowNanos);
                transport.close(
                        oldest.link(), "it has not replied for " + TimeUnit.NANOSECONDS.toMillis(waitedNanos) + " ms");
            }
        }
    }

    /// Returns whether the oldest attempt on a connection has waited so long that the connection should be closed.
    ///
    /// A node can pass health checks while one of its connections is broken, or while it is cut off from the other
    /// nodes. So a call that can fail over waits for only half of its remaining time, and keeps the rest for
    /// another node.
    private boolean isStuck(Attempt oldest, long waitedNanos) {
        Call call = Objects.requireNonNull(oldest.call);
        return call.canFailOver()
                ? waitedNanos > (call.deadlineNanos - oldest.sentNanos) / 2
                        || monitor.isCutOff(oldest.link().address())
                : waitedNanos > call.timeoutNanos;
    }

    /// Takes the next step of a call: ends it at its deadline, sends its next attempt, or hedges a slow read.
    private void advance(Call call, long nowNanos) {
        if (nowNanos - call.deadlineNanos >= 0) {
            abandon(call, "the timeout has passed");
        } else if (call.openAttempts.isEmpty() && nowNanos - call.nextAttemptNanos >= 0) {
            if (!attempt(call, nowNanos) && !call.triedAddresses.isEmpty()) {
                // No further node can be tried. Back off exponentially with jitter, and then try all nodes again.
                long backoffNanos = BACKOFF_NANOS_MIN << Math.min(call.backoffCount++, DOUBLINGS_MAX);
                call.nextAttemptNanos = nowNanos + backoffNanos + random.nextLong(backoffNanos);
                call.triedAddresses.clear();
            }
        } else if (!call.isPinned() && hedgingOf(call).isDue(call, nowNanos) && attempt(call, nowNanos)) {
            hedgingOf(call).recordHedge();
        }
    }

    private Hedging hedgingOf(Call call) {
        return call.isLocalRead ? localHedging : hedging;
    }

    /// Sends the next attempt of a call. Returns false if no attempt can be sent right now.
    private boolean attempt(Call call, long nowNanos) {
        Topology topology = monitor.topology();
        if (topology == null || wouldOverlap(call)) {
            return false;
        }
        if (call.identity == null) {
            call.identity =
                    call.isRead ? Identity.NONE : identities.assign(call.request(), topology, wallMillis.getAsLong());
        }
        call.isReadModeOptional = call.request().readMode().kind() == ReadMode.Kind.LINEARIZABLE
                && !topology.mayReadStale(call.request().command());
        Link link = call.isPinned() ? call.request().watchLink() : router.choose(call, topology, nowNanos);
        if (link == null) {
            return false;
        }
        Attempt attempt = new Attempt(link, Wire.commandsOf(call), call.isPinned(), call, nowNanos);
        call.openAttempts.add(attempt);
        call.triedAddresses.add(link.address());
        call.attempts++;
        call.lastLink = link;
        openAttempts.add(attempt);
        transport.send(attempt);
        return true;
    }

    /// Returns whether an earlier attempt of the same leaderless write is still in flight. If two attempts
    /// overlapped, the later one could become a sibling of a newer value.
    private boolean wouldOverlap(Call call) {
        return call.isRetryOfEarlierCall
                && call.identity().kind() == Identity.Kind.LEADERLESS
                && openAttempts.hasAttemptWith(call.identity());
    }

    /// Handles the replies to an attempt, one for each of its commands.
    public void onReplies(Attempt attempt, List<Reply> replies, long nowNanos) {
        monitor.onReply(attempt, replies.get(0), nowNanos);
        openAttempts.remove(attempt, nowNanos);
        Call call = attempt.call;
        if (call == null || call.isEnded) {
            return;
        }
        call.openAttempts.remove(attempt);
        call.lastLink = attempt.link();
        Wire.Answer answer = Wire.answerOf(call, replies);
        if (answer.reply().type() == Reply.Type.ERROR) {
            handleError(call, attempt, answer, Wire.isAborted(call, replies), nowNanos);
            return;
        }
        if (call.request().isRead() && call.request().connectionId() == Request.ANY_CONNECTION) {
            hedgingOf(call).recordReadLatency(nowNanos - attempt.sentNanos);
            // If a hedged attempt has overtaken the original one, avoid the slower node.
            call.openAttempts.stream()
                    .filter(other -> other.sentNanos - attempt.sentNanos < 0)
                    .forEach(slow -> avoidNode(slow, nowNanos));
        }
        end(call, Outcome.Kind.ANSWERED, answer, "");
    }

    /// Handles an error reply by retrying or ending the call.
    ///
    /// @param isAborted whether the node rejected a command of the transaction before it checked for earlier
    ///     attempts
    private void handleError(Call call, Attempt attempt, Wire.Answer answer, boolean isAborted, long nowNanos) {
        Reply error = answer.reply();
        String code = error.errorCode();
        call.lastError = error;
        call.lastFailure = attempt.link().address() + " replied " + error;
        if (call.request().isTransaction() && attempt.link().isExclusive()) {
            // The node may still be queueing commands.
            transport.close(attempt.link(), "its transaction has failed");
        }
        // The code of an error that a script has raised says nothing about the node.
        boolean scriptHasRun = !call.request().isTransaction() && Errors.isFromScript(error);
        if (!scriptHasRun && isTemporary(call, error)) {
            // TRYAGAIN can mean that a key is locked, which is no reason to avoid the node.
            if (!code.equals("TRYAGAIN")) {
                avoidNode(attempt, nowNanos);
            }
            monitor.refreshTopologySoon(nowNanos);
            call.unknownReplies += code.equals(Errors.UNKNOWN) ? 1 : 0;
            retry(call, code.equals(Errors.UNKNOWN), nowNanos);
        } else if (!scriptHasRun
                && !call.mayHaveRun
                && !call.isBatch
                && call.identity().kind() == Identity.Kind.SEQUENCED
                && call.attempts <= STALE_PROTOCOL_ATTEMPTS_MAX
                && Errors.refusesOnce(error)) {
            // The namespace may have moved to a leaderless protocol. The next attempt gets another kind of id.
            identities.release(call.identity());
            call.identity = null;
            monitor.refreshTopologySoon(nowNanos);
            retry(call, false, nowNanos);
        } else if (!call.isRead && Errors.isUndecided(error)) {
            call.mayHaveRun = true;
            abandon(call, "the node has an internal error");
        } else if (call.mayHaveRun
                && (call.identity().kind() != Identity.Kind.SEQUENCED
                        || isAborted
                        || (!scriptHasRun && Errors.CODES_BEFORE_RETRY_LOOKUP.contains(code)))) {
            // This error says nothing about the earlier attempt, so the outcome stays unknown.
            abandon(call, "an earlier attempt got no reply");
        } else {
            boolean mayKeepChanges = !call.request().isTransaction()
                    && Errors.mayKeepChanges(call.request().command(), error);
            // An error such as WRONGTYPE also shows data, so the session keeps its token.
            end(
                    call,
                    mayKeepChanges ? Outcome.Kind.FAILED : Outcome.Kind.NOT_EXECUTED,
                    new Wire.Answer(error, null, answer.session()),
                    error.toString());
        }
    }

    /// Returns whether a call should be sent again unchanged after this error.
    private static boolean isTemporary(Call call, Reply error) {
        String code = error.errorCode();
        if (call.isBatch && !call.mayHaveRun && code.equals(Errors.DISK_FULL)) {
            // Full disks accept some commands, such as pops. The pipeline finds them by splitting the batch.
            return false;
        }
        // A transaction that may have run must be retried as it is, until a node looks for its stored reply.
        return code.equals(Errors.UNKNOWN)
                || Errors.TEMPORARY_CODES.contains(code)
                || (call.mayHaveRun && Errors.isTemporaryAbort(error));
    }

    /// Makes the router prefer other nodes over the node of this attempt for a short time.
    private void avoidNode(Attempt attempt, long nowNanos) {
        Peer peer = monitor.peer(attempt.link().address());
        if (peer != null) {
            peer.avoidedUntilNanos = nowNanos + AVOID_NANOS;
        }
    }

    /// Handles an attempt whose connection has closed or could not be opened.
    ///
    /// @param wasSent false if the node has certainly not received the attempt
    public void onAttemptLost(Attempt attempt, boolean wasSent, String reason, long nowNanos) {
        monitor.onAttemptLost(attempt, reason, nowNanos);
        openAttempts.remove(attempt, nowNanos);
        Call call = attempt.call;
        if (call != null && !call.isEnded) {
            call.openAttempts.remove(attempt);
            call.lastFailure = attempt.link().address() + ": " + reason;
            retry(call, wasSent, nowNanos);
        }
    }

    private void retry(Call call, boolean mayHaveRun, long nowNanos) {
        call.mayHaveRun |= mayHaveRun && !call.isRead;
        Identity.Kind kind = call.identity().kind();
        if (call.isPinned()) {
            // The watches are lost. Report this like a changed key, so that the transaction runs again. For a read, the
            // null reply would be a value.
            boolean isValue = !call.request().isTransaction()
                    && !call.request().command().name().equals("WATCH");
            end(
                    call,
                    isValue ? Outcome.Kind.NOT_EXECUTED : Outcome.Kind.ANSWERED,
                    new Wire.Answer(Reply.NULL, null, null),
                    "");
        } else if (call.mayHaveRun && kind == Identity.Kind.NONE) {
            abandon(call, "this command cannot be retried safely");
        } else if (kind == Identity.Kind.LEADERLESS && call.unknownReplies >= LEADERLESS_UNKNOWN_MAX) {
            abandon(call, "too few replicas can tell");
        } else {
            advance(call, nowNanos);
        }
    }

    /// Ends a call without a final reply.
    private void abandon(Call call, String reason) {
        call.mayHaveRun |= !call.openAttempts.isEmpty() && !call.isRead;
        for (Attempt attempt : call.openAttempts) {
            if (attempt.link().isExclusive()) {
                transport.close(attempt.link(), reason);
            }
        }
        String lastFailureDetail = !call.openAttempts.isEmpty()
                ? call.openAttempts.get(0).link().address() + " has not replied"
                : call.lastFailure.isEmpty() ? monitor.lastFailure() : call.lastFailure;
        boolean mayRetry = call.mayHaveRun && call.identity().kind() != Identity.Kind.NONE;
        if (!call.mayHaveRun) {
            identities.release(call.identity());
        }
        complete(
                call,
                new Outcome(
                        call.mayHaveRun ? Outcome.Kind.UNKNOWN : Outcome.Kind.NOT_EXECUTED,
                        call.lastError,
                        reason + "; " + lastFailureDetail,
                        call.lastLink,
                        call.attempts,
                        null,
                        null,
                        mayRetry ? call.identity() : null));
    }

    /// Ends a call with a final reply.
    private void end(Call call, Outcome.Kind kind, Wire.Answer answer, String reason) {
        // The application may retry a continued call again. Its id is not reused, so that the node keeps the reply.
        if (!call.isRetryOfEarlierCall) {
            identities.release(call.identity());
        }
        complete(
                call,
                new Outcome(
                        kind,
                        answer.reply(),
                        reason,
                        call.lastLink,
                        call.attempts,
                        answer.trace(),
                        answer.session(),
                        null));
    }

    private void complete(Call call, Outcome outcome) {
        call.isEnded = true;
        calls.remove(call);
        call.completion.accept(outcome);
        if (call.sender != null) {
            duePipelines.add(call.sender);
        }
    }

    /// Ends a call immediately, unless it has already ended.
    public void cancel(Call call, String reason) {
        if (calls.contains(call)) {
            abandon(call, reason);
        }
    }

    /// Ends all calls.
    public void close() {
        String reason = "the client was closed";
        List.copyOf(calls).forEach(call -> abandon(call, reason));
        duePipelines.forEach(pipeline -> pipeline.close(reason));
        duePipelines.clear();
    }
}
