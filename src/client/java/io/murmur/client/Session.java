package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.Objects;

/// Commands that never read data older than what this session has already read or written, even in a `passive`
/// namespace.
///
/// A session is thread-safe, but executes one command at a time. It does not use the near cache, and does not hold a
/// connection.
public final class Session implements Commands {
    private final Caller caller;
    private volatile String token;

    Session(Caller caller, String token) {
        this.caller = caller;
        this.token = token;
        // Validate the token and the user with a read. If a node rejected them, it would execute a write outside the
        // session, whereas this read fails.
        Request check = requestOf(Command.of("PING"));
        caller.replyOrThrow(check, caller.await(check, caller.deadline()));
    }

    private Request requestOf(Command command) {
        return new Request(List.of(command), false, Request.ANY_CONNECTION, null, token, false);
    }

    @Override
    public synchronized Reply call(Object... words) {
        Request request = requestOf(Command.of(words).requireStateless());
        Outcome outcome = caller.await(request, caller.deadline());
        token = Objects.requireNonNullElse(outcome.session(), token);
        return caller.replyOrThrow(request, outcome);
    }

    /// Returns a token that records what the session has seen. Another program can use it to [continue the
    /// session][MurmurClient#session(String)].
    public String token() {
        return token;
    }
}
