package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.ReadMode;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.reply.Reply;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/// Commands that never read data older than what this session has already read or written, even in a `passive`
/// namespace. A [local session][MurmurClient#localSession()] also reads `raft` keys from the nearest replica.
///
/// A session is thread-safe, but executes one command at a time, because each command needs the token of the previous
/// one. It does not use the near cache, and does not hold a connection.
public final class Session implements Commands {
    private final Caller caller;
    private final ReadMode mode;
    /// Completes when the latest command has ended, so that the next one may start.
    private final AtomicReference<CompletableFuture<Boolean>> lastTurn =
            new AtomicReference<>(CompletableFuture.completedFuture(true));

    private volatile String token;

    Session(Caller caller, String token, ReadMode mode) {
        this.caller = caller;
        this.token = Objects.requireNonNull(token, "token");
        this.mode = mode;
        // Validate the token and the user with a read. If a node rejected them, it would execute a write outside the
        // session, whereas this read fails.
        Request check = requestOf(Command.of("PING"));
        Outcome outcome = caller.await(check, caller.deadline());
        caller.replyOrThrow(check, outcome);
        // This replaces the token of another region, for which each command would have to wait again.
        keepToken(outcome);
    }

    private Request requestOf(Command command) {
        return Request.inSession(command, token, mode);
    }

    @Override
    public Reply call(Object... words) {
        Command command = Command.of(words).requireStateless();
        // Take the permit before the turn. Otherwise the commands that queue behind this one could hold all permits.
        // A blocking command needs a connection instead of a permit.
        boolean needsPermit = !command.mayBlock();
        if (needsPermit && !caller.limits().acquirePermit(caller.deadline())) {
            return caller.replyOrThrow(
                    requestOf(command), Outcome.refused(caller.limits().rejectionReason()));
        }
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        try {
            lastTurn.getAndSet(turn).join();
            Request request = requestOf(command);
            Outcome outcome = needsPermit
                    ? caller.awaitAdmitted(request, caller.deadline())
                    : caller.await(request, caller.deadline());
            keepToken(outcome);
            return caller.replyOrThrow(request, outcome);
        } finally {
            if (needsPermit) {
                caller.limits().releasePermit();
            }
            turn.complete(true);
        }
    }

    /// Returns commands of this session that do not wait for their replies. They are executed one at a time, in the
    /// order of the calls. The timeout of a command starts with its turn. Blocking commands are refused.
    public AsyncCommands async() {
        return this::callAsync;
    }

    private CompletableFuture<Reply> callAsync(Object... words) {
        Command command = Command.of(words).requireStateless();
        if (command.mayBlock()) {
            throw new IllegalArgumentException(
                    command.name() + " may block, so a session cannot queue it. Use call() of the session");
        }
        CompletableFuture<Reply> result = new CompletableFuture<>();
        if (!caller.limits().acquirePermit(caller.deadline())) {
            caller.deliver(requestOf(command), Outcome.refused(caller.limits().rejectionReason()), result);
            return result;
        }
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        Runnable send = () -> {
            Request request = requestOf(command);
            caller.send(request, caller.deadline(), outcome -> {
                keepToken(outcome);
                caller.limits().releasePermit();
                turn.complete(true);
                caller.deliver(request, outcome, result);
            });
        };
        CompletableFuture<Boolean> previous = lastTurn.getAndSet(turn);
        // Continue on another thread. Otherwise a long queue of commands that all fail would overflow the stack.
        CompletableFuture<Void> unused =
                previous.isDone() ? previous.thenRun(send) : previous.thenRunAsync(send, caller::runCallback);
        return result;
    }

    private void keepToken(Outcome outcome) {
        token = Objects.requireNonNullElse(outcome.session(), token);
    }

    /// Returns a token that records what the session's completed commands have seen. Another program can use it to
    /// continue the session with [MurmurClient#session(String)] or [MurmurClient#localSession(String)].
    public String token() {
        return token;
    }
}
