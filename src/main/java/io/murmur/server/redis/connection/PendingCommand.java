package io.murmur.server.redis.connection;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.execution.ProgramResult;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.command.HiddenTarget;
import io.murmur.server.redis.session.ServerStatistics;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.UserUsage;
import io.murmur.server.redis.trace.CommandSampler;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One command of a [Connection], from its arrival until its reply is written. The command's handler receives this
/// object as its [Call]. The reply is kept here until the replies to all earlier commands are written.
///
/// It may also stand for the requests that follow it, as a [Burst]. Used only on the connection's event loop.
final class PendingCommand implements Call {

    private static final Logger LOG = LoggerFactory.getLogger(PendingCommand.class);
    private static final Reply INTERNAL_ERROR =
            Reply.error("internal error, see the log of the node. The command may or may not have been executed");

    private static final Reply TOO_LARGE = new Reply.Failure(
            "TOOLARGE",
            "the values of this command exceed murmur.redis.pipeline.bytes-hard or total-bytes-max;"
                    + " not executed, read fewer at once");

    /// Delays the empty page from [UnreadErrors], because the client will retry its request at once.
    private static final Executor DELAYED_EXECUTOR = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

    /// The estimated memory of a command and its operation in bytes, without the request and the reply.
    private static final int OVERHEAD_BYTES = 500;

    /// Commands that execute other commands.
    private static final List<String> WRAPPER_COMMANDS =
            List.of("EXEC", "EVAL", "EVALSHA", "FCALL", "KV.ONCE", "KV.FENCE", "KV.DELAYS");

    /// Commands whose programs publish no keyspace events themselves.
    private static final Set<String> COPY_COMMANDS = Set.of("COPY", "RENAME", "MOVE", "RESTORE", "RESTORE-ASKING");

    private final Connection connection;
    private Request request;
    private final long arrivedNanos;
    /// The monotonic time at which the current timeout began. [#renewTimeout] moves it forward.
    private long timeoutStartNanos;
    private long deadlineNanos;

    /// The size of all outcomes so far, including those that were refused for lack of memory.
    private long outcomeBytes;

    /// Whether the handler drops outcomes as it goes, so that their sum does not have to fit into memory.
    private boolean dropsOutcomes;

    /// Whether the command would exceed its memory limit even on an idle node.
    private boolean isTooLarge;

    /// Whether the command shares its clock readings with its neighbours, see [RunClock].
    private boolean isInRun;

    /// For a command in a run, the monotonic time at which its reply reached the event loop.
    private long repliedNanos;
    /// The latencies of all operations of this command; null unless the handler has asked for them.
    private @Nullable List<OperationDelays> delays;
    private @Nullable LatencyChain latencyChain;
    private RespVersion protocol = RespVersion.RESP2;
    /// Whether the client has switched off the reply with `CLIENT REPLY`.
    private boolean isSilent;
    /// Whether the command itself has no ordinary reply, like `SUBSCRIBE`.
    private boolean hasNoReply;
    private boolean closesConnection;
    private final int database;
    private long heldBytes;
    private long oversizedBytes;
    /// The resource usage of the user, including this command; null if the user has no limits.
    private @Nullable UserUsage usage;
    /// The keys of the command's first and last write; null until it has submitted a write.
    private @Nullable Key firstWrittenKey;
    private @Nullable Key lastWrittenKey;
    private @Nullable Reply reply;

    /// Null unless further requests have joined this one. Then it has all replies.
    private @Nullable Burst burst;
    private @Nullable CommandFacts facts;
    private String shownName = CommandRegistry.UNKNOWN;
    private LargeArguments.@Nullable Reservation reservation;
    private @Nullable TrackedRead trackedRead;
    private WriteWindow.@Nullable Ticket ticket;

    PendingCommand(Connection connection, Request request, long timeoutStartNanos, long deadlineNanos) {
        this.connection = connection;
        this.request = request;
        this.database = connection.session().database();
        this.arrivedNanos = timeoutStartNanos;
        this.timeoutStartNanos = timeoutStartNanos;
        this.deadlineNanos = deadlineNanos;
        this.heldBytes = heldBytesOf(request);
        this.usage = connection.session().usage();
        if (usage != null) {
            usage.beginCommand(heldBytes);
        }
    }

    /// Returns the memory that is counted for a request until it has its reply.
    static long heldBytesOf(Request request) {
        return OVERHEAD_BYTES + request.weight();
    }

    /// Adds the next request to this command, which must not have started. Returns false if its burst is full.
    boolean addToBurst(Request next) {
        if (burst == null) {
            burst = new Burst(request);
        }
        boolean hasSpace = burst.hasSpaceFor(next);
        if (hasSpace) {
            burst.add(next);
            connection.adjustHeldBytes(this, heldBytesOf(next));
        }
        return hasSpace;
    }

    /// Moves on to the next reply of a burst, after [#reply] was written. Returns false if that was the last one.
    boolean continueBurst() {
        if (burst == null || burst.isAtLastReply()) {
            return false;
        }
        connection.adjustHeldBytes(this, -burst.removeNextReply());
        return true;
    }

    /// Fixes the protocol version of the reply, and whether it is suppressed. `HELLO` and `CLIENT REPLY` change these
    /// settings for later commands, but must not affect earlier commands whose replies are still unwritten.
    void setReplyFormat(RespVersion version, boolean suppressReply) {
        protocol = version;
        isSilent = suppressReply;
    }

    /// Holds the memory reservation for large arguments until the reply is written.
    void holdReservation(LargeArguments.@Nullable Reservation newReservation) {
        reservation = newReservation;
    }

    /// Holds a place in a [WriteWindow] until the command has its reply.
    void holdTicket(WriteWindow.Ticket newTicket) {
        ticket = newTicket;
    }

    private void releaseTicket() {
        if (ticket != null) {
            ticket.leave();
            ticket = null;
        }
    }

    /// Records that the command has waited from its arrival until now. That time does not count against its timeout.
    void endWait(long nowNanos) {
        recordLatency(arrivedNanos, nowNanos, List.of());
        deadlineNanos += nowNanos - arrivedNanos;
    }

    void setTrackedRead(@Nullable TrackedRead read) {
        trackedRead = read;
    }

    /// Ends the tracked read, if there is one. Called when the reply has been written or never will be.
    void endTracking() {
        if (trackedRead != null) {
            trackedRead.end();
        }
    }

    void setCommandInfo(@Nullable CommandFacts known, String name) {
        facts = known;
        shownName = name;
    }

    /// Returns whether the command may block for as long as its client wants. Such a command never counts as slow.
    boolean isBlocking() {
        return facts != null && facts.flags().contains("blocking");
    }

    /// Adds this command to the sampler. Blocking commands are left out, because their duration is the client's
    /// choice.
    void addTo(CommandSampler sampler, Request answered, Reply itsReply, LatencyBreakdown latency, int weight) {
        if (facts != null && !isBlocking()) {
            sampler.add(facts, answered, database, itsReply instanceof Reply.Failure, latency, weight);
        }
    }

    boolean isOneOf(Set<String> names) {
        return facts != null && names.contains(facts.name());
    }

    boolean isScript() {
        return facts != null && facts.group().equals("scripting");
    }

    boolean publishes() {
        return CommandRegistry.isPublish(facts);
    }

    /// Returns whether the command may publish a message or cause a keyspace event. Returns false for a blocking
    /// command, which need not end within the command timeout.
    boolean mayCausePushes() {
        return publishes() || isWriteOfKeys();
    }

    /// Returns whether the command may change keys that it names, and does not block.
    boolean isWriteOfKeys() {
        return facts != null
                && !isBlocking()
                && (WRAPPER_COMMANDS.contains(facts.name())
                        || (facts.flags().contains("write") && facts.keys().hasKeys()));
    }

    void releaseReservation() {
        releaseUserUsage();
        if (reservation != null) {
            reservation.release();
        }
    }

    private void releaseUserUsage() {
        if (usage != null) {
            usage.endCommand(heldBytes);
            usage = null;
        }
    }

    /// Releases the command's resources after the client has disconnected. The memory reservation is held for one
    /// more command timeout, because the command may still be in flight.
    void releaseReservationLater() {
        releaseTicket();
        releaseUserUsage();
        if (reservation != null) {
            connection.runAfterTimeout(reservation::release);
        }
    }

    /// Runs one step of the command. An exception becomes the command's error reply, and does not affect other
    /// commands.
    void run(Runnable step) {
        try {
            step.run();
        } catch (CommandError error) {
            answerWithError(error.reply());
        } catch (MalformedBytes malformed) {
            answerWithError(Reply.error(String.valueOf(malformed.getMessage())));
        } catch (RejectedExecutionException overloaded) {
            answerWithError(new Reply.Failure("OVERLOADED", String.valueOf(overloaded.getMessage())));
        } catch (RuntimeException error) {
            LOG.error("Could not execute the command {}", request.text(0), error);
            answerWithError(INTERNAL_ERROR);
        }
    }

    private void answerWithError(Reply error) {
        if (burst == null) {
            if (reply == null) {
                answer(error);
            }
            return;
        }
        for (int position = 0; position < burst.requests().size(); position++) {
            if (!burst.isAnswered(position)) {
                answerAt(position, List.of(error));
            }
        }
    }

    @Override
    public List<Request> requests() {
        return burst == null ? List.of(request) : burst.requests();
    }

    @Override
    public void answerAt(int position, List<Reply> replies) {
        if (burst == null) {
            answer(replies.getFirst());
            return;
        }
        long addedBytes = 0;
        int failures = 0;
        for (int i = 0; i < replies.size(); i++) {
            addedBytes += burst.answer(position + i, replies.get(i));
            failures += countIfError(replies.get(i)) ? 1 : 0;
            connection.recordLatency(this, burst.requests().get(position + i), replies.get(i));
        }
        latencyChain = null;
        connection.adjustHeldBytes(this, addedBytes);
        recordExecutions(replyNanos() - arrivedNanos, replies.size(), failures);
    }

    private void recordExecutions(long nanos, int count, int failures) {
        connection.statistics().byCommand().recordExecutions(shownName, nanos, count, failures);
        connection.recordForMove(this, nanos, count);
    }

    @Override
    public Request request() {
        return request;
    }

    @Override
    public Session session() {
        return connection.session();
    }

    @Override
    public void answer(Reply handlerReply) {
        if (connection.restartsAfterMove(this, handlerReply)) {
            return;
        }
        // The handler knows only that an operation was refused. A retry would be refused again.
        Reply newReply =
                isTooLarge && handlerReply.equals(FailureReplies.of(Failure.OVERLOADED)) ? TOO_LARGE : handlerReply;
        Reply emptyPage = UnreadErrors.emptyPageFor(newReply, request, session());
        if (emptyPage == null) {
            answerNow(newReply);
        } else {
            await(CompletableFuture.runAsync(() -> {}, DELAYED_EXECUTOR), _ -> answerNow(emptyPage));
        }
    }

    private void answerNow(Reply newReply) {
        if (reply != null) {
            throw new IllegalStateException("the command " + request.text(0) + " was answered twice");
        }
        reply = newReply;
        releaseTicket();
        // The reply takes the place of the outcomes that are already counted, so only its excess is added.
        connection.adjustHeldBytes(this, Math.max(0, Replies.estimateBytes(newReply) - heldBytes));
        recordStatistics(newReply);
        if (firstWrittenKey != null && lastWrittenKey != null && !(newReply instanceof Reply.Failure)) {
            connection.keyEvents().onAnswered(request, newReply, firstWrittenKey, lastWrittenKey);
        }
    }

    private boolean countIfError(Reply newReply) {
        if (newReply instanceof Reply.Failure failure) {
            connection.statistics().errors().increment();
            connection.statistics().byError().count(failure.code());
        }
        return newReply instanceof Reply.Failure;
    }

    private void recordStatistics(Reply newReply) {
        ServerStatistics statistics = connection.statistics();
        boolean hasFailed = countIfError(newReply);
        if (shownName.equals(CommandRegistry.UNKNOWN)) {
            return;
        }
        // In a transaction, a rejected command may get the reply QUEUED, and its error is reported at EXEC.
        if (facts == null && (hasFailed || newReply.equals(Replies.QUEUED))) {
            statistics.byCommand().rejected(shownName);
        } else {
            // The time that a command was blocked is the client's choice, so it does not count as latency.
            long nanos = session().unblock() ? 0 : replyNanos() - arrivedNanos;
            recordExecutions(nanos, 1, hasFailed ? 1 : 0);
        }
    }

    /// Publishes the keyspace events for one write of this command. May be called from any thread.
    void publishKeyEvents(ClientOperation.Put put, Outcome.Written outcome) {
        connection.keyEvents().onWritten(request, put, outcome);
    }

    /// Publishes the keyspace events and messages of a program. May be called from any thread.
    void publishNotices(Outcome.Executed outcome) {
        connection.keyEvents().publish(ProgramResult.noticesOf(outcome.result()));
    }

    @Override
    public void answerAndClose(Reply newReply) {
        closesConnection = true;
        answer(newReply);
    }

    @Override
    public void answerByPushes() {
        hasNoReply = true;
        answer(Replies.OK);
    }

    @Override
    public void restartAs(Request retryCommand) {
        request = retryCommand;
    }

    @Override
    public void useTarget(HiddenTarget target) {
        connection.useTarget(target);
    }

    @Override
    public void closeWithoutReply() {
        hasNoReply = true;
        answerAndClose(Replies.OK);
        connection.logHttpClient(request);
    }

    @Override
    public void submit(ClientOperation operation, Consumer<Outcome> onDone) {
        admit(operation, false, onDone);
    }

    @Override
    public void submitStep(ClientOperation.OfKey operation, Consumer<Outcome> onDone) {
        admit(operation, true, onDone);
    }

    private void admit(ClientOperation operation, boolean isStep, Consumer<Outcome> onDone) {
        if (operation instanceof ClientOperation.OfKey write
                && (write instanceof ClientOperation.Put || (write.isWrite() && isOneOf(COPY_COMMANDS)))) {
            firstWrittenKey = firstWrittenKey == null ? write.key() : firstWrittenKey;
            lastWrittenKey = write.key();
        }
        connection.admit(this, operation, isStep, onDone);
    }

    @Override
    public <T extends @Nullable Object> void await(CompletionStage<T> work, Consumer<T> onDone) {
        var _ = work.whenComplete((result, failure) -> resume(() -> {
            throwIfFailed(failure);
            onDone.accept(result);
        }));
    }

    @Override
    public void resume(Runnable step) {
        connection.runOnEventLoop(() -> runResumed(step));
    }

    private void runResumed(Runnable step) {
        boolean wasAnswered = reply != null;
        if (isInRun) {
            repliedNanos = connection.clock().nextNanos();
        } else {
            connection.clock().endRun();
        }
        run(step);
        // The step may have changed the protocol, as `HELLO` does after a login.
        protocol = session().protocol();
        if (!wasAnswered) {
            connection.recordLatency(this);
        }
    }

    @Override
    public long joinRun() {
        isInRun = true;
        repliedNanos = arrivedNanos;
        // The first command measures its own handling, so that a command without a pipeline has an exact breakdown.
        return connection.clock().isFirstOfRun() ? connection.clock().refresh() : arrivedNanos;
    }

    boolean isInRun() {
        return isInRun;
    }

    /// Returns the monotonic time, for a command that is about to get its reply.
    private long replyNanos() {
        return isInRun ? repliedNanos : System.nanoTime();
    }

    @Override
    public boolean needsLatency() {
        return delays != null || connection.needsLatency(timeoutStartNanos, replyNanos());
    }

    private static void throwIfFailed(@Nullable Throwable failure) {
        if (failure != null) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            throw cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
        }
    }

    @Override
    public void setRetainedBytes(long bytes) {
        dropsOutcomes = true;
        connection.adjustHeldBytes(this, heldBytesOf(request) + bytes - heldBytes);
    }

    /// Restarts the timeout once half of it has passed. That also drops the latencies recorded so far, because they
    /// would grow with every step of a long command.
    @Override
    public boolean renewTimeout() {
        long now = System.nanoTime();
        if (deadlineNanos - now < (deadlineNanos - timeoutStartNanos) / 2) {
            deadlineNanos += now - timeoutStartNanos;
            timeoutStartNanos = now;
            latencyChain = null;
        }
        return connection.isOpen();
    }

    @Override
    public void enableLatencyRecording() {
        delays = new ArrayList<>();
    }

    boolean wantsDetail() {
        return delays != null;
    }

    @Override
    public List<OperationDelays> delays() {
        return delays == null ? List.of() : delays;
    }

    /// Records the latency of an operation whose outcome is about to be delivered.
    void recordOperationLatency(PendingOperation operation, List<Span> pathBackward, long nowNanos) {
        LatencyChain lastLink =
                new LatencyChain(operation.previousLatencies(), operation.trace(), pathBackward, nowNanos);
        latencyChain = lastLink;
        if (delays != null) {
            delays.add(new OperationDelays(operation.operation(), lastLink.ownBreakdown()));
        }
    }

    @Override
    public void recordLatency(long readNanos, long dispatchedNanos, List<Span> path) {
        long now = System.nanoTime();
        NodeId self = connection.self();
        List<Span> reversedSpans = new ArrayList<>(path.size() + 3);
        long pathNanos = 0;
        for (Span span : path) {
            pathNanos += span.nanos();
        }
        // The DOOR stages are time spent in this server: DOOR_RETURN after the reply arrived, DOOR_LINE while the
        // request waited for earlier commands, and DOOR for the rest before it was sent.
        Span.addIfNotEmpty(reversedSpans, Stage.DOOR_RETURN, self, now - dispatchedNanos - pathNanos);
        reversedSpans.addAll(path.reversed());
        // Drop requests that overlapped with this one. They ended earlier, so they are not on the critical path.
        while (latencyChain != null && latencyChain.endNanos() - dispatchedNanos > 0) {
            latencyChain = latencyChain.previous();
        }
        long localNanos = Math.max(0, dispatchedNanos - untilNanos());
        long queuedNanos = Math.min(localNanos, dispatchedNanos - readNanos);
        Span.addIfNotEmpty(reversedSpans, Stage.DOOR_LINE, self, queuedNanos);
        Span.addIfNotEmpty(reversedSpans, Stage.DOOR, self, localNanos - queuedNanos);
        LatencyChain lastLink = new LatencyChain(latencyChain, null, reversedSpans, now);
        latencyChain = lastLink;
        if (delays != null) {
            delays.add(new OperationDelays(null, lastLink.ownBreakdown()));
        }
    }

    /// Returns the latencies of the finished operations, or null if none has finished.
    @Nullable
    LatencyChain latencyChain() {
        return latencyChain;
    }

    /// Returns the monotonic time at which the last outcome was delivered. Before the first outcome, returns the time
    /// at which the command was received.
    long untilNanos() {
        LatencyChain lastLink = latencyChain;
        return lastLink == null ? timeoutStartNanos : lastLink.endNanos();
    }

    /// Returns the time from the command's arrival to its last outcome.
    long elapsedNanos() {
        return untilNanos() - timeoutStartNanos;
    }

    /// Returns the reply that is written next, or null if it is not ready.
    @Nullable
    Reply reply() {
        return burst == null ? reply : burst.nextReply();
    }

    boolean hasAllReplies() {
        return burst == null ? reply != null : burst.hasAllReplies();
    }

    RespVersion protocol() {
        return protocol;
    }

    boolean isSilent() {
        return isSilent || hasNoReply;
    }

    boolean closesConnection() {
        return closesConnection;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    /// Returns the memory that this command holds: its request, the outcomes of its operations, and its reply.
    long heldBytes() {
        return heldBytes;
    }

    /// Returns whether this command may hold another outcome. The first outcome that exceeds `bytesMax` by itself does
    /// not count, because its key could otherwise never be read.
    boolean admitOutcome(long bytes, long bytesMax) {
        if (oversizedBytes == 0 && OVERHEAD_BYTES + request.weight() + bytes > bytesMax) {
            oversizedBytes = bytes;
        }
        outcomeBytes += bytes;
        isTooLarge |= !dropsOutcomes && OVERHEAD_BYTES + request.weight() + outcomeBytes - oversizedBytes > bytesMax;
        return heldBytes + bytes - oversizedBytes <= bytesMax;
    }

    void markTooLarge() {
        isTooLarge = true;
    }

    void addHeldBytes(long bytes) {
        heldBytes += bytes;
        if (usage != null) {
            usage.addBytes(bytes);
        }
    }
}
