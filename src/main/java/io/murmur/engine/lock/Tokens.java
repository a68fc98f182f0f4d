package io.murmur.engine.lock;

import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.CommandError;

/// Issues fencing tokens, and stores them in hidden rows.
final class Tokens {

    private static final long MAX = LockCommands.TOKEN_MAX;

    private static final long TOKENS_PER_MILLI = 1_000;

    /// The highest time that is used for tokens. Even if a clock is centuries ahead, a trillion more tokens remain
    /// available.
    private static final long MILLIS_MAX = (MAX - (1L << 40)) / TOKENS_PER_MILLI;

    /// The lowest time that is used for tokens, in 2001. Even if a clock is far behind, a token then has the 16 digits
    /// by which [Eviction] recognizes a lock.
    private static final long MILLIS_MIN = 1_000_000_000_000L;

    private static final String INVALID_TOKEN = "a fencing token is an integer from 1 to " + MAX;

    private Tokens() {}

    /// Issues a new token. The stored counter guarantees that it exceeds all earlier tokens, regardless of the
    /// clocks. The token is also derived from the time, which matters only if the counter was lost.
    static long issue(Workspace workspace, Safeguards safeguards) {
        long lastToken = safeguards.has(Safeguard.TOKEN_EXCEEDS_LAST) ? last(workspace) : 0;
        long millisMin = workspace.environment().hasSizeLimits() ? MILLIS_MIN : 0;
        long millis = safeguards.has(Safeguard.TOKEN_FOLLOWS_TIME)
                ? Math.clamp(workspace.wallMillis(), millisMin, MILLIS_MAX)
                : 0;
        if (lastToken >= MAX) {
            throw new CommandError("all fencing tokens are used up");
        }
        long token = Math.max(lastToken + 1, millis * TOKENS_PER_MILLI);
        write(workspace, HiddenKeys.LAST_TOKEN, token);
        return token;
    }

    /// Ensures that all later tokens exceed `token`. Returns the last token, which never decreases.
    static long raise(Workspace workspace, long token) {
        long lastToken = last(workspace);
        if (token > lastToken) {
            write(workspace, HiddenKeys.LAST_TOKEN, token);
        }
        return Math.max(lastToken, token);
    }

    private static long last(Workspace workspace) {
        return Math.max(
                read(workspace, HiddenKeys.LAST_TOKEN), workspace.environment().tokenFloor());
    }

    /// Parses the token in argument `index`.
    static long parse(Invocation call, int index) {
        long token = call.parseAtLeast(1, index, INVALID_TOKEN);
        if (token > MAX) {
            throw new CommandError(INVALID_TOKEN);
        }
        return token;
    }

    /// Returns the token in a hidden row, or 0 if the row does not exist.
    static long read(Workspace workspace, Key row) {
        return Pages.decodeCounter(workspace.find(row));
    }

    static void write(Workspace workspace, Key row, long token) {
        workspace.put(row, Pages.encodeCounter(token));
    }
}
