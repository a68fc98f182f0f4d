package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.Objects;

/// Commands that never read older data than this session has read or written, even in a `passive` namespace.
///
/// Thread-safe, but it executes one command at a time. It uses no near cache, and holds no connection.
public final class Session implements Commands {
    private final Caller caller;
    private volatile String token;

    Session(Caller caller, String token) {
        this.caller = caller;
        this.token = token;
        // A node that refuses the token or the user would execute a write outside the session. This read fails instead.
        Request check = requestOf(Command.of("PING"));
        caller.replyOf(check, caller.await(check, caller.deadline()));
    }

    private Request requestOf(Command command) {
        return new Request(List.of(command), false, Request.ANY_LANE, null, token, false);
    }

    @Override
    public synchronized Reply call(Object... words) {
        Request request = requestOf(Command.of(words).requireStateless());
        Outcome outcome = caller.await(request, caller.deadline());
        token = Objects.requireNonNullElse(outcome.session(), token);
        return caller.replyOf(request, outcome);
    }

    /// What the session has seen. Another program can [continue][MurmurClient#session(String)] with it.
    public String token() {
        return token;
    }
}
