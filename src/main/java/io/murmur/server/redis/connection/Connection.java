package io.murmur.server.redis.connection;

import io.murmur.leaderless.execution.QueryResult;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ExtendedTime;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.trace.Span;
import io.murmur.messaging.monitor.MonitorReader;
import io.murmur.messaging.monitor.Monitors;
import io.murmur.messaging.pubsub.Loop;
import io.murmur.messaging.pubsub.Subscriber;
import io.murmur.messaging.tracking.LeaderlessChanges;
import io.murmur.messaging.tracking.Reader;
import io.murmur.resp.Decoded;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.causal.CausalSession;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.HiddenTarget;
import io.murmur.server.redis.move.MoveCommands;
import io.murmur.server.redis.pubsub.KeyEvents;
import io.murmur.server.redis.session.ReplyMode;
import io.murmur.server.redis.session.ServerStatistics;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One client connection. It decodes commands, passes each one to its handler, and writes the replies in the order of
/// the commands. [ConnectionHandler] passes it the events of the socket. It runs on one event loop at a time.
///
/// Start reading at [#advance], which drives all work. [#startCommand] looks up a command in the [CommandRegistry] and
/// calls its handler. The handler replies through a [PendingCommand], possibly much later, and [#writeReplies] sends
/// the reply.
///
/// The connection applies backpressure. It stops reading from the socket while the client does not read its replies,
/// or while the pending commands exceed their limit in number or memory. The client's TCP window then fills up.
final class Connection implements Subscriber.Outlet {

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /// The maximum memory of the `PUBLISH` commands that one connection may have in flight.
    private static final int PUBLISHING_BYTES_MAX = 128 << 10;

    /// The size above which a request ends a run, because requests of that size take noticeable time to decode.
    private static final int RUN_REQUEST_BYTES_MAX = 4 << 10;

    /// How often waiting writes check whether eviction has caught up.
    private static final int ROOM_POLL_MILLIS = 1;

    /// The life cycle of a connection. It moves through these phases in order, and may skip any of them.
    private enum Phase {
        /// Commands are read and executed.
        OPEN,
        /// No more commands are read, but pending commands still get their replies. This phase begins when the server
        /// stops, when the client sends `QUIT` or invalid RESP, or when the client has closed its side and all
        /// its input is read.
        DRAINING,
        /// The last reply is written. The channel closes once that reply is flushed.
        CLOSING,
        /// The channel is closed. The outcomes of operations that are still in flight are dropped.
        CLOSED
    }

    private final ConnectionDependencies dependencies;
    private CommandRegistry registry;
    private final ConnectionLimits limits;
    private final Monitors monitors;
    private final Session session;
    private final ChannelHandlerContext context;
    private final ConnectionLoop loop;
    private final InputBuffer input;
    private final ReplyWriter writer;
    private final PushWriter pushes;
    private final MemoryBudget.Share budgetShare;
    private final Completions completions;
    private final Continuations continuations;
    private final RunClock clock;
    private final KeyOrder<PendingOperation> keyOrder;
    private final ReadOrder readOrder = new ReadOrder(Safeguards.ALL);
    /// The commands whose replies have not been written yet, oldest first.
    private final ArrayDeque<PendingCommand> commands = new ArrayDeque<>();
    /// The number of requests in `commands`. A [Burst] has several.
    private int unansweredCount;

    /// The newest command and its entry, while it waits for further requests to join its [Burst]; otherwise null.
    private @Nullable OpenBurst openBurst;

    private record OpenBurst(PendingCommand command, CommandRegistry.Entry entry) {}

    /// The command that must finish before the next command is read; null if there is none.
    private @Nullable PendingCommand barrier;
    /// The operation that [#admit] is submitting at the moment. If it starts before that method returns, it did not
    /// have to wait.
    private @Nullable PendingOperation operationBeingAdmitted;
    /// The step whose outcome is being delivered. It still holds its key.
    private @Nullable PendingOperation endingStep;

    /// Null until the connection has met a move of keys.
    private @Nullable MoveHold move;

    /// Null unless this is a connection of a mover.
    private @Nullable HiddenTarget target;

    private Phase phase = Phase.OPEN;
    private boolean clientHasClosed;

    /// Whether the newest command waits in a [WriteWindow]. No further command is read until it has started.
    private boolean isWaitingForRoom;
    /// Whether any leaderless operation was admitted. Until then `completions` and `keyOrder` are empty, and looking at
    /// them would only cost CPU cache misses.
    private boolean hasHadOperations;
    private boolean isAdvancing;
    private boolean isAutoReadOn = true;

    /// Whether the connection is on its way to another event loop. A read that starts meanwhile would keep it on the
    /// old one.
    private boolean isMoving;

    /// Whether the channel is closed, while the session is still open.
    private boolean isChannelClosed;
    /// The memory of all pending commands, including their outcomes and replies.
    private long heldBytes;
    /// The expected memory of the next outcome: the largest recent outcome, decaying slowly.
    private long expectedOutcomeBytes;

    Connection(
            ConnectionDependencies dependencies,
            CommandRegistry registry,
            Session session,
            ChannelHandlerContext context) {
        this.dependencies = dependencies;
        this.registry = registry;
        this.limits = dependencies.limits();
        this.monitors = dependencies.monitors();
        this.session = session;
        this.context = context;
        this.loop = new ConnectionLoop(context.channel());
        this.input = new InputBuffer(
                limits, () -> !session.hasLoggedIn(), dependencies.largeArguments(), loop, this::advance);
        this.writer = new ReplyWriter(context, dependencies.statistics().bytesOut(), this::onOutputSent);
        this.pushes = new PushWriter(session, writer);
        this.budgetShare = dependencies.budget().newShare(this::closeAsLargest);
        this.completions = new Completions(loop, this::advance, budgetShare);
        this.continuations = new Continuations(loop, this::afterContinuations);
        this.clock = new RunClock(System::nanoTime, dependencies.wallClock());
        this.keyOrder = new KeyOrder<>(limits.operationsInFlightMax(), this::mayStart, this::start);
    }

    Session session() {
        return session;
    }

    InputBuffer input() {
        return input;
    }

    RunClock clock() {
        return clock;
    }

    ReplyWriter writer() {
        return writer;
    }

    @Override
    public Loop loop() {
        return Loop.of(context.channel().eventLoop());
    }

    @Override
    public void writePushes() {
        advance();
    }

    /// Called when the socket has accepted output that had to wait.
    private void onOutputSent() {
        reportMemory();
        pushes.onOutputSent();
    }

    /// Does all work that is possible now: processes finished operations, reads and starts commands, and writes
    /// replies. Every event of the connection leads to a call of this method.
    void advance() {
        if (hasHadOperations) {
            completions.beginDraining();
        }
        // A handler may call this method again. The loop of the outer call then picks up the new work.
        if (isAdvancing || phase == Phase.CLOSED) {
            return;
        }
        isAdvancing = true;
        do {
            if (hasHadOperations) {
                processOutcomes();
            }
            readRequests();
            writeReplies();
            if (hasHadOperations) {
                keyOrder.startReady();
            }
        } while ((mayReadRequests() && hasRequests()) || mayWriteReplies());
        isAdvancing = false;
        updateAutoRead();
        if (isChannelClosed && phase == Phase.CLOSING) {
            end();
        }
    }

    private void processOutcomes() {
        PendingOperation operation = completions.poll();
        while (operation != null) {
            finish(operation);
            operation = completions.poll();
        }
    }

    private void finish(PendingOperation operation) {
        ReadOrder.Read read = operation.read();
        WriteRun run = operation.run();
        if (run != null) {
            finishRun(operation, run);
            return;
        } else if (read == null) {
            deliver(operation, operation.outcome());
            return;
        }
        // The outcome takes memory while it waits for earlier reads.
        long weight = OutcomeWeight.of(operation.outcome());
        adjustHeldBytes(operation.command(), weight);
        readOrder.finish(read, operation.outcome(), outcome -> {
            adjustHeldBytes(operation.command(), -weight);
            deliver(operation, outcome);
        });
    }

    private void finishRun(PendingOperation combined, WriteRun run) {
        if (WriteRun.isRefusal(combined.outcome())) {
            run.writes().forEach(PendingOperation::excludeFromRuns);
            run.writes().reversed().forEach(keyOrder.waitingFor(combined)::addFirst);
            keyOrder.onFinished(combined);
            return;
        }
        deliver(combined, combined.outcome());
        long now = System.nanoTime();
        for (PendingOperation write : run.writes().subList(1, run.writes().size())) {
            write.copyTraceOf(combined);
            recordDelivery(write, now);
            recordLatency(write.command());
        }
    }

    private void recordDelivery(PendingOperation operation, long nowNanos) {
        List<Span> path = operation.pathBackward(dependencies.self(), nowNanos);
        operation.command().recordOperationLatency(operation, path, nowNanos);
        dependencies.operations().recordDelivery(operation.operation(), path);
    }

    /// Passes the outcome of a leaderless operation to its command, and updates the statistics.
    ///
    /// An outcome that exceeds the memory limits is replaced by `OVERLOADED`. The outcomes of one command must stay
    /// within the connection's hard limit, except for one key that exceeds it alone. All commands together may
    /// exceed that limit only if the shared budget has capacity.
    private void deliver(PendingOperation operation, Outcome outcome) {
        if (!operation.isStep()) {
            keyOrder.onFinished(operation);
        }
        long weight = OutcomeWeight.of(outcome);
        // Rises at once to a larger outcome, and decays by a sixteenth with each smaller one.
        expectedOutcomeBytes = Math.max(weight, expectedOutcomeBytes - expectedOutcomeBytes / 16);
        // The errors say "not executed", so they never replace the outcome of a write.
        boolean hasWritten = outcome.writtenContext() != null;
        boolean fitsInMemory = hasWritten
                || operation.outcomeBytes() == 0
                || (operation.command().admitOutcome(operation.outcomeBytes(), limits.memoryBytesHard())
                        && (heldBytes + weight <= limits.memoryBytesHard()
                                || dependencies.budget().hasCapacityFor(weight)));
        if (!hasWritten
                && Completions.COPIES * operation.outcomeBytes()
                        > dependencies.budget().bytesMax()) {
            operation.command().markTooLarge();
        }
        adjustHeldBytes(operation.command(), fitsInMemory ? weight : 0);
        dependencies.writtenEvents().recordWrite(session.writes(), operation.operation(), outcome);
        CausalSession causal = session.causalSession();
        if (causal != null) {
            causal.observe(operation.operation(), outcome);
        }
        StoredObject object = outcome.object();
        if (operation.operation() instanceof ClientOperation.OfKey get && object != null) {

            dependencies.lookups().recordRead(operation.command().request(), get.key(), object);
            LeaderlessChanges.onObjectRead(get.key(), object, dependencies.tracking());
        } else if (operation.operation() instanceof ClientOperation.Query query
                && outcome instanceof Outcome.Executed executed) {
            QueryResult result = QueryResult.headerOf(executed.result());
            dependencies.lookups().recordQuery(operation.command().request(), query.keys(), result.hits());
            query.keys()
                    .forEach(
                            key -> LeaderlessChanges.expireAt(key, result.validUntilMillis(), dependencies.tracking()));
        }
        Outcome delivered = fitsInMemory ? outcome : new Outcome.Failed(Failure.OVERLOADED);
        recordDelivery(operation, System.nanoTime());
        boolean wasAnswered = operation.command().reply() != null;
        endingStep = operation.isStep() ? operation : null;
        operation.command().run(() -> operation.deliver(delivered));
        endingStep = null;
        if (operation.isStep()) {
            keyOrder.onFinished(operation);
        }
        if (!wasAnswered) {
            recordLatency(operation.command());
        }
        reportMemory();
    }

    private boolean mayReadRequests() {
        return phase == Phase.OPEN
                && unansweredCount < limits.unansweredMax()
                && heldBytes < limits.memoryBytesSoft()
                && writer.mayWrite();
    }

    private boolean hasRequests() {
        return !isWaitingForRoom
                && (move == null || !move.isWaiting())
                && (barrier == null || barrier.reply() != null)
                && input.hasNext(commands.isEmpty());
    }

    /// Returns whether the slow log or the sampler may want the breakdown of a command with these times.
    boolean needsLatency(long startNanos, long endNanos) {
        return dependencies.slowLog().isSlow(endNanos - startNanos)
                || dependencies.sampler().isSampling(endNanos);
    }

    /// Reports the latency of a command to the slow log and the sampler. Does nothing if the command has no reply
    /// yet.
    void recordLatency(PendingCommand command) {
        Reply reply = command.reply();
        if (reply != null) {
            recordLatency(command, command.request(), reply);
        }
    }

    /// Reports the latency of one request of a command, if its breakdown was recorded.
    void recordLatency(PendingCommand command, Request request, Reply reply) {
        LatencyChain chain = command.latencyChain();
        if (chain == null) {
            return;
        }
        if (dependencies.slowLog().isSlow(command.elapsedNanos()) && !command.isBlocking()) {
            dependencies.slowLog().add(request, session, chain::totalBreakdown);
        }
        // The weight is the number of commands that this sample stands for, or 0 if the command is not sampled.
        int weight = dependencies.sampler().drawSampleWeight(chain.endNanos());
        if (weight > 0) {
            command.addTo(dependencies.sampler(), request, reply, chain.totalBreakdown(), weight);
        }
    }

    private void readRequests() {
        while (mayReadRequests() && hasRequests()) {
            switch (input.next()) {
                // More bytes are needed, or the input buffer is reserving memory for a large argument.
                case Decoded.Incomplete _, Decoded.Announced _ -> {}
                case Decoded.Complete(var request) -> startCommand(request);
                case Decoded.Skipped(var refusal) -> refuse(refusal);
                case Decoded.ProtocolError(var message) -> {
                    dependencies.statistics().protocolErrors().increment();
                    // The placeholder command makes the error follow the replies to earlier commands.
                    newCommand(Request.of("garbage")).answerAndClose(Reply.error("Protocol error: " + message));
                    phase = Phase.DRAINING;
                }
            }
        }
        startBurst();
        clock.endRun();
        reportMemory();
    }

    /// Starts one command: finds its handler and calls it. A command that must wait for earlier commands is put back
    /// into the input buffer instead.
    private void startCommand(Request request) {
        if (target != null && !dependencies.moves().isOpen(target.run())) {
            refuse(MoveCommands.ENDED);
            return;
        } else if (target == null && (move != null || dependencies.moves().hasHadMove()) && !move().admit(request)) {
            return;
        }
        CommandRegistry.Entry registered = registry.entryOf(request, session);
        if (joinsBurst(request, registered)) {
            return;
        }
        startBurst();
        CommandRegistry.Entry ordinary = session.transaction() == null ? registered : registered.asQueued();
        if (ordinary.waitsForEarlier() && !commands.isEmpty() && !continuesPublishing(ordinary)) {
            input.postpone(request);
            return;
        }
        CommandRegistry.Entry entry =
                monitors.isActive() ? MonitoredCommand.wrap(ordinary, request, session, registry, monitors) : ordinary;
        dependencies.statistics().commands().increment();
        PendingCommand command = newCommand(request);
        session.recordCommand(entry.shownName(), clock.wallMillis());
        command.holdReservation(input.takeReservation());
        command.setCommandInfo(entry.facts(), entry.shownName());
        command.setTrackedRead(TrackedRead.begin(session, entry.facts(), request));
        pushes.beforeCommand(command);
        barrier = entry.waitsForEarlier() && !command.publishes() ? command : null;
        // `CLIENT REPLY SKIP` sets SKIP_NEXT. That becomes SKIP_THIS for one command, and then ON again.
        if (session.replyMode() == ReplyMode.SKIP_NEXT) {
            session.setReplyMode(ReplyMode.SKIP_THIS);
        }
        LimitedWrite write = limitedWriteOf(entry, request);
        if (write == null && entry.handler().takesBursts() && !input.isEmpty() && mayBeInBurst(request)) {
            openBurst = new OpenBurst(command, entry);
        } else {
            callHandler(command, entry.handler(), write);
        }
    }

    private @Nullable LimitedWrite limitedWriteOf(CommandRegistry.Entry entry, Request request) {
        return target == null ? dependencies.writeGate().examine(entry.facts(), request, session, registry) : null;
    }

    MoveHold move() {
        if (move == null) {
            move = new MoveHold(this, loop, dependencies, commands);
        }
        return move;
    }

    boolean restartsAfterMove(PendingCommand command, Reply reply) {
        return move != null && move.restarts(command, reply);
    }

    void recordForMove(PendingCommand command, long nanos, int count) {
        if (move != null && target == null) {
            move.onAnswered(command, nanos, count);
        }
    }

    void handleAgain(PendingCommand command) {
        registry.uncheckedEntryOf(command.request(), session).handler().handle(command);
    }

    void useTarget(HiddenTarget hidden) {
        target = hidden;
        registry = hidden.registry();
    }

    /// Returns whether neither the request nor the session needs any bookkeeping for single commands.
    private boolean mayBeInBurst(Request request) {
        return request.weight() <= RUN_REQUEST_BYTES_MAX
                && session.reader() == null
                && session.subscriber() == null
                && session.usage() == null
                && session.replyMode() == ReplyMode.ON;
    }

    @SuppressWarnings("ReferenceEquality") // The router reuses the entry of a command and group.
    private boolean joinsBurst(Request request, CommandRegistry.Entry entry) {
        boolean joins = openBurst != null
                && entry == openBurst.entry()
                && request.weight() <= RUN_REQUEST_BYTES_MAX
                && limitedWriteOf(entry, request) == null
                && openBurst.command().addToBurst(request);
        unansweredCount += joins ? 1 : 0;
        return joins;
    }

    /// Starts the command that has waited for further requests, if there is one.
    private void startBurst() {
        OpenBurst burst = openBurst;
        if (burst != null) {
            openBurst = null;
            dependencies.statistics().commands().add(burst.command().requests().size() - 1);
            callHandler(burst.command(), burst.entry().handler(), null);
        }
    }

    private void callHandler(PendingCommand command, CommandHandler handler, @Nullable LimitedWrite write) {
        if (write == null) {
            command.run(() -> handler.handle(command));
        } else {
            startWithinLimit(command, handler, write);
        }
        if (!command.isInRun() || command.request().weight() > RUN_REQUEST_BYTES_MAX) {
            clock.endRun();
        }
        // Set after the handler has run, because `HELLO` and `CLIENT REPLY` also apply to their own reply.
        command.setReplyFormat(session.protocol(), session.replyMode() != ReplyMode.ON);
        if (session.replyMode() == ReplyMode.SKIP_THIS) {
            session.setReplyMode(ReplyMode.ON);
        }
        if (command.closesConnection()) {
            phase = Phase.DRAINING;
        }
    }

    /// Starts a command that may add data under a size limit, now or when its [WriteWindow] admits it.
    private void startWithinLimit(PendingCommand command, CommandHandler handler, LimitedWrite write) {
        WriteWindow.Ticket ticket = write.newTicket();
        command.holdTicket(ticket);
        if (ticket.tryEnter()) {
            startUnlessRefused(command, handler, write.refusal());
            return;
        }
        isWaitingForRoom = true;
        ticket.await(
                poll -> {
                    var _ = loop.schedule(poll, ROOM_POLL_MILLIS);
                },
                isAdmitted -> command.resume(() -> {
                    isWaitingForRoom = false;
                    if (phase != Phase.CLOSED) {
                        command.endWait(clock.nextNanos());
                        startUnlessRefused(
                                command, handler, isAdmitted ? write.refusal() : LimitedWrite.WAITED_TOO_LONG);
                    }
                }));
    }

    private void startUnlessRefused(PendingCommand command, CommandHandler handler, Reply.@Nullable Failure refusal) {
        Transaction transaction = session.transaction();
        if (refusal != null && transaction == null) {
            command.answer(refusal);
            return;
        } else if (refusal != null && transaction != null) {
            // The command is `EXEC`, which must still end the transaction. It reports the error.
            transaction.fail(refusal);
        }
        command.run(() -> handler.handle(command));
    }

    /// Returns whether a command is a `PUBLISH` that may start at once because it follows another `PUBLISH`. A
    /// message must wait for other commands, since it may announce their effect. It need not wait for earlier
    /// messages, since the broker keeps their order.
    private boolean continuesPublishing(CommandRegistry.Entry entry) {
        return CommandRegistry.isPublish(entry.facts())
                && commands.getLast().publishes()
                && heldBytes < PUBLISHING_BYTES_MAX;
    }

    /// Replies with an error to a request that the decoder has skipped, for example because it is too large.
    void refuse(Reply reply) {
        PendingCommand command = newCommand(Request.of("refused"));
        command.holdReservation(input.takeReservation());
        command.setReplyFormat(session.protocol(), session.replyMode() != ReplyMode.ON);
        command.answer(session.refuse(reply));
    }

    private PendingCommand newCommand(Request request) {
        startBurst();
        unansweredCount++;
        long now = clock.nextNanos();
        PendingCommand command =
                new PendingCommand(this, request, now, now + limits.commandTimeoutMillis() * 1_000_000);
        commands.add(command);
        heldBytes += command.heldBytes();
        return command;
    }

    /// Queues a leaderless operation of a command. [KeyOrder] decides when it starts.
    void admit(PendingCommand command, ClientOperation operation, boolean isStep, Consumer<Outcome> onDone) {
        Reader reader = session.reader();
        if (reader != null && operation instanceof ClientOperation.Put put) {
            reader.beginWrite(LeaderlessChanges.writerOf(put.operation()));
        } else if (reader != null && operation instanceof ClientOperation.Execute program) {
            reader.beginWrite(LeaderlessChanges.writerOf(program.operation()));
        }
        PendingOperation pending = new PendingOperation(command, operation, onDone, completions);
        hasHadOperations = true;
        if (isStep) {
            pending.markAsStep();
        }
        if (endingStep != null && endingStep.command() == command && Objects.equals(endingStep.key(), pending.key())) {
            keyOrder.waitingFor(endingStep).addFirst(pending);
            return;
        }
        operationBeingAdmitted = pending;
        keyOrder.admit(pending);
        operationBeingAdmitted = null;
    }

    /// Returns whether the limits allow an operation to start. While memory is short or too many operations are in
    /// flight, only the operations of the oldest command may start. The reply to that command is written first,
    /// which frees memory.
    private boolean mayStart(PendingOperation operation) {
        boolean hasMemory = heldBytes + keyOrder.inFlight() * expectedOutcomeBytes < limits.memoryBytesSoft();
        return (hasMemory && !dependencies.budget().isAtOperationLimit()) || operation.command() == commands.peek();
    }

    /// Submits an operation to the coordinators. It fails instead if its deadline passed or the connection closed
    /// while it was queued.
    private void start(PendingOperation operation) {
        budgetShare.beginOperation();
        long remainingMillis = Math.min(
                ExtendedTime.LIFETIME_MILLIS_MAX,
                (operation.command().deadlineNanos() - System.nanoTime()) / 1_000_000
                        + ExtraTime.millisFor(operation.operation()));
        if (phase == Phase.CLOSED || remainingMillis <= 0) {
            operation.onOutcome(new Outcome.Failed(Failure.TRY_AGAIN), null);
        } else {
            if (operation == operationBeingAdmitted) {
                operation.markNotQueued();
            }
            if (operation.operation() instanceof ClientOperation.OfKey read
                    && !read.isWrite()
                    && operation.read() == null) {
                operation.setRead(readOrder.begin(read.key(), () -> readAgain(operation)));
            }
            CausalSession causal = session.causalSession();
            PendingOperation sent = withWaitingWrites(operation);
            ClientOperation sessionOperation = causal == null ? sent.operation() : causal.bind(sent.operation());
            (target == null ? dependencies.operations() : target.operations())
                    .submit(sessionOperation, remainingMillis, sent);
        }
    }

    private void readAgain(PendingOperation read) {
        adjustHeldBytes(read.command(), -OutcomeWeight.of(read.outcome()));
        start(read);
    }

    /// Returns the operation of a [WriteRun] that begins with `first`, or else `first`.
    private PendingOperation withWaitingWrites(PendingOperation first) {
        // A client that tracks keys recognises each of its own writes by the operation id.
        if (first == operationBeingAdmitted || !first.mayJoinRun() || session.reader() != null) {
            return first;
        }
        Deque<PendingOperation> waiting = keyOrder.waitingFor(first);
        WriteRun run = waiting.isEmpty() ? null : WriteRun.of(first, waiting, dependencies);
        if (run == null) {
            return first;
        }
        for (int taken = 1; taken < run.writes().size(); taken++) {
            waiting.remove();
        }
        return PendingOperation.of(run);
    }

    /// Runs `action` after the command timeout. By then, every operation that is in flight now has ended.
    void runAfterTimeout(Runnable action) {
        var _ = loop.schedule(action, limits.commandTimeoutMillis());
    }

    KeyEvents keyEvents() {
        return target == null
                ? dependencies.keyEvents()
                : dependencies.keyEvents().silenced();
    }

    NodeId self() {
        return dependencies.self();
    }

    /// Runs `action` on the event loop, followed by [#advance]. May be called from any thread.
    void runOnEventLoop(Runnable action) {
        try {
            continuations.add(action);
        } catch (RejectedExecutionException _) {
            LOG.debug("The server has stopped and has already closed the connection of {}", session.remoteAddress());
        }
    }

    private void afterContinuations() {
        clock.endRun();
        if (phase == Phase.CLOSED) {
            // An action may have subscribed after the connection was closed, so remove the subscriptions again.
            pushes.close();
        }
        advance();
    }

    /// Returns whether commands with many steps should continue. They continue after the client has closed its side,
    /// because the client may still read the replies.
    boolean isOpen() {
        return phase == Phase.OPEN || (phase == Phase.DRAINING && clientHasClosed);
    }

    /// Adds `bytes` to the memory that a command holds. A negative number releases memory.
    void adjustHeldBytes(PendingCommand command, long bytes) {
        command.addHeldBytes(bytes);
        heldBytes += bytes;
    }

    ServerStatistics statistics() {
        return dependencies.statistics();
    }

    private boolean mayWriteReplies() {
        PendingCommand head = commands.peek();
        return head != null && head.reply() != null && isReplying() && writer.mayWrite() && pushes.mayWriteReply();
    }

    private boolean isReplying() {
        return phase == Phase.OPEN || phase == Phase.DRAINING;
    }

    /// Writes the replies that are ready, in command order, and flushes them. It stops at the first command that has
    /// no reply yet.
    private void writeReplies() {
        if (!isReplying()) {
            return;
        }
        pushes.write();
        PendingCommand head = commands.peek();
        while (head != null && isReplying() && writer.mayWrite()) {
            Reply reply = head.reply();
            if (reply == null || !pushes.mayWriteReply()) {
                break;
            }
            pushes.beforeReply(head);
            if (!head.isSilent()) {
                writer.write(reply, head.protocol());
            }
            unansweredCount--;
            if (head.continueBurst()) {
                continue;
            }
            commands.poll();
            head.endTracking();
            head.releaseReservation();
            barrier = head == barrier ? null : barrier;
            heldBytes -= head.heldBytes();
            if (head.closesConnection()) {
                phase = Phase.CLOSING;
            }
            head = commands.peek();
        }
        pushes.writeInvalidations();
        writeMonitorLines();
        if (clientHasClosed && phase == Phase.OPEN && input.isEmpty()) {
            phase = Phase.DRAINING;
        }
        if (phase == Phase.DRAINING && commands.isEmpty()) {
            phase = Phase.CLOSING;
        }
        writer.flush(phase == Phase.CLOSING);
        pushes.scheduleNextWrite();
        reportMemory();
    }

    /// Writes lines of `MONITOR`. They wait for all pending replies, so that none precedes the reply to `MONITOR`.
    private void writeMonitorLines() {
        MonitorReader monitor = session.monitor();
        if (monitor != null && monitor.hasOverflowed()) {
            disconnect("the client reads the lines of MONITOR too slowly");
        } else if (monitor != null && phase == Phase.OPEN && commands.isEmpty()) {
            pushes.writeMonitorLines(monitor);
        }
    }

    /// Reports the memory in use to the shared budget. The budget may react by closing this connection or another
    /// one.
    private void reportMemory() {
        if (phase != Phase.CLOSED) {
            Transaction transaction = session.transaction();
            long queuedBytes = transaction == null ? 0 : transaction.bytes();
            long inputBytes = input.heldBytes();
            long unsentBytes = writer.backlogBytes();
            session.buffers().setRequestBytes(inputBytes, heldBytes, queuedBytes);
            session.buffers().setOutput(unsentBytes + pushes.waitingBytes(), pushes.waiting());
            budgetShare.setHeldBytes(heldBytes + inputBytes + unsentBytes + queuedBytes);
        }
    }

    /// Closes this connection because the shared budget is exhausted and it holds the most memory. May be called from
    /// any thread.
    private void closeAsLargest() {
        try {
            loop.run(() -> disconnect("the memory limit for all connections was reached, and this one used the most: "
                    + budgetShare.bytes() + " bytes of requests and replies"));
        } catch (RejectedExecutionException _) {
            LOG.debug("The server has stopped and has already closed the connection of {}", session.remoteAddress());
        }
    }

    void logHttpClient(Request request) {
        dependencies.statistics().protocolErrors().increment();
        String commandName = request.text(0);
        LOG.warn(
                "Closed the connection of {}: it sent {}, perhaps for a web page",
                session.remoteAddress(),
                commandName);
    }

    /// Closes the connection at once because it uses too many resources.
    @Override
    public void disconnect(String reason) {
        if (phase != Phase.CLOSED) {
            dependencies.statistics().evictedConnections().increment();
            LOG.info("Closed the connection of {}: {}", session.remoteAddress(), reason);
            end();
            // Bypass the TLS handler, which would keep the unsent data until the client reads it.
            var _ = context.pipeline().firstContext().close();
        }
    }

    /// Moves the connection to another event loop. The caller must continue with [#advance] afterwards.
    CompletionStage<?> moveTo(EventLoop target) {
        isMoving = true;
        updateAutoRead();
        return loop.moveTo(target).thenRun(() -> isMoving = false);
    }

    /// Pauses or resumes reading from the socket.
    private void updateAutoRead() {
        // A blocked command must notice when the client disconnects. The end of the stream comes after any commands
        // that wait, so the connection has to keep reading to see it.
        boolean readsAhead = session.hasDisconnectHook() && input.heldBytes() < limits.memoryBytesSoft();
        boolean shouldRead = !clientHasClosed && !isMoving && (readsAhead || (mayReadRequests() && input.isEmpty()));
        if (shouldRead != isAutoReadOn && phase != Phase.CLOSED) {
            isAutoReadOn = shouldRead;
            context.channel().config().setAutoRead(shouldRead);
        }
    }

    /// Stops reading commands, and closes the connection once all pending commands have their replies.
    void drain() {
        if (isReplying()) {
            phase = Phase.DRAINING;
            session.onDisconnect();
            advance();
        }
    }

    /// Called when the client has closed its side. The commands already received are still executed and get their
    /// replies.
    void onInputClosed() {
        clientHasClosed = true;
        session.onDisconnect();
        advance();
    }

    /// Called when the channel has closed. With io_uring, a reset closes it even if the commands that the client sent
    /// before have not run yet. The connection then ends after those.
    void onChannelClosed() {
        isChannelClosed = true;
        if (clientHasClosed && isReplying()) {
            advance();
        } else {
            end();
        }
    }

    /// Drops all commands and releases all resources. The session ends once the channel is closed too.
    void end() {
        if (phase != Phase.CLOSED) {
            phase = Phase.CLOSED;
            input.discard();
            writer.discard();
            pushes.close();
            commands.forEach(PendingCommand::endTracking);
            commands.forEach(PendingCommand::releaseReservationLater);
            commands.clear();
            openBurst = null;
            heldBytes = 0;
            keyOrder.discardWaiting();
            completions.close();
            budgetShare.release();
            session.onDisconnect();
        }
        if (isChannelClosed) {
            isChannelClosed = false;
            dependencies.sessions().close(session);
        }
    }
}
