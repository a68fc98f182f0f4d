package io.murmur.server.redis.connection;

import io.murmur.cluster.namespace.KeyMove;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.move.CommandGate;
import io.murmur.server.redis.move.EarlierAttempts;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.SessionLink;
import io.murmur.server.redis.session.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One connection's part in a move of keys. It lets the next command wait while the [CommandGate] is closed, and
/// finds out when the earlier ones have ended. Used only on the connection's event loop.
///
/// A blocked command would never end. It is therefore interrupted, and starts again after the pause.
final class MoveHold {

    private static final int POLL_MILLIS = 10;

    /// How long a pause waits for the `EXEC` of an open transaction. A later `EXEC` fails if the switch comes first.
    private static final long TRANSACTION_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// A command fails after this time, for example because its node is cut off and cannot learn how the pause ended.
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(60);

    private static final Reply.Failure WAITED_TOO_LONG =
            new Reply.Failure("TRYAGAIN", "the keys of a namespace are being moved; not executed, try again");

    private final Connection connection;
    private final ConnectionLoop loop;
    private final CommandGate gate;
    private final EarlierAttempts earlierAttempts;
    private final Collection<PendingCommand> commands;

    /// The epoch of the last pause for which this connection has reported that its commands have ended.
    private long drainedPause;

    private boolean isWaiting;

    /// The search for an earlier attempt of the postponed request, or null.
    private @Nullable CompletableFuture<Optional<Reply.Failure>> lookup;

    /// The epoch that began the phase in which this connection has been waiting, or 0.
    private long waitingEpoch;

    private long waitingSinceNanos;

    /// The blocked command that was interrupted, and whether it now waits for the end of the pause.
    private @Nullable PendingCommand interrupted;

    private boolean isParked;

    /// @param commands the connection's commands whose replies have not been written
    MoveHold(
            Connection connection,
            ConnectionLoop loop,
            ConnectionDependencies dependencies,
            Collection<PendingCommand> commands) {
        this.connection = connection;
        this.loop = loop;
        this.gate = dependencies.moves();
        this.earlierAttempts = dependencies.earlierAttempts();
        this.commands = commands;
    }

    /// Returns whether the connection must not read its next request yet.
    boolean isWaiting() {
        return isWaiting;
    }

    /// Returns whether a request may start. Otherwise it has been postponed or refused.
    boolean admit(Request request) {
        KeyMove move = gate.openMove();
        Transaction transaction = connection.session().transaction();
        // An open transaction may end, so that a pipeline is not cut in two.
        boolean mayHold = transaction == null || (move != null && move.sinceEpoch() == drainedPause);
        if (gate.admits(request, mayHold)) {
            // All commands of a pipeline share the time that they may wait for one pause.
            waitingEpoch = move != null && move.phase() == KeyMove.Phase.PAUSED ? waitingEpoch : 0;
            return admitUnlessRetry(request, transaction);
        }
        // Another switch may follow, after which the result would be out of date.
        lookup = null;
        if (hasWaitedTooLong()) {
            return giveUp(request, transaction);
        }
        postpone(request);
        later(this::resume);
        return false;
    }

    private boolean admitUnlessRetry(Request request, @Nullable Transaction transaction) {
        var refusal = lookup == null ? earlierAttempts.check(request, connection.session()) : lookup;
        lookup = null;
        if (refusal == null) {
            return true;
        } else if (refusal.isDone()) {
            return refusal.join().map(error -> fail(transaction, error)).orElse(true);
        }
        lookup = refusal;
        postpone(request);
        var _ = refusal.whenComplete((_, _) -> loop.execute(this::resume));
        return false;
    }

    private void postpone(Request request) {
        connection.input().postpone(request);
        isWaiting = true;
    }

    private void resume() {
        isWaiting = false;
        connection.advance();
    }

    /// Starts the clock at the first call in a phase.
    private boolean hasWaitedTooLong() {
        KeyMove move = gate.openMove();
        if (move != null && move.sinceEpoch() != waitingEpoch) {
            waitingEpoch = move.sinceEpoch();
            waitingSinceNanos = gate.nanoTime();
        }
        return move != null && gate.nanoTime() - waitingSinceNanos >= WAIT_NANOS_MAX;
    }

    private boolean giveUp(Request request, @Nullable Transaction transaction) {
        if (transaction == null && request.is(0, "MULTI")) {
            // After a refused MULTI, the rest of the pipeline would run as single commands. The mover does not wait
            // for this transaction, so the pause holds its commands.
            drainedPause = waitingEpoch;
            return true;
        }
        return fail(transaction, WAITED_TOO_LONG);
    }

    /// Makes a request fail, and returns whether it must start nevertheless. A transaction fails as a whole at `EXEC`.
    private boolean fail(@Nullable Transaction transaction, Reply.Failure error) {
        if (transaction == null) {
            connection.refuse(error);
        } else {
            transaction.fail(error);
        }
        return transaction != null;
    }

    /// Records the latency of the requests of a command that have just got their replies.
    void onAnswered(PendingCommand command, long nanos, int count) {
        if (gate.openMove() != null && command.isWriteOfKeys()) {
            gate.writeLatency().add(nanos, count);
        }
    }

    private void later(Runnable task) {
        var _ = loop.schedule(task, POLL_MILLIS);
    }

    /// See [SessionLink#drainForMove].
    void drain(long pause, CompletableFuture<Boolean> drained) {
        drain(pause, System.nanoTime() + TRANSACTION_NANOS, drained);
    }

    private void drain(long pause, long transactionEndNanos, CompletableFuture<Boolean> drained) {
        Session session = connection.session();
        List<PendingCommand> open = commands.stream().filter(this::isInFlight).toList();
        if (!isPaused(pause)) {
            drained.complete(false);
        } else if (open.isEmpty() && (session.transaction() == null || System.nanoTime() - transactionEndNanos >= 0)) {
            drainedPause = pause;
            // The target knows neither the versions of watched keys nor the log indexes of the source.
            session.breakWatch();
            session.requireLeaders();
            drained.complete(true);
        } else {
            open.stream().filter(PendingCommand::isBlocking).findFirst().ifPresent(this::interrupt);
            later(() -> drain(pause, transactionEndNanos, drained));
        }
    }

    private boolean isPaused(long pause) {
        KeyMove move = gate.openMove();
        return move != null && move.phase() == KeyMove.Phase.PAUSED && move.sinceEpoch() == pause;
    }

    private boolean isInFlight(PendingCommand command) {
        return !command.hasAllReplies()
                && !(isParked && command.equals(interrupted))
                && command.requests().stream().anyMatch(request -> gate.useOf(request) != CommandGate.Use.NONE);
    }

    private void interrupt(PendingCommand command) {
        interrupted = command;
        connection.session().interruptBlocked();
    }

    /// Returns whether a reply only says that the command was interrupted. The command then starts again later.
    boolean restarts(PendingCommand command, Reply reply) {
        if (!command.equals(interrupted)) {
            return false;
        }
        isParked = reply.equals(Replies.NULL_ARRAY) || reply.equals(Replies.NULL);
        if (isParked) {
            later(() -> restart(command, reply));
        } else {
            interrupted = null;
        }
        return isParked;
    }

    private void restart(PendingCommand command, Reply timeout) {
        // A client that has gone must not take an element.
        boolean hasGone = connection.session().isDisconnecting();
        boolean mayStart = !hasGone && gate.admits(command.request(), true);
        if (!hasGone && !mayStart && !hasWaitedTooLong()) {
            later(() -> restart(command, timeout));
            return;
        }
        interrupted = null;
        isParked = false;
        Reply otherwise = hasGone ? timeout : WAITED_TOO_LONG;
        command.run(mayStart ? () -> connection.handleAgain(command) : () -> command.answer(otherwise));
        connection.advance();
    }
}
