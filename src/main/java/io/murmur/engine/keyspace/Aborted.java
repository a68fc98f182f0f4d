package io.murmur.engine.keyspace;

import io.murmur.resp.Reply;

/// Aborts a command, usually because it has exceeded a limit. All changes of the command are discarded, and so are
/// those of the transaction or script that contains it.
public final class Aborted extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String code;

    public Aborted(String code, String message) {
        // This is an expected outcome, so the exception needs no stack trace.
        super(message, null, false, false);
        this.code = code;
    }

    /// Creates the error for a command that has exceeded its time limit.
    public static Aborted timeLimitExceeded(int limitMillis) {
        return new Aborted(
                "TOOLARGE",
                "the command has exceeded its limit of " + limitMillis
                        + " ms (murmur.commands.time-max); nothing was done");
    }

    public Reply reply() {
        return new Reply.Failure(code, String.valueOf(getMessage()));
    }
}
